package apidrive.backup.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.PeerTable;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.JoinToken;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Setting;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.join.JoinGrant;
import apidrive.postgres.database.EmptyDrive;
import apidrive.postgres.database.NodeDatabase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a drive with the token in the settings, before the node starts. The file of saved settings is written last,
 * and names the token. After a crash before that, the next start redeems the token again.
 */
public final class TokenJoin {
    private static final Logger LOG = LoggerFactory.getLogger(TokenJoin.class);
    private static final String FORGET_ROLE = "UPDATE apidrive.node SET role = NULL, called_as = NULL";
    /** A wiped node that has the right network key may have met peers before it noticed. */
    private static final String FORGET_PEERS =
            "DELETE FROM apidrive.peer WHERE (SELECT called_as FROM apidrive.node) IS NOT NULL";

    private final NodeConfig config;
    private final JoinToken token;
    private final Path networkFile;
    private final Path saved;
    private final String heading;

    private TokenJoin(NodeConfig config, JoinToken token) {
        this.config = config;
        this.token = token;
        this.networkFile = config.network().keyFile().orElseThrow();
        this.saved = config.settings().joinedFile();
        this.heading = "# Saved when this node joined, with the token whose SHA-256 is " + Secret.hash(token.text());
    }

    /**
     * Returns the settings with which the node starts. Does nothing without a token, or with the one that this node
     * has used. Throws {@link IllegalStateException} with a message for the operator.
     *
     * @param patience how long to wait for the database, and then for a node that accepts the token
     */
    public static NodeConfig run(NodeConfig config, Duration patience) {
        Optional<JoinToken> token = config.settings().joinToken();
        if (token.isEmpty()) {
            return config;
        }
        try {
            TokenJoin join = new TokenJoin(config, token.get());
            if (!join.isDone()) {
                join.join(patience);
            }
        } catch (IOException e) {
            throw new IllegalStateException("The keys cannot be saved (" + e + "). Set APIDRIVE_DATA to a lasting "
                    + "folder that this server may write to, and start again with the same token.");
        }
        return ConfigReader.read(config.settings().withJoinedFile(), config.timings());
    }

    private boolean isDone() throws IOException {
        return Files.exists(networkFile) && Files.exists(saved) && Files.readAllLines(saved).contains(heading);
    }

    private void join(Duration patience) throws IOException {
        try (NodeDatabase node = NodeDatabase.open(config, patience)) {
            node.migrate(Schema.NODE);
            Database database = new Database(node.runner());
            boolean isMember = new KnownDirectory(database).position()
                    .filter(known -> known.directory().equals(token.directory())).isPresent();
            if (!isMember) {
                leaveEmptyDrive(node, database);
            }
            JoinGrant grant = new JoinClient(token, new PeerTable(database).own().key())
                    .redeem(config.network().join(), patience);
            KeyFiles.write(networkFile, grant.networkKeys());
            if (!isMember || !grant.masterKeys().isEmpty()) {  // a full node of this drive stays one
                KeyFiles.write(config.access().masterKeyFile(), grant.masterKeys());
                database.update(FORGET_ROLE);
            }
            SecretFile.replace(saved, List.of(heading, line(Setting.JOIN, token.node()),
                    line(Setting.NETWORK, grant.network()), line(Setting.PARTITIONS, grant.partitions())));
            LOG.info("joined with a token seed={} network={}", token.node(), grant.network());
        }
    }

    private static void leaveEmptyDrive(NodeDatabase node, Database database) {
        database.update(FORGET_PEERS);
        if (!EmptyDrive.discard(node)) {
            throw new IllegalStateException("This server already belongs to a drive with accounts, files or other "
                    + "servers, so it does not use the join token. To join, give it an empty APIDRIVE_DATA and an "
                    + "empty database. To keep its drive, start it without the token.");
        }
    }

    private static String line(Setting setting, Object value) {
        return setting.key() + " = " + value;
    }
}

package apidrive.backup.keys;

import java.net.URI;
import java.util.function.Function;

import apidrive.api.admin.auth.AdminLink;
import apidrive.common.config.KeyRing;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Setting;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.join.JoinTokens;
import apidrive.http.auth.NodeSessions;
import apidrive.postgres.database.NodeDatabase;

/**
 * Lets an operator in from the command line. Access to the node's own database is the only authorization needed, so
 * links and administrators' tokens work without the directory.
 */
public final class AdminAccess {
    private static final String OWN_URL = "SELECT url FROM apidrive.peer WHERE id = (SELECT id FROM apidrive.node)";

    private AdminAccess() {
    }

    /**
     * Creates a single-use link to the admin page, whether or not the node is running. Throws
     * {@link IllegalStateException} with a message for the operator.
     */
    public static String link(NodeConfig config) {
        return withDatabases(config,
                node -> AdminLink.of(url(config, node), sessions(node).createLink(AdminLink.LIFETIME)));
    }

    /** Creates an administrator's token that works on this node for twelve hours. Throws like {@link #link}. */
    public static String token(NodeConfig config) {
        return withDatabases(config, node -> sessions(node).open().secret()).text();
    }

    /** Creates a join token, which needs the node's keys and the directory. Throws like {@link #link}. */
    public static String joinToken(NodeConfig config, boolean isForStorage) {
        return withDatabases(config, node -> {
            NodeKeys keys = NodeKeys.read(config);
            KeyRing networkKey = keys.network().orElseThrow(() ->
                    new IllegalStateException("This network is open: servers join it with its URL, and no token."));
            MasterKey masterKey = keys.master()
                    .orElseThrow(() -> new IllegalStateException("There is no master key in "
                    + config.access().masterKeyFile() + ". Run this command on a full node, with its settings."));
            return new JoinTokens(node.directory().database(), config.network(), networkKey, masterKey)
                    .create(url(config, node), isForStorage, new Audit.Actor(Audit.Actor.COMMAND_LINE, null))
                    .token().text();
        });
    }

    /** Without the setting, returns the URL of the node's last start, which knows its scheme and port. */
    private static URI url(NodeConfig config, NodeDatabase node) {
        return !config.settings().text(Setting.URL).isEmpty() ? config.url()
                : new Database(node.runner()).first(OWN_URL, row -> URI.create(row.getString(1))).orElse(config.url());
    }

    private static NodeSessions sessions(NodeDatabase node) {
        return new NodeSessions(new Database(node.runner()));
    }

    private static <T> T withDatabases(NodeConfig config, Function<NodeDatabase, T> work) {
        try (NodeDatabase node = NodeDatabase.join(config)) {
            return work.apply(node);
        } catch (SqlFailure failure) {
            throw new IllegalStateException(failure.is(SqlFailure.UNDEFINED_TABLE)
                    ? "The database has no tables of this build yet: start the node once." : failure.getMessage(),
                    failure);
        }
    }
}

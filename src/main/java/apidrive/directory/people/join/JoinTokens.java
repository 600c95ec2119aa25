package apidrive.directory.people.join;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.JoinToken;
import apidrive.common.config.KeyRing;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SharedKey;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;

/**
 * Creates and redeems join tokens. A token works for one node, within an hour, on any full node. That node may repeat
 * its request, because it may have lost the answer. A change of the drive's keys ends all tokens. Thread-safe.
 */
public final class JoinTokens {
    private static final String ADVICE = "; create a new one on the admin page or with 'apidrive join-token'";
    private static final String DIRECTORY = "SELECT id FROM directory.identity";
    /** A used token stays as long as the audit log, so that a review shows its server. */
    private static final String DELETE_OLD = """
            WITH old AS (
                DELETE FROM directory.join_token
                 WHERE ends_at < directory.guarded(now())
                           - CASE WHEN used_by IS NULL THEN interval '30 days' ELSE interval '1 year' END
                RETURNING id)
            DELETE FROM directory.origin WHERE target IN (SELECT id FROM old) AND kind = 'join-token'""";
    private static final String CREATE = """
            INSERT INTO directory.join_token (id, hash, is_for_storage, ends_at)
            VALUES (?, ?, ?, now() + interval '1 hour') RETURNING ends_at""";
    private static final String FIND = """
            SELECT is_for_storage, ends_at <= now(), used_by FROM directory.join_token WHERE hash = ? FOR UPDATE""";
    private static final String USE = "UPDATE directory.join_token SET used_by = ? WHERE hash = ?";
    private static final String REVOKE = "DELETE FROM directory.join_token WHERE id = ? AND used_by IS NULL";

    /** A new token, which cannot be read again later. */
    public record Created(JoinToken token, Instant endsAt) {
    }

    /** {@code usedBy} is null for an unused token. */
    private record Row(boolean isForStorage, boolean hasEnded, UUID usedBy) {
    }

    private final Database directory;
    private final NodeConfig.Network network;
    private final KeyRing networkKey;
    private final MasterKey masterKey;

    public JoinTokens(Database directory, NodeConfig.Network network, KeyRing networkKey, MasterKey masterKey) {
        this.directory = directory;
        this.network = network;
        this.networkKey = networkKey;
        this.masterKey = masterKey;
    }

    /** Creates a token that names the node at {@code url}. A storage node gets no master key for it. */
    public Created create(URI url, boolean isForStorage, Audit.Actor actor) {
        NodeKey key = NodeKey.generate(new SecureRandom());
        String hash = hash(key.id(), grant());
        return directory.inTransaction(connection -> {
            RecentSignIn.require(connection, actor);
            Sql.run(connection, DELETE_OLD);
            Origins.Target target = Origins.Target.of(OriginKind.JOIN_TOKEN, UUID.randomUUID());
            Instant endsAt = Sql.first(connection, CREATE, row -> Instants.instant(row, 1), target.id(), hash,
                    isForStorage).orElseThrow();
            Origins.record(connection, target, actor);
            Audit.recordSuccess(connection, actor, "create-join-token",
                    key.id() + (isForStorage ? " for a storage node" : " for a full node"));
            UUID id = Sql.first(connection, DIRECTORY, Sql::uuid).orElseThrow();
            return new Created(new JoinToken(url, id, new SharedKey(key.encoded())), endsAt);
        });
    }

    /** Deletes a token in the caller's transaction. Throws MALFORMED if a server has used it. */
    public static void revoke(Connection connection, UUID id, Audit.Actor actor) throws SQLException {
        if (Sql.run(connection, REVOKE, id) == 0) {
            throw MALFORMED.because("a server has joined with this token; an operator must expel the server");
        }
        Origins.delete(connection, Origins.Target.of(OriginKind.JOIN_TOKEN, id));
        Audit.recordSuccess(connection, actor, "revoke-join-token", id.toString());
    }

    /**
     * Uses up a token. Throws FORBIDDEN if it is unknown, has expired, or was used by another node.
     *
     * @param client the address of the new node, for the audit log
     */
    public JoinGrant redeem(JoinRequest request, String client) {
        JoinGrant all = grant();
        Row row = directory.inTransaction(connection -> use(connection, hash(request.token(), all), request, client));
        return row.isForStorage() ? new JoinGrant(all.network(), all.partitions(), all.networkKeys(), List.of()) : all;
    }

    private static Row use(Connection connection, String hash, JoinRequest request, String client)
            throws SQLException {
        Row row = Sql.first(connection, FIND,
                found -> new Row(found.getBoolean(1), found.getBoolean(2), found.getObject(3, UUID.class)), hash)
                .orElseThrow(() -> FORBIDDEN.because("the join token is unknown: it was revoked, is of another "
                        + "drive, or is older than the drive's keys or its last restore" + ADVICE));
        if (row.hasEnded()) {
            throw FORBIDDEN.because("the join token has expired, because it is more than an hour old or its creator "
                    + "was locked" + ADVICE);
        }
        if (row.usedBy() != null && !row.usedBy().equals(request.node().uuid())) {
            throw FORBIDDEN.because("the join token has been used, by the server " + row.usedBy() + ADVICE);
        }
        Sql.run(connection, USE, request.node().uuid(), hash);  // also for a repetition: its commit proves the first
        if (row.usedBy() == null) {
            Audit.recordSuccess(connection, new Audit.Actor("server " + request.node(), client), "use-join-token",
                    request.token().toString());
        }
        return row;
    }

    private JoinGrant grant() {
        return new JoinGrant(network.name(), 1L << network.partitionBits(), lines(networkKey),
                lines(masterKey.ring()));
    }

    /** Covers the keys that the token yields, so that an expelled node can neither keep nor forge a row for newer. */
    private static String hash(NodeId token, JoinGrant grant) {
        return Secret.hash(token + "\n" + String.join("\n", grant.networkKeys()) + "\n\n"
                + String.join("\n", grant.masterKeys()));
    }

    private static List<String> lines(KeyRing ring) {
        return ring.all().stream().map(key -> new String(key, UTF_8)).toList();
    }
}

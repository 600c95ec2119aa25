package apidrive.directory.base.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;

/** Records who made a grant. The calling method owns the transaction, and has already written the grant. */
public final class Origins {
    /** Replaces the earlier row of the same credential. A token or link of the drive acts for its creator. */
    private static final String RECORD = """
            WITH given (kind, target, space, account, token, session) AS (
                SELECT ?::text, ?::uuid, ?::integer, ?::uuid, ?::uuid, ?::uuid),
            added AS (
                INSERT INTO directory.origin
                       (kind, target, space, actor, client, account, credential, credential_kind, credential_name)
                SELECT given.kind, target, space, ?, ?::cidr,
                       COALESCE(given.account, session.creator,
                                (SELECT account FROM directory.origin WHERE token = given.token)),
                       COALESCE(credential.id, session.id),
                       COALESCE(credential.kind, CASE WHEN session.id IS NULL THEN 'none'
                                                      WHEN session.account IS NULL THEN 'link' ELSE 'provider' END),
                       COALESCE(credential.name, session.name, '')
                  FROM given LEFT JOIN directory.session ON session.id = given.session
                  LEFT JOIN directory.credential ON credential.id = COALESCE(given.token, session.credential)
                RETURNING kind, target, space, account, credential)
            DELETE FROM directory.origin AS earlier USING added
             WHERE earlier.target = added.target AND (earlier.kind, earlier.space, earlier.account, earlier.credential)
                   IS NOT DISTINCT FROM (added.kind, added.space, added.account, added.credential)""";
    private static final String OF_TARGET = " WHERE kind = ? AND target = ? AND space IS NOT DISTINCT FROM ?::integer";
    private static final String DELETE = "DELETE FROM directory.origin" + OF_TARGET;
    private static final String SET_PROVIDER = """
            UPDATE directory.origin SET (credential, credential_kind, credential_name)
                                        = (SELECT id, 'provider', name FROM directory.provider WHERE id = ?)
            """ + OF_TARGET + " AND created_at = now() AND credential IS NULL";
    private static final String MOVE = "UPDATE directory.origin SET space = ? WHERE target = ANY (?)";
    private static final String DELETE_OLD = """
            DELETE FROM directory.origin
             WHERE kind IN ('account', 'provider')
               AND created_at < (SELECT directory.guarded(now())) - interval '1 year'
               AND NOT EXISTS (SELECT FROM directory.provider WHERE id = target)
               AND NOT EXISTS (SELECT FROM directory.account WHERE account = target)""";

    /** Identifies a grant. {@code space} is the number of the space that it belongs to. */
    public record Target(OriginKind kind, UUID id, Optional<Integer> space) {

        /** A grant that belongs to no space. */
        public static Target of(OriginKind kind, UUID id) {
            return new Target(kind, id, Optional.empty());
        }

        /** A grant of which each space has one. */
        public static Target ofSpace(OriginKind kind, int space) {
            return ofEntry(kind, space, 0);
        }

        /** A grant of which each folder has one. */
        public static Target ofEntry(OriginKind kind, int space, long entry) {
            return new Target(kind, new UUID(0, entry), Optional.of(space));
        }
    }

    private Origins() {
    }

    /** Records that a client has made or changed a grant. Throws UNAUTHENTICATED if the client's access has ended. */
    public static void record(Connection connection, Target target, Audit.Actor actor) throws SQLException {
        Sql.run(connection, RECORD, target.kind().text(), target.id(), target.space().orElse(null),
                actor.account().orElse(null), actor.credential().orElse(null), actor.session().orElse(null),
                actor.name(), actor.client());
        actor.requireAccess(connection);  // afterwards, so that the statement has certainly found the credential
    }

    /** Deletes the origins of a grant that was replaced or removed, and records the new one if it {@code exists}. */
    public static void replace(Connection connection, Target target, boolean exists, Audit.Actor actor)
            throws SQLException {
        delete(connection, target);
        if (exists) {
            record(connection, target, actor);
        }
    }

    /** Names an identity provider as the credential of a grant that this transaction has recorded without one. */
    public static void setProvider(Connection connection, Target target, UUID provider) throws SQLException {
        Sql.run(connection, SET_PROVIDER, provider, target.kind().text(), target.id(), target.space().orElse(null));
    }

    /** Lets the origins of these shares follow them to another space. */
    public static void moveShares(Connection connection, List<UUID> shares, int space) throws SQLException {
        Sql.run(connection, MOVE, space, Sql.array(connection, "uuid", shares, id -> id));
    }

    /** Deletes the origins of a grant that no foreign key covers. */
    public static void delete(Connection connection, Target target) throws SQLException {
        Sql.run(connection, DELETE, target.kind().text(), target.id(), target.space().orElse(null));
    }

    /** Deletes the origins of deleted accounts and providers after a year, like the rows of the audit log. */
    public static void deleteOld(Database database) {
        database.update(DELETE_OLD);
    }
}

package apidrive.directory.origin;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.right.Caller;

/**
 * A file or folder that is moved or restored into a shared folder is shared too, with all that it gets later. A shared
 * one that takes the path of another gets what was meant for that. So the mover becomes a further origin of these
 * shares, and a reset of the mover suspends them.
 */
public final class WidenedShares {
    /** The condition that a row of {@code origin} counts towards the limits of its share. All members may widen it. */
    public static final String IS_COUNTED = "saved -> 'IsWidened' IS NULL";

    /** The policy of a bucket may open only some paths, so a move within the bucket counts. */
    private static final String WIDENED = """
            SELECT id FROM directory.share
             WHERE space = ? AND entry = ANY (?) AND (entry <> ALL (?) OR subject = 'bucket')
            """;
    private static final String WITHOUT_ORIGIN = WIDENED + """
            AND NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = share.id OFFSET 0) AS own
                             WHERE own.account = ?)
            """;
    private static final String FIRST = "LIMIT 1";
    private static final String LOCKED = "ORDER BY id FOR NO KEY UPDATE";
    private static final String IS_MEMBER = """
            SELECT FROM directory.space, (SELECT ?::uuid) AS mover (id)
             WHERE space = ? AND (account = mover.id OR account IN (
                   SELECT group_id FROM directory.membership WHERE member = mover.id AND role <> 'viewer'))""";
    private static final String DELETABLE = """
            SELECT entry FROM directory.right WHERE space = ? AND entry = ANY (?) AND subject = ANY (?) AND may_delete
               AND (ends_at IS NULL OR ends_at > now())""";
    /** All writers of the space may wait meanwhile, and the mover can keep its own account locked. */
    private static final String LIMIT_WAIT = "SELECT " + TimeLimit.lockWaitsAtMost(Duration.ofSeconds(2));
    /** Each origin of a suspended share must have its rights, because any of them can be the last to be kept. */
    private static final String SAVED = """
            jsonb_strip_nulls(jsonb_build_object('IsWidened', true, 'Rights', (
                SELECT saved -> 'Rights' FROM directory.origin AS other
                 WHERE other.target = %s AND needs_review LIMIT 1)))""";
    private static final String MARK = "UPDATE directory.origin SET saved = %s WHERE target = ANY (?) AND account = ?"
            .formatted(SAVED.formatted("origin.target"));
    private static final String INHERIT = """
            WITH giver AS (
                SELECT DISTINCT ON (account) origin.* FROM directory.share,
                       LATERAL (SELECT * FROM directory.origin WHERE target = share.id OFFSET 0) AS origin
                 WHERE share.space = ? AND entry = ANY (?::bigint[] || ?::bigint[]) AND subject = ANY (?)
                   AND origin.space = share.space AND account IS NOT NULL AND NOT needs_review AND %s)
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name, saved)
            SELECT kind, id, space, account, actor, client, false, credential, credential_kind, credential_name, %s
              FROM giver, (%s) AS widened
             WHERE NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = id OFFSET 0) AS same
                                WHERE same.account = giver.account)"""
            .formatted(IS_COUNTED, SAVED.formatted("id"), WIDENED + LOCKED);

    private final Connection connection;
    private final int space;
    private final Array before;
    private final Caller mover;

    private WidenedShares(Connection connection, int space, List<Long> before, Caller mover) throws SQLException {
        this.connection = connection;
        this.space = space;
        this.before = array(before);
        this.mover = mover;
    }

    /**
     * Records that a file or folder has arrived at a path. Call it last: it may lock the mover's account. Throws
     * UNAUTHENTICATED if the mover's credential or session has ended.
     *
     * @param path   the entries of that path, from the top folder down. Their order matters only for a recipient
     * @param before the folders that were above it before
     * @return the number of new rows
     */
    public static int record(Connection connection, int space, List<Long> path, List<Long> before, Caller mover)
            throws SQLException {
        return new WidenedShares(connection, space, before, mover).record(path);
    }

    private int record(List<Long> path) throws SQLException {
        if (!exists(WIDENED + FIRST, space, array(path), before)) {
            return 0;
        }
        boolean isMember = mover.isAdministrator() || exists(IS_MEMBER, mover.account().orElse(null), space);
        return isMember ? addMover(path) : addRecipient(path);
    }

    /**
     * A recipient could suspend shares on purpose, by resetting itself. So it answers only for those whose files it
     * could delete anyway. The origins of its own shares answer for all: an intruder may have made it a recipient.
     */
    private int addRecipient(List<Long> path) throws SQLException {
        Array subjects = mover.withoutLimit().subjects(connection);
        Array entries = array(path);
        Set<Long> tops = Set.copyOf(Sql.rows(connection, DELETABLE, row -> row.getLong(1), space, entries, subjects));
        Sql.run(connection, LIMIT_WAIT);
        return addMover(path.stream().dropWhile(entry -> !tops.contains(entry)).toList())
                + Sql.run(connection, INHERIT, space, entries, before, subjects, space, entries, before);
    }

    private int addMover(List<Long> entries) throws SQLException {
        Optional<UUID> account = Origins.account(connection, mover.actor());
        Object[] values = {space, array(entries), before, account.orElse(null)};
        if (account.isEmpty() || !exists(WITHOUT_ORIGIN + FIRST, values)) {
            return 0;
        }
        Sql.run(connection, LIMIT_WAIT);
        Origins.lockAccount(connection, mover.actor());
        List<UUID> shares = Sql.rows(connection, WITHOUT_ORIGIN + LOCKED, row -> row.getObject(1, UUID.class), values);
        Origins.addToShares(connection, space, shares, mover.actor(), Origins.Mode.WIDEN);
        Sql.run(connection, MARK, Sql.array(connection, "uuid", shares, id -> id), account.get());
        return shares.size();
    }

    private boolean exists(String query, Object... values) throws SQLException {
        return Sql.first(connection, query, row -> true, values).isPresent();
    }

    private Array array(List<Long> entries) throws SQLException {
        return Sql.array(connection, "bigint", entries, entry -> entry);
    }
}

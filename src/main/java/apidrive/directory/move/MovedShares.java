package apidrive.directory.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.Change;
import apidrive.directory.origin.Origins;
import apidrive.directory.origin.Suspension;
import apidrive.directory.right.Caller;
import apidrive.directory.share.Shares;

/**
 * Moves the shares in a {@link MovedTree} if the mover may share in the target, and ends them otherwise. The mover
 * becomes their creator, like that of a new share in the target. They keep their origins and get the mover's,
 * so a reset of any of these accounts suspends them. {@linkplain Suspension#ofForeignShares Some} arrive suspended.
 *
 * <p>The statements look up each row by its key. A join would take quadratic time for shares that have just arrived,
 * because the statistics of PostgreSQL know none in their space.
 */
final class MovedShares {
    private static final int ROWS = 3;  // of one share: right, share and origin
    private static final String LOCK_ACCOUNTS = """
            SELECT FROM directory.account WHERE account = ANY (ARRAY(
                   SELECT DISTINCT account FROM unnest(?::uuid[]) AS moved (id),
                          LATERAL (SELECT account FROM directory.origin WHERE target = moved.id OFFSET 0) AS found))
             ORDER BY account FOR NO KEY UPDATE""";
    /** Waits for downloads that are being counted. Skips suspended shares, open buckets, and the target's owner. */
    private static final String COPY = MovedTree.WITH_MOVED + """
            , surviving AS (
                SELECT target, moved.entry AS shared, granted.*, found.* FROM moved, LATERAL (
                       SELECT * FROM directory.right
                        WHERE space = source AND entry = old AND subject NOT IN (?, 'bucket')
                          AND (may_see OR may_add) AND (ends_at IS NULL OR ends_at > now()) FOR UPDATE) AS granted,
                       LATERAL (SELECT id, created_at, secret, password, max_downloads, downloads, sent
                                  FROM directory.share
                                 WHERE space = source AND entry = old AND subject = granted.subject
                                   FOR UPDATE) AS found),
            rights AS (
                INSERT INTO directory.right (space, entry, subject, is_recursive, may_see, may_read, may_add,
                                             may_change, may_delete, ends_at)
                SELECT target, shared, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete,
                       ends_at FROM surviving)
            INSERT INTO directory.share (space, entry, subject, id, creator, created_at, secret, password,
                                         max_downloads, downloads, sent)
            SELECT target, shared, subject, id, ?::uuid, created_at, secret, password, max_downloads, downloads, sent
              FROM surviving
            RETURNING id, subject""";
    private static final String DELETE = MovedTree.WITH_MOVED + """
            DELETE FROM directory.right
             WHERE space = (SELECT source FROM given) AND entry = ANY (ARRAY(SELECT old FROM moved))""";

    private record Copied(UUID id, String subject) {
    }

    private MovedShares() {
    }

    /**
     * Call it after the entries are written. Returns the ids of the moved shares, for {@link #lockAccounts}.
     * Throws QUOTA_EXCEEDED if a recipient would have too many shares.
     */
    static List<UUID> move(MovedTree tree) throws SQLException {
        Change target = tree.target();
        Connection connection = target.connection();
        Caller mover = target.caller();
        int space = tree.folder().space();
        String owner = Shares.owner(connection, tree.folder().path());
        List<UUID> ids = List.of();
        if (Shares.mayShare(connection, owner, mover)) {
            List<Copied> copied = Sql.rows(connection, COPY, row -> new Copied(row.getObject(1, UUID.class),
                    row.getString(2)), tree.values(owner, mover.account().orElse(null)));
            target.rows().add(ROWS * copied.size());  // first, so that those of a refused move count as written
            Shares.requireFewEnough(connection, space, copied.stream().map(Copied::subject).distinct().toList());
            ids = copied.stream().map(Copied::id).toList();
            Origins.addToShares(connection, space, ids, mover.actor());
            target.rows().add(Origins.copyOfShares(connection, tree.source(), space, ids));
            Suspension.ofForeignShares(connection, mover.actor(), tree.source(), space, ids);
        }
        Sql.run(connection, DELETE, tree.values());
        return ids;
    }

    /**
     * Locks the accounts that have set these shares up. Otherwise a reset could find neither the old origin nor the
     * new one. A reset that already waits for the old row now deadlocks with the move, so one is rolled back. Call it
     * last, because these people cannot sign in until the commit.
     */
    static void lockAccounts(Connection connection, List<UUID> shares) throws SQLException {
        Sql.run(connection, LOCK_ACCOUNTS, Sql.array(connection, "uuid", shares, id -> id));
    }
}

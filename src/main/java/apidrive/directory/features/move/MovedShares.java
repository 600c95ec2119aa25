package apidrive.directory.features.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.features.share.Shares;

/**
 * Moves the shares in a {@link MovedTree} whose owners may share in the target, and ends the others. Mounts follow
 * the shares that move, unless the person still has a mount of the same entry in the target.
 *
 * <p>The statements look up each row by its key. A join would take quadratic time for shares that have just arrived,
 * because the statistics of PostgreSQL know none in their space.
 */
final class MovedShares {
    /** Waits for downloads that are being counted. Skips open buckets, and shares with the target's owner. */
    private static final String COPY = MovedTree.WITH_MOVED + """
            , surviving AS (
                SELECT target, moved.entry AS shared, granted.*, found.* FROM moved, LATERAL (
                       SELECT * FROM directory.right
                        WHERE space = source AND entry = old AND subject NOT IN (?, 'bucket')
                          AND (ends_at IS NULL OR ends_at > now()) FOR UPDATE) AS granted,
                       LATERAL (SELECT id, creator, created_at, secret, password, max_downloads, downloads, sent,
                                       note, label, hides_download
                                  FROM directory.share
                                 WHERE space = source AND entry = old AND subject = granted.subject
                                   AND directory.may_share(creator, target) FOR UPDATE) AS found),
            rights AS (
                INSERT INTO directory.right (space, entry, subject, is_recursive, may_see, may_read, may_add,
                                             may_change, may_delete, ends_at)
                SELECT target, shared, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete,
                       ends_at FROM surviving),
            mounts AS (
                UPDATE directory.mount SET target_space = (SELECT target FROM given)
                 WHERE target = ANY (ARRAY(SELECT shared FROM surviving))
                   AND target_space = (SELECT source FROM given)
                   AND (SELECT true FROM directory.mount AS earlier
                         WHERE earlier.space = mount.space AND earlier.target = mount.target
                           AND earlier.target_space = (SELECT target FROM given)) IS NULL)
            INSERT INTO directory.share (space, entry, subject, id, creator, created_at, secret, password,
                                         max_downloads, downloads, sent, note, label, hides_download)
            SELECT target, shared, subject, id, creator, created_at, secret, password, max_downloads, downloads, sent,
                   note, label, hides_download
              FROM surviving
            RETURNING id, subject""";
    private static final String DELETE = MovedTree.WITH_MOVED + """
            DELETE FROM directory.right
             WHERE space = (SELECT source FROM given) AND entry = ANY (ARRAY(SELECT old FROM moved))""";

    private record Copied(UUID id, String subject) {
    }

    private MovedShares() {
    }

    /** Call it after the entries are written. Throws QUOTA_EXCEEDED if a recipient would have too many shares. */
    static void move(MovedTree tree) throws SQLException {
        Connection connection = tree.target().connection();
        int space = tree.folder().space();
        List<Copied> copied = Sql.rows(connection, COPY, row -> new Copied(row.getObject(1, UUID.class),
                row.getString(2)), tree.values(Shares.owner(connection, tree.folder().path())));
        Shares.requireFewEnough(connection, space, copied.stream().map(Copied::subject).distinct().toList());
        Origins.moveShares(connection, copied.stream().map(Copied::id).toList(), space);
        Sql.run(connection, DELETE, tree.values());
    }
}

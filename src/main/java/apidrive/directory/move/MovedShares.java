package apidrive.directory.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.directory.Change;
import apidrive.directory.FilePath;
import apidrive.directory.share.Shares;

/**
 * Moves the shares in a {@link MovedTree}, or ends them. They survive if the mover may share in both spaces: a
 * recipient must not learn who else has received a file, or get its links. The mover becomes their creator, because
 * the first one may have no rights in the target.
 */
final class MovedShares {
    private static final int ROWS = 3;  // of one share: right, share and origin

    /** Waits for downloads that are being counted. The owner of the target needs no share. */
    private static final String COPY = MovedTree.WITH_MOVED + """
            , surviving AS (
                SELECT target, moved.entry AS shared, found.* FROM moved, LATERAL (
                       SELECT * FROM directory.right JOIN directory.share USING (space, entry, subject)
                        WHERE space = source AND entry = old AND subject <> ? AND (ends_at IS NULL OR ends_at > now())
                          FOR UPDATE) AS found),
            rights AS (
                INSERT INTO directory.right (space, entry, subject, is_recursive, may_see, may_read, may_add,
                                            may_change, may_delete, ends_at)
                SELECT target, shared, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete,
                       ends_at FROM surviving),
            origins AS (
                UPDATE directory.origin SET space = (SELECT target FROM moved LIMIT 1)
                 WHERE kind = 'share' AND target = ANY (ARRAY(SELECT id FROM surviving)))
            INSERT INTO directory.share (space, entry, subject, id, creator, created_at, secret, password,
                                        max_downloads, downloads, sent)
            SELECT target, shared, subject, id, COALESCE(NULLIF(?, '')::uuid, creator), created_at, secret, password,
                   max_downloads, downloads, sent FROM surviving
            RETURNING subject""";
    private static final String DELETE = "DELETE FROM directory.right WHERE space = ? AND entry = ANY (?)";

    private MovedShares() {
    }

    /** Call it after the entries are written. Throws QUOTA_EXCEEDED if a recipient would have too many shares. */
    static void move(MovedTree tree, FilePath from) throws SQLException {
        Change target = tree.target();
        Connection connection = target.connection();
        String owner = Shares.owner(connection, tree.folder().path());
        if (Shares.mayShare(connection, Shares.owner(connection, from), target.caller())
                && Shares.mayShare(connection, owner, target.caller())) {
            List<String> subjects = Sql.rows(connection, COPY, row -> row.getString(1),
                    tree.values(owner, target.caller().account().map(Object::toString).orElse("")));
            target.rows().add(ROWS * subjects.size());
            Shares.requireFewEnough(connection, tree.folder().space(), subjects);
        }
        Sql.run(connection, DELETE, tree.source(), Sql.array(connection, "bigint", tree.nodes(), MovedTree.Node::old));
    }
}

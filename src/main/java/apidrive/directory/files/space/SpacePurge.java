package apidrive.directory.files.space;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.LockedVersions;
import apidrive.directory.files.trash.TrashCleanupJob;

/** Deletes all that a private space contains, for good. It only marks the rows for {@link TrashCleanupJob}. */
public final class SpacePurge {
    private static final String FIND = "SELECT space FROM directory.space WHERE name = ?";
    private static final String END_SHARES = """
            DELETE FROM directory.right
             WHERE (space, entry, subject) IN (SELECT space, entry, subject FROM directory.share WHERE space = ?)""";
    private static final String END_REWIND = """
            WITH steps AS (DELETE FROM directory.rewind_step WHERE space = ?)
            DELETE FROM directory.rewind WHERE space = ?""";
    private static final String END_TRASH =
            "UPDATE directory.trash SET ends_at = 'epoch' WHERE space = ? AND ends_at > 'epoch'";
    /** One new item of the trash gets all that is in the top folder. */
    private static final String TRASH_ALL = """
            WITH roots AS (
                SELECT space, min(entry) FILTER (WHERE key = '/') AS top,
                       min(entry) FILTER (WHERE key = 'trash/') AS bin
                  FROM directory.entry WHERE space = ? AND parent IS NULL GROUP BY space),
            folder AS (
                INSERT INTO directory.entry (space, entry, parent, key, stored_at)
                SELECT space, number, bin, number || '/', now() FROM roots, nextval('directory.entry_entry_seq') number
                 WHERE EXISTS (SELECT FROM directory.entry WHERE space = roots.space AND parent = top)
                RETURNING space, entry),
            item AS (
                INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at)
                SELECT space, entry, '', now(), 'epoch' FROM folder)
            UPDATE directory.entry SET parent = folder.entry FROM roots, folder
             WHERE entry.space = roots.space AND parent = top""";

    private SpacePurge() {
    }

    /**
     * Starts the deletion in the caller's transaction; returns false if it had been started. Throws OBJECT_LOCKED.
     */
    public static boolean start(Connection connection, String name) throws SQLException {
        SpaceLock.acquire(connection, name, true);
        LockedVersions.requireNoneIn(connection, name);
        int space = Sql.first(connection, FIND, row -> row.getInt(1), name).orElseThrow();
        Sql.run(connection, END_SHARES, space);
        Sql.run(connection, END_REWIND, space, space);
        if (Sql.run(connection, END_TRASH, space) + Sql.run(connection, TRASH_ALL, space) == 0) {
            return false;
        }
        Ledger.clear(connection, space);
        return true;
    }
}

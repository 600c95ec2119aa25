package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.rows.EntryRows;

/**
 * Deletes the folders that existed only for S3 keys that are gone, without the exclusive lock of the space. A
 * transaction that is adding to a folder locks its row through the foreign key, so that folder stays. One that comes
 * too late violates the foreign key, and runs again. The calling method owns the transaction.
 */
final class UnusedFolders {
    private static final int KEYS_OF_BUCKET = 1;
    /** Two transactions that delete the last two keys would each see the other's key. So they take turns. */
    private static final String TAKE_TURNS =
            "SELECT FROM directory.entry WHERE space = ? AND entry = ANY (?) ORDER BY entry FOR NO KEY UPDATE";
    /**
     * Keeps a folder that a client has created, shared or annotated, that was once a bucket with versioning, or to
     * which a credential is limited.
     */
    private static final String LOCK_UNUSED = """
            SELECT entry FROM directory.entry AS folder
             WHERE space = ? AND entry = ANY (?) AND NOT is_explicit AND attributes IS NULL AND versioning IS NULL
               AND (SELECT true FROM directory.entry WHERE space = folder.space AND parent = folder.entry
                     UNION ALL SELECT true FROM directory.right WHERE space = folder.space AND entry = folder.entry
                     UNION ALL SELECT true FROM directory.credential WHERE folder_entry = folder.entry
                     UNION ALL SELECT true FROM directory.dead_properties
                                WHERE space = folder.space AND entry = folder.entry
                     UNION ALL SELECT true FROM directory.entry_tag WHERE space = folder.space AND entry = folder.entry
                     LIMIT 1) IS NULL
               FOR UPDATE SKIP LOCKED""";

    /** A folder that a key has left, and the change that the log names if the folder is deleted. */
    record Left(EntryPath folder, Caller caller) {
        private long entry() {
            return folder.entry().orElseThrow();
        }

        private int depth() {
            return folder.path().keys().size();
        }

        private Left parent() {
            return new Left(folder.first(depth() - 1), caller);
        }
    }

    private UnusedFolders() {
    }

    /**
     * Deletes those of the folders that are unused, and the unused ones above them, up to the bucket. Returns rows for
     * the log, each with the highest deleted folder of a path. Locks deeper folders first, which avoids deadlocks.
     */
    static List<ChangeTable.Row> delete(Connection connection, int space, List<Left> folders, InstantSource clock)
            throws SQLException {
        Map<Long, Left> deleted = new LinkedHashMap<>();
        List<Left> candidates = new ArrayList<>(folders);
        for (int depth = folders.stream().mapToInt(Left::depth).max().orElse(0); depth > KEYS_OF_BUCKET; depth--) {
            Map<Long, Left> level = atDepth(candidates, depth);
            List<Long> unused = lockUnused(connection, space, level.keySet());
            // Not the time of the transaction: a file may have left since, and a rewind to then needs its folder.
            EntryRows.delete(connection, space, unused, clock.instant());
            unused.forEach(entry -> deleted.put(entry, level.get(entry)));
            unused.forEach(entry -> candidates.add(level.get(entry).parent()));
        }
        return deleted.values().stream().filter(left -> !deleted.containsKey(left.parent().entry()))
                .map(left -> new ChangeTable.Row(left.caller(), Event.of(Action.DELETE, left.folder()))).toList();
    }

    private static Map<Long, Left> atDepth(List<Left> folders, int depth) {
        return folders.stream().filter(left -> left.depth() == depth)
                .collect(Collectors.toMap(Left::entry, left -> left, (first, last) -> last));
    }

    private static List<Long> lockUnused(Connection connection, int space, Set<Long> folders) throws SQLException {
        if (folders.isEmpty()) {
            return List.of();
        }
        Sql.rows(connection, TAKE_TURNS, row -> row, space, connection.createArrayOf("bigint", folders.toArray()));
        List<Long> unused = findUnused(connection, space, folders);
        // Again, because the first statement does not see a file that was committed just before it got the lock.
        return unused.isEmpty() ? unused : findUnused(connection, space, unused);
    }

    private static List<Long> findUnused(Connection connection, int space, Collection<Long> folders)
            throws SQLException {
        return Sql.rows(connection, LOCK_UNUSED, row -> row.getLong(1), space,
                connection.createArrayOf("bigint", folders.toArray()));
    }
}

package apidrive.directory.protocols.s3;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.ChangeTarget;
import apidrive.directory.files.change.LockedPath;
import apidrive.directory.files.history.History;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.version.FileVersion;

/**
 * Takes versions out of the view of S3 clients, as a part of a change. They become history, which only the other
 * protocols show. Backup programs expect a deletion to free space, so there is an exception: in a bucket that was
 * created through S3 and never had versioning, the versions that S3 wrote are deleted for good. That does not
 * apply to what was moved there, or a thief could destroy the files of any folder. Nor does it apply to guests.
 */
record VersionRetirement(Change change, Bucket bucket, FilePath path, long file) {
    /** If the file is restored, another version or marker may have the id null by then. */
    private static final String GIVE_ID = """
            UPDATE directory.version SET s3_id = gen_random_uuid()
             WHERE space = ? AND entry = ? AND version = ? AND s3_id IS NULL""";
    private static final String NEWEST_OTHER = """
            SELECT version FROM directory.version WHERE space = ? AND entry = ? AND version <> ? AND retired_at IS NULL
             ORDER BY version DESC LIMIT 1""";
    private static final String RETIRE = """
            UPDATE directory.version SET retired_at = ?, replaced_at = COALESCE(replaced_at, now())
             WHERE space = ? AND entry = ? AND version = ?""";
    private static final String RENUMBER =
            "UPDATE directory.version SET version = ? WHERE space = ? AND entry = ? AND version = ?";
    private static final String LET_EXPIRE = """
            UPDATE directory.trash SET deleted_at = now, ends_at = now + make_interval(days => history_days)
              FROM directory.space, (SELECT ?::timestamptz) AS given (now)
             WHERE space.space = trash.space AND trash.space = ? AND entry = ?""";

    /** Applies the exception to the version that a write has just replaced. {@code file} is from before the write. */
    static void afterOverwrite(Change change, LockedPath file) throws SQLException {
        if (leavesNoHistory(change, file)) {
            change.deleteHistory(file.found().space(), file.found().last(), file.version().orElseThrow().number());
        }
    }

    /** Deletes the key of a file that is not in the trash. */
    static void deleteFile(Change change, LockedPath file) throws SQLException {
        ChangeTarget target = change.target(file);
        if (!leavesNoHistory(change, file)) {
            change.moveToTrash(target);
        } else if (!file.hasOlderVersions()) {
            change.delete(file);
        } else if (change.deleteVersion(target.space(), target.entry(), target.current().orElseThrow().number())) {
            change.moveToTrash(change.target(file.path()));
            History.markPartial(change.connection(), target.space(), target.entry(), target.entry());
        }
    }

    /** Deletes one version. The newest other one that S3 shows is then current; without any, the file is deleted. */
    void deleteVersion(FileVersion version, boolean isInTrash) throws SQLException {
        Connection connection = change.connection();
        int space = bucket.space();
        int number = version.number();
        Optional<Integer> other = Sql.first(connection, NEWEST_OTHER, row -> row.getInt(1), space, file, number);
        if (bucket.versioning() != Bucket.Versioning.NEVER) {
            Sql.run(connection, GIVE_ID, space, file, number);
        }
        if (other.isEmpty() && !isInTrash) {
            deleteFile(change, change.lock(path));
            return;
        }
        change.addUsed(-version.object().size());
        if (other.isEmpty()) {
            Sql.run(connection, LET_EXPIRE, change.now(), space, file);
            return;
        }
        Sql.run(connection, RETIRE, change.now(), space, file, number);
        if (other.get() < number) {  // the current version always has the highest number
            Sql.run(connection, RENUMBER, number + 1, space, file, other.get());
            EntryRows.repairAfterDeletion(connection, space, Set.of(file), change.now());
        }
    }

    private static boolean leavesNoHistory(Change change, LockedPath file) {
        return file.leavesNoHistory() && !change.caller().isGuest()
                && file.state().current().orElseThrow().s3().id().isEmpty();
    }
}

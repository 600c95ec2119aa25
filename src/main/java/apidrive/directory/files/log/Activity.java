package apidrive.directory.files.log;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;

/** Tells who did what with a file or in a folder, as far as the {@link VisibleLog} has it. Thread-safe. */
public final class Activity {
    private static final String POSITIONS = """
            SELECT COALESCE(min(position), 1), COALESCE(max(position), 0)
              FROM directory.change WHERE space = ? AND position > 0""";
    private static final String OF_FILE = "AND entry = ? AND position < ? ORDER BY position DESC LIMIT ?";
    private static final String IN_FOLDER = """
            AND (entry = ? OR sees_path AND ? = ANY (folders)
                 OR sees_old_path AND action = 'move' AND ? = ANY (old_folders))
            AND position >= ? AND position < ? ORDER BY position DESC LIMIT ?""";

    private record Positions(long first, long last) {
    }

    private final Database database;

    public Activity(Database database) {
        this.database = database;
    }

    /**
     * Returns the rows below the position {@code before}, newest first, whatever names the file or folder has had.
     * Throws FILE_NOT_FOUND, and FORBIDDEN for a caller that is not signed in.
     */
    public Slice<LoggedChange> of(FilePath path, Caller caller, long before, PageLimit limit) {
        if (caller.account().isEmpty() && !caller.isAdministrator()) {
            throw FORBIDDEN.because("sign in to see the activity");
        }
        database.inSnapshot(connection -> PathLookup.require(connection, path, caller));  // strangers fold nothing
        Fold.catchUp(database, path.space());
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, path, caller);
            Optional<VisibleLog> log = VisibleLog.of(connection, path.space(), caller).map(VisibleLog::withReads);
            if (log.isEmpty()) {
                return new Slice<>(List.of(), Optional.empty());
            }
            return path.isFolder() ? inFolder(connection, log.get(), found.last(), before, limit) : slice(
                    log.get().page(connection, limit, OF_FILE, found.last(), before, limit.items() + 1),
                    Optional.empty());
        });
    }

    private static Slice<LoggedChange> inFolder(Connection connection, VisibleLog log, long folder, long before,
            PageLimit limit) throws SQLException {
        Positions kept = Sql.first(connection, POSITIONS, row -> new Positions(row.getLong(1), row.getLong(2)),
                log.space()).orElseThrow();
        long from = Math.min(before, kept.last() + 1) - Slice.MAX_EXAMINED;
        return slice(log.page(connection, limit, IN_FOLDER, folder, folder, folder, from, before, limit.items() + 1),
                Optional.of(from).filter(position -> position > kept.first()));
    }

    /** {@code unexamined} is the position below which older rows are left. */
    private static Slice<LoggedChange> slice(Page<LoggedChange> page, Optional<Long> unexamined) {
        return new Slice<>(page.items(),
                page.continuesAfter().map(LoggedChange::position).or(() -> unexamined).map(Object::toString));
    }
}

package apidrive.directory.files.lookup;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;

/** Reads a file, and checks the caller's rights. The calling method owns the transaction. */
public final class FileLookup {
    private static final String CURRENT = """
            SELECT %s
              FROM directory.entry JOIN directory.version USING (space, entry, version)
                                  JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ?""".formatted(FileRows.COLUMNS);
    private static final String NUMBERED = """
            SELECT %s FROM directory.version JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ? AND version = ? AND %s"""
            .formatted(FileRows.COLUMNS, VisibleHistory.HAS_VERSION);

    private FileLookup() {
    }

    /** Finds a file or folder that the caller may read. Throws FILE_NOT_FOUND and FORBIDDEN. */
    public static Found requireRead(Connection connection, FilePath path, Caller caller) throws SQLException {
        Found found = PathLookup.require(connection, path, caller);
        found.require(Right.READ);
        return found;
    }

    /** Returns the current version of a file. Throws FILE_NOT_FOUND if the file has just been deleted. */
    public static FileVersion current(Connection connection, Found file) throws SQLException {
        return Sql.first(connection, CURRENT, row -> FileRows.version(row, file.path().name()), file.space(),
                file.last()).orElseThrow(() -> PathLookup.notFound(file.path()));
    }

    /** Returns the {@link #current} version of a file; empty for a folder. */
    public static Optional<FileVersion> ifFile(Connection connection, Found found) throws SQLException {
        return found.path().isFolder() ? Optional.empty() : Optional.of(current(connection, found));
    }

    /**
     * Returns a version of a file; the current one if {@code number} is empty. Throws FILE_NOT_FOUND if the file does
     * not have this version, or if it is not in the caller's {@link VisibleHistory}.
     */
    public static FileVersion version(Connection connection, Found file, Optional<Integer> number, Caller caller)
            throws SQLException {
        if (number.isEmpty()) {
            return current(connection, file);
        }
        return Sql.first(connection, NUMBERED, row -> FileRows.version(row, file.path().name()), file.space(),
                        file.last(), number.get(), VisibleHistory.start(connection, file, caller, Right.READ))
                .orElseThrow(() -> FILE_NOT_FOUND.because("'" + file.path() + "' has no version " + number.get()));
    }
}

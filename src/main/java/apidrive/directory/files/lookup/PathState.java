package apidrive.directory.files.lookup;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.S3Columns;

/**
 * All that a read of a path needs, from one statement, which needs no transaction.
 *
 * @param bucket   the folder at the top of the space that contains the path; empty if there is none
 * @param hasLocks false if there is no lock on the path, above it or below it
 * @param current  the current version; empty for a folder, and if the file does not exist
 */
public record PathState(Found found, Optional<Bucket> bucket, boolean hasLocks, Optional<Current> current) {
    /** Finds the paths of its parameter. The result has the columns of the function, and those of the version. */
    public static final String FROM = """
            directory.find_paths(?::jsonb) AS found LEFT JOIN LATERAL (
                SELECT %s, %s
                  FROM (SELECT (current_version).*) AS version
                  JOIN (SELECT (current_content).*) AS content USING (space, content)) AS current ON true"""
            .formatted(FileRows.COLUMNS, S3Columns.COLUMNS);
    /** The columns of {@link #FROM} that {@link #read} reads. */
    public static final String COLUMNS =
            PathLookup.COLUMNS + ", number, has_locks, versioning, has_lifecycle, current.*";

    private static final String FIND = "SELECT %s FROM %s ORDER BY number".formatted(COLUMNS, FROM);

    /** The current version of a file. */
    public record Current(FileVersion version, S3Columns s3) {
    }

    /** Resolves a path like {@link PathLookup#find}. Checks no rights. */
    public static PathState find(Connection connection, FilePath path, Caller caller) throws SQLException {
        return find(connection, List.of(new PathLookup.Request(path, caller))).get(0);
    }

    /** Resolves several paths, of any spaces and callers; returns their states in the same order. */
    public static List<PathState> find(Connection connection, List<PathLookup.Request> requests) throws SQLException {
        return Sql.rows(connection, FIND, row -> read(connection, row, requests), PathLookup.json(requests));
    }

    /** Reads {@link #COLUMNS}. */
    public static PathState read(Connection connection, ResultSet row, List<PathLookup.Request> requests)
            throws SQLException {
        Found found = PathLookup.read(connection, row, requests.get(row.getInt("number") - 1));
        Optional<Bucket> bucket = found.entries().size() < 2 || !found.path().keys().get(0).endsWith("/")
                ? Optional.empty()
                : Optional.of(new Bucket(found.space(), found.entries().get(1),
                        Optional.ofNullable(row.getString("versioning")).map(Bucket.Versioning::valueOf)
                                .orElse(Bucket.Versioning.NEVER), row.getBoolean("has_lifecycle")));
        Optional<Current> current = row.getObject("file_version") == null ? Optional.empty()
                : Optional.of(new Current(FileRows.version(row, found.path().name()), S3Columns.of(row)));
        return new PathState(found, bucket, row.getBoolean("has_locks"), current);
    }

    /** Returns the bucket, and checks a right to the path. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    public Bucket requireBucket(Right right) {
        Bucket.requireRight(found, right);
        return bucket.orElseThrow();
    }

    /** Whether a version that is replaced at this path becomes history, and so leaves the quota. */
    public boolean makesHistory() {
        return !found.path().isPublic() && bucket.stream().allMatch(in -> in.versioning() == Bucket.Versioning.NEVER);
    }

    /** The {@link #current} version. */
    public Optional<FileVersion> version() {
        return current.map(Current::version);
    }
}

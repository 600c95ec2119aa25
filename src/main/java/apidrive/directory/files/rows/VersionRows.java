package apidrive.directory.files.rows;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.S3Columns;

/** Writes rows of {@code version} for any number of locked files. The calling method owns the transaction. */
public final class VersionRows {
    private static final String GIVEN = """
            unnest(?::bigint[], ?::integer[], ?::uuid[], ?::text[], ?::jsonb[], ?::jsonb[], ?::numeric[], ?::boolean[],
                   ?::uuid[], ?::text[], ?::uuid[], ?::jsonb[], ?::jsonb[], ?::text[], ?::numeric[])
            AS given (entry, version, content, media_type, headers, metadata, mtime, executable, modified_by, owner,
                      s3_id, s3_tags, s3_checksum, sender, btime),
            (SELECT ?::integer, ?::timestamptz) AS common (space, now)""";
    private static final String INSERT = """
            INSERT INTO directory.version (entry, version, content, media_type, headers, metadata, mtime, executable,
                                          modified_by, owner, s3_id, s3_tags, s3_checksum, sender, btime, space,
                                          stored_at)
            SELECT entry, version, content, media_type, headers, metadata, mtime, executable, modified_by, owner,
                   s3_id, COALESCE(s3_tags, '{}'), s3_checksum, sender, btime, space, now
              FROM %s""".formatted(GIVEN);
    /** The version keeps its S3 id, which also tells whether S3 wrote it first. */
    private static final String REWRITE = """
            WITH rewritten AS (
                UPDATE directory.version AS old
                   SET content = given.content, media_type = given.media_type, headers = given.headers,
                       metadata = given.metadata, mtime = given.mtime, executable = given.executable,
                       s3_tags = COALESCE(given.s3_tags, old.s3_tags), s3_checksum = given.s3_checksum,
                       btime = given.btime, stored_at = now, first_at = COALESCE(first_at, stored_at)
                  FROM %s
                 WHERE old.entry = ANY (?)
                   AND (old.entry, old.space, old.version) = (given.entry, common.space, given.version))
            UPDATE directory.entry SET stored_at = ? WHERE space = ? AND entry = ANY (?)""".formatted(GIVEN);
    private static final String DELETE = """
            DELETE FROM directory.version AS old USING unnest(?::bigint[], ?::integer[]) AS given (entry, version)
             WHERE old.entry = ANY (?) AND (old.entry, old.space, old.version) = (given.entry, ?, given.version)
            RETURNING content""";
    private static final String DELETE_ALL =
            "DELETE FROM directory.version WHERE space = ? AND entry = ANY (?) RETURNING content";

    /**
     * A version of the file {@code entry}.
     *
     * @param s3    empty if another protocol writes it
     * @param owner null in a private space
     */
    public record NewVersion(long entry, FileVersion version, Optional<S3Columns> s3, Optional<UUID> author,
            Optional<String> sender, String owner) {
        private UUID s3Id() {
            return s3.isPresent() ? s3.get().id().orElse(null) : UUID.randomUUID();
        }
    }

    /** The version {@code number} of the file {@code entry}. */
    public record Numbered(long entry, int number) {
    }

    private VersionRows() {
    }

    public static void insert(Connection connection, int space, List<NewVersion> rows, Instant now)
            throws SQLException {
        if (!rows.isEmpty()) {
            Sql.run(connection, INSERT, given(connection, space, rows, now).toArray());
        }
    }

    /** Replaces current versions by ones with the same numbers and the same bytes. */
    public static void rewrite(Connection connection, int space, List<NewVersion> rows, Instant now)
            throws SQLException {
        if (!rows.isEmpty()) {
            Array files = Sql.array(connection, "bigint", rows, NewVersion::entry);
            Sql.run(connection, REWRITE,
                    Stream.concat(given(connection, space, rows, now), Stream.of(files, now, space, files)).toArray());
        }
    }

    /** Returns the content of each deleted version, for {@link FileRows#release}. */
    public static List<UUID> delete(Connection connection, int space, List<Numbered> versions) throws SQLException {
        if (versions.isEmpty()) {
            return List.of();
        }
        Array files = Sql.array(connection, "bigint", versions, Numbered::entry);
        return Sql.rows(connection, DELETE, Sql::uuid, files,
                Sql.array(connection, "integer", versions, Numbered::number), files, space);
    }

    /** Deletes all versions of these files; returns the content of each, for {@link FileRows#release}. */
    public static List<UUID> deleteAll(Connection connection, int space, List<Long> files) throws SQLException {
        return files.isEmpty() ? List.of() : Sql.rows(connection, DELETE_ALL, Sql::uuid,
                space, connection.createArrayOf("bigint", files.toArray()));
    }

    /** The parameters of {@link #GIVEN}. */
    private static Stream<Object> given(Connection connection, int space, List<NewVersion> rows, Instant now)
            throws SQLException {
        List<FileVersion> versions = rows.stream().map(NewVersion::version).toList();
        return Stream.of(Sql.array(connection, "bigint", rows, NewVersion::entry),
                Sql.array(connection, "integer", versions, FileVersion::number),
                Sql.array(connection, "uuid", versions, FileVersion::content),
                Sql.array(connection, "text", versions, version -> version.object().label().mediaType()),
                Sql.array(connection, "text", versions, version -> FileRows.json(version.object().label().headers())),
                Sql.array(connection, "text", versions, version -> FileRows.json(version.metadata())),
                Sql.array(connection, "numeric", versions, version -> version.stat().seconds().orElse(null)),
                Sql.array(connection, "boolean", versions, FileVersion::isExecutable),
                Sql.array(connection, "uuid", rows, row -> row.author().orElse(null)),
                Sql.array(connection, "text", rows, NewVersion::owner),
                Sql.array(connection, "uuid", rows, NewVersion::s3Id),
                Sql.array(connection, "text", rows, row -> row.s3().map(s3 -> FileRows.json(s3.tags())).orElse(null)),
                Sql.array(connection, "text", rows,
                        row -> FileRows.json(row.s3().map(S3Columns::checksum).orElse(Map.of()))),
                Sql.array(connection, "text", rows, row -> row.sender().orElse(null)),
                Sql.array(connection, "numeric", versions, version -> version.stat().createdSeconds().orElse(null)),
                space, now);
    }
}

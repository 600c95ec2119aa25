package apidrive.directory.files.version;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.files.rows.FileRows;

/**
 * The columns of a version that only S3 shows.
 *
 * @param id       the version id; empty if S3 wrote the version while versioning was not enabled
 * @param checksum the checksum that the client sent, by the name of its algorithm, such as CRC32; may be empty
 */
public record S3Columns(Optional<UUID> id, Map<String, String> tags, Map<String, String> checksum) {
    public static final String COLUMNS = "s3_id, s3_tags::text, s3_checksum::text";

    /** Reads {@link #COLUMNS}. */
    public static S3Columns of(ResultSet row) throws SQLException {
        return new S3Columns(Optional.ofNullable(row.getObject("s3_id", UUID.class)),
                FileRows.metadata(row.getString("s3_tags")), FileRows.metadata(row.getString("s3_checksum")));
    }
}

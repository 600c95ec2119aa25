package apidrive.directory.protocols.s3;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.version.FileVersion;

/**
 * A version of an S3 object, or a delete marker.
 *
 * @param id   a random UUID, or {@link #NULL_ID}
 * @param file empty for a delete marker, and for a folder that was created through another protocol
 */
public record KeyVersion(Bucket bucket, String id, boolean isLatest, boolean isDeleteMarker, Instant storedAt,
        Optional<FileVersion> file, KeyAttributes attributes) {

    /** The id of a version that is written while versioning is not enabled. The next such version replaces it. */
    public static final String NULL_ID = "null";

    static String id(UUID stored) {
        return stored == null ? NULL_ID : stored.toString();
    }

    public long size() {
        return file.map(version -> version.object().size()).orElse(0L);
    }
}

package apidrive.directory.protocols.s3;

import java.time.Instant;
import java.util.Optional;

/**
 * A key in a listing, with what S3 shows of its current object.
 *
 * @param entry        the number of its entry; 0 for a common prefix
 * @param size         in bytes; 0 for a folder
 * @param entityTag    as {@link apidrive.directory.files.version.FileVersion#entityTagOfS3}; empty for a folder
 * @param storageClass empty for STANDARD
 */
public record ListedKey(String name, long entry, Instant storedAt, long size, Optional<String> entityTag,
        Optional<String> storageClass) {
}

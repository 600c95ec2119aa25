package apidrive.directory;

import java.time.Instant;
import java.util.Optional;

/**
 * A file or folder in a listing.
 *
 * @param name    path relative to the folder that is listed, without a slash at the end; in S3, the key
 * @param version the current version of a file; empty for a folder
 */
public record Entry(String name, Instant modifiedAt, Optional<FileVersion> version) {
    public boolean isFolder() {
        return version.isEmpty();
    }
}

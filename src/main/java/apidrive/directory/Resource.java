package apidrive.directory;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file or folder as WebDAV shows it.
 *
 * @param version    the current version of a file; empty for a folder
 * @param properties its {@link DeadProperties}
 * @param locks      the locks that cover it
 */
public record Resource(FilePath path, Instant createdAt, Optional<FileVersion> version,
        Map<String, String> properties, List<Lock> locks) {
    public Instant modifiedAt() {
        return version.map(FileVersion::modifiedAt).orElse(createdAt);
    }
}

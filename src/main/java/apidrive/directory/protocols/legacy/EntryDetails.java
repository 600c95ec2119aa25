package apidrive.directory.protocols.legacy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileVersion;

/**
 * A file or folder with all its metadata.
 *
 * @param tags       sorted
 * @param sharedWith names of the accounts and groups that this entry is directly shared with; empty unless the caller
 *                   owns the space
 * @param pieces     the number of pieces of the current version by the name of their store, which is "" for all
 *                   servers; empty unless the caller owns the space
 * @param file       the current version; empty for a folder
 * @param older      reads the other versions, the oldest first
 */
public record EntryDetails(EntryId id, FilePath path, Instant createdAt, List<String> tags, Document attributes,
        List<String> sharedWith, Map<String, Long> pieces, Optional<FileVersion> file,
        Supplier<Stream<FileVersion>> older) {
    /** The current version of a file. */
    public FileVersion current() {
        return file.orElseThrow();
    }

    /** Reads the versions of a file page by page, the oldest first. */
    public Stream<FileVersion> versions() {
        return Stream.concat(older.get(), file.stream());
    }
}

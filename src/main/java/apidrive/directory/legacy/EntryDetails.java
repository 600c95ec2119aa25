package apidrive.directory.legacy;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Document;
import apidrive.directory.EntryId;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;

/**
 * A file or folder with all its metadata.
 *
 * @param tags       sorted
 * @param sharedWith names of the accounts and groups that this entry is directly shared with; empty unless the caller
 *                   owns the space
 * @param pieces     the number of pieces of the current version by the name of their store, which is "" for all
 *                   servers; empty unless the caller owns the space
 * @param versions   the oldest first; empty for a folder
 */
public record EntryDetails(EntryId id, FilePath path, Instant createdAt, List<String> tags, Document attributes,
        List<String> sharedWith, Map<String, Long> pieces, List<FileVersion> versions) {
    /** The current version of a file. */
    public FileVersion current() {
        return versions.get(versions.size() - 1);
    }
}

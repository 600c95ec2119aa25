package apidrive.directory.features.mount;

import java.time.Instant;
import java.util.Optional;

import apidrive.directory.files.log.FolderTotal;

/**
 * A space or a share that a person can read.
 *
 * @param entry the number of its top folder, or of the shared file or folder
 * @param key   the key of that entry, without the middle of a long one; empty for the top folder of a space
 * @param owner the display name of the person or group that has the space
 */
public record MountTarget(Kind kind, String space, long entry, Optional<String> key, String owner, Instant createdAt,
        boolean isEncrypted, FolderTotal total) {
    /** Why the person has the files. */
    public enum Kind {
        OWN,
        /** The person is an editor or a manager of the group. */
        GROUP,
        /** The person is a viewer of the group. */
        VIEWED_GROUP,
        SHARE
    }

    public boolean isWholeSpace() {
        return key.isEmpty();
    }

    public boolean isFolder() {
        return key.orElse("/").endsWith("/");
    }
}

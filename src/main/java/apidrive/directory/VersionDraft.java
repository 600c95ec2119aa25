package apidrive.directory;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.tree.StoredObject;

/**
 * A version that is to be written.
 *
 * @param content   the pin under which all chunks of the object are already stored
 * @param object    the root of the stored bytes, and the size and hashes of the plain bytes
 * @param encrypted empty in a public space
 */
public record VersionDraft(UUID content, StoredObject object, Optional<PrivateContent> encrypted,
        Map<String, String> metadata) {
    public static VersionDraft of(FileVersion version) {
        return new VersionDraft(version.content(), version.object(), version.encrypted(), version.metadata());
    }

    public FileVersion version(int number, Instant now) {
        return new FileVersion(number, content, object, encrypted, metadata, now);
    }
}

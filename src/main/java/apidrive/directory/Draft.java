package apidrive.directory;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.manifest.StoredObject;
import apidrive.object.ContentKey;

/**
 * A version that is to be written.
 *
 * @param content the pin that all chunks of the object have already
 * @param object  the root of the stored bytes, and the hashes of the plain bytes
 * @param key     key of the stored bytes; empty in a public space
 */
public record Draft(UUID content, StoredObject object, Optional<ContentKey> key, Map<String, String> metadata) {
    static Draft of(FileRows.Stored stored) {
        FileVersion version = stored.version();
        return new Draft(stored.content(), version.object(), version.key(), version.metadata());
    }

    FileVersion version(int number, Instant now) {
        return new FileVersion(number, object, key, metadata, now);
    }
}

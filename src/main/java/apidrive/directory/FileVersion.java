package apidrive.directory;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.manifest.StoredObject;
import apidrive.object.ContentKey;

/**
 * A version of a file.
 *
 * @param number   1 for the first version of the file
 * @param object   its bytes and media type
 * @param key      key of the stored bytes; empty in a public space
 * @param metadata the client's metadata; names are in lower case
 */
public record FileVersion(int number, StoredObject object, Optional<ContentKey> key, Map<String, String> metadata,
        Instant modifiedAt) {
}

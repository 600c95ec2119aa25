package apidrive.legacy.dtfc;

import java.time.Instant;

import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;

/**
 * The file that clients of dtfc get for a SHA-512.
 *
 * @param fileName the sanitized name under which the bytes were last stored; empty if there is none
 * @param storedAt when the bytes were last stored; {@link Instant#EPOCH} if another protocol stored them
 */
record DtfcFile(String fileName, StoredObject object, Instant storedAt) {
    /** Returns the hash in lower-case hexadecimal digits. */
    String sha512() {
        return object.digests().sha512().orElseThrow();
    }

    /** Returns the media type for the file's extension or, if that is unknown, the one that the client gave. */
    String mediaType() {
        return FileNames.type(fileName).orElse(object.label().mediaType());
    }

    /** Returns a label with the media type but no file name. */
    Label downloadLabel() {
        return Label.of(mediaType(), null);
    }
}

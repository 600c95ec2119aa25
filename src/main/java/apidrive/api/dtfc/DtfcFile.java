package apidrive.api.dtfc;

import java.time.Instant;

import apidrive.manifest.Label;
import apidrive.manifest.StoredObject;

/**
 * The file that clients of dtfc get for a SHA-512.
 *
 * @param fileName the last file name of the bytes, as dtfc writes it; empty if there is none
 * @param storedAt when the bytes were last stored; {@link Instant#EPOCH} if another protocol stored them
 */
record DtfcFile(String fileName, StoredObject object, Instant storedAt) {
    /** Returns the hash in lower-case hexadecimal digits. */
    String sha512() {
        return object.digests().sha512();
    }

    /** Returns the media type of the file name; if that has none, the one that the client gave. */
    String mediaType() {
        return FileNames.type(fileName).orElse(object.label().mediaType());
    }

    /** Returns the media type without a file name. */
    Label downloadLabel() {
        return Label.of(mediaType(), null);
    }
}

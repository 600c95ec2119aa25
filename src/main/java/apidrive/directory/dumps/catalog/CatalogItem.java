package apidrive.directory.dumps.catalog;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.ChunkId;

/**
 * The stored bytes of one content, part, object or resumable upload. An item has no name, and no hash of private
 * bytes.
 *
 * @param key     identifies the bytes for ever: the pin, or for an upload a hash of its pin and its length so far
 * @param root    the id of the root chunk; empty for an upload
 * @param tree    the state of an upload's unfinished tree; no bytes for other items
 * @param bytes   about how many bytes are stored; 0 if the directory does not know
 * @param copies  the copies that its space or upload asks for; 0 for the default
 * @param isPublic whether the item is a complete object that is not encrypted; only then its root has hashes
 * @param isInObjectStore whether all spaces that have the item read it from the object store, so it needs no chunks
 */
public record CatalogItem(UUID key, UUID pin, Optional<ChunkId> root, byte[] tree, long bytes, int copies,
        boolean isPublic, boolean isInObjectStore) {
    /** An unfinished tree has up to four nodes of 64 KiB, in base64. */
    public static final int MAX_LINE_BYTES = 400_000;

    private static final String NONE = "-";

    /** Reads {@link #line}. Throws MALFORMED. */
    public static CatalogItem parse(String line) {
        try {
            String[] fields = line.split(" ", -1);
            return new CatalogItem(UUID.fromString(fields[0]), UUID.fromString(fields[1]), ChunkId.parse(fields[2]),
                    Base64.getDecoder().decode(fields[3]), Long.parseLong(fields[4]), Integer.parseInt(fields[5]),
                    Boolean.parseBoolean(fields[6]), Boolean.parseBoolean(fields[7]));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("this is not a line of a backup's catalog; use the server's build", e);
        }
    }

    /** The item as one line of ASCII, without the line's end. */
    public String line() {
        return key + " " + pin + " " + root.map(ChunkId::toString).orElse(NONE) + " "
                + Base64.getEncoder().encodeToString(tree) + " " + bytes + " " + copies + " " + isPublic + " "
                + isInObjectStore;
    }

    /** Returns words for an operator: {@code path}, or the item's id if it belongs to no file and that is empty. */
    public String describe(String path) {
        return path.isEmpty() ? root.map(id -> "the object " + id).orElse("the unfinished upload " + pin) : path;
    }
}

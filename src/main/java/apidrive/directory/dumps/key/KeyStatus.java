package apidrive.directory.dumps.key;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Which keys a node has, as fingerprints with the current key first. A node tells this to callers that have the
 * network key.
 *
 * @param masterKeys    empty on a storage node
 * @param needsOtherKey whether a stored secret still needs a master key other than the node's current one
 * @param servers       the URLs of all nodes that have not left, this one included
 */
public record KeyStatus(List<String> networkKeys, List<String> masterKeys, boolean needsOtherKey,
        List<String> servers) {
    /** The peer route that answers an empty body with the status. */
    public static final String PATH = "/api/peer/keys";

    /** Reads {@link #bytes}; throws MALFORMED if they are not JSON. */
    public static KeyStatus of(byte[] bytes) {
        Document status = Format.JSON.readDocument(bytes);
        return new KeyStatus(texts(status, "NetworkKeys"), texts(status, "MasterKeys"),
                status.get("NeedsOtherKey", Boolean.class).orElse(true), texts(status, "Servers"));
    }

    public byte[] bytes() {
        return Format.JSON.write(new Document().with("NetworkKeys", networkKeys).with("MasterKeys", masterKeys)
                .with("NeedsOtherKey", needsOtherKey).with("Servers", servers));
    }

    private static List<String> texts(Document status, String name) {
        List<?> values = status.get(name, List.class).orElseGet(List::of);
        return values.stream().map(String::valueOf).toList();
    }
}

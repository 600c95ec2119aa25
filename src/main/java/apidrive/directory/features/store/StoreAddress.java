package apidrive.directory.features.store;

import java.util.Map;
import java.util.UUID;

/**
 * Identifies a store, and says how to reach it.
 *
 * @param id       random; for a server, the id of the node
 * @param settings values that are not secret, such as a URL; their names depend on the kind
 */
public record StoreAddress(UUID id, StoreKind kind, Map<String, String> settings) {
}

package apidrive.directory.features.store;

import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The keys, passwords and tokens of stores, encrypted at rest. Methods throw STORE_UNAVAILABLE if the store is
 * unknown, or if another master key encrypted its secrets. Thread-safe.
 */
public interface StoreSecrets {
    Map<String, String> read(UUID store);

    /**
     * Replaces the secrets by the result of {@code change}, and returns them. Changes of one store run one at a time
     * on all nodes, so a refresh token is used only once.
     */
    Map<String, String> update(UUID store, UnaryOperator<Map<String, String>> change);
}

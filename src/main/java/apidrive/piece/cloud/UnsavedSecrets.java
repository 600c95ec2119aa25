package apidrive.piece.cloud;

import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

import apidrive.directory.features.store.StoreSecrets;

/** The secrets of one store in memory, while they are being checked. Thread-safe. */
final class UnsavedSecrets implements StoreSecrets {
    private Map<String, String> secrets;

    UnsavedSecrets(Map<String, String> secrets) {
        this.secrets = secrets;
    }

    @Override
    public synchronized Map<String, String> read(UUID store) {
        return secrets;
    }

    @Override
    public synchronized Map<String, String> update(UUID store, UnaryOperator<Map<String, String>> change) {
        secrets = change.apply(secrets);
        return secrets;
    }
}

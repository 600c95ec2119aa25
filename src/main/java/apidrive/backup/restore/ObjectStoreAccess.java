package apidrive.backup.restore;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

import apidrive.common.config.KeyFile;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.Stores;
import apidrive.piece.cloud.CloudSettings;
import apidrive.piece.cloud.Clouds;
import apidrive.piece.large.LargeStore;

/**
 * Connects a command to the object store. The address and keys in the settings win over those in the directory, which
 * may be out of date. Thread-safe.
 */
final class ObjectStoreAccess implements LargeStore.Connector, AutoCloseable {
    private final NodeConfig config;
    private final Database directory;
    private Clouds clouds;  // null before the first use: an export of other files needs no master key

    ObjectStoreAccess(NodeConfig config, Database directory) {
        this.config = config;
        this.directory = directory;
    }

    /** Throws STORE_UNAVAILABLE if the master key cannot be read. */
    @Override
    public synchronized LargeStore open(StoreAddress address) {
        if (clouds == null) {
            Stores secrets = new Stores(directory, masterKey(), () -> DrivePolicy.PRIVATE);
            clouds = new Clouds(config.clouds(), secrets, InstantSource.system());
        }
        Map<String, String> settings = config.clouds().objectStore();
        return settings.isEmpty() ? clouds.openLarge(address)
                : clouds.openLarge(address.id(), CloudSettings.ofBucket(settings));
    }

    @Override
    public synchronized void close() {
        if (clouds != null) {
            clouds.close();
        }
    }

    private MasterKey masterKey() {
        Path file = config.access().masterKeyFile();
        try {
            return new MasterKey(new KeyFile(file));
        } catch (IOException e) {
            throw STORE_UNAVAILABLE.because("the object store needs the master key, but " + file + " cannot be read; "
                    + "name it with --master-key-file", e);
        }
    }
}

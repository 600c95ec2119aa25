package apidrive.piece.large;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.health.Check;
import apidrive.common.job.Job;
import apidrive.common.text.Phrases;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreStates;
import apidrive.directory.features.store.Stores;
import apidrive.piece.cloud.CloudSettings;
import apidrive.piece.cloud.Clouds;

/**
 * Names the object store of the drive, for an administrator or from the settings of this node. As a job it saves those
 * settings once after each start, so a store that is down never delays a start, and nodes whose settings differ do not
 * keep overwriting each other. Without settings the saved store stays as it is. Thread-safe.
 */
public final class ObjectStoreSetup implements Job {
    private static final Duration IDLE = Duration.ofDays(1);
    /** No account can have this name. */
    private static final Caller OPERATOR =
            new Caller("server settings", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());

    private final Stores stores;
    private final StoreStates states;
    private final Clouds clouds;
    private final Map<String, String> settings;
    private boolean isApplied;

    /** {@code settings} has the values that {@link CloudSettings} reads; it is empty if the operator has set none. */
    public ObjectStoreSetup(Stores stores, StoreStates states, Clouds clouds, Map<String, String> settings) {
        this.stores = stores;
        this.states = states;
        this.clouds = clouds;
        this.settings = settings;
    }

    /**
     * Tests a bucket and returns what to save. Throws FORBIDDEN, MALFORMED, STORE_CHECK_FAILED and BUSY.
     *
     * @param acceptsMissing whether the bucket may lack the files that are in the object store now
     */
    public Stores.Draft test(CloudSettings bucket, boolean acceptsMissing, Caller caller) {
        stores.requireMayAdd(Optional.empty(), caller);
        UUID id = states.objectStore().map(Store::id).orElseGet(UUID::randomUUID);
        StoreAddress address = new StoreAddress(id, StoreKind.OBJECT_STORE, bucket.newAddress().settings());
        clouds.checkObjectStore(caller.name(), address, bucket.secrets(),
                acceptsMissing ? List.of() : stores.samplePieces(id));
        return new Stores.Draft(address, "Object store", "", bucket.secrets());
    }

    /** Saves a bucket that passes the {@link #test}. Throws FORBIDDEN also if the settings name the store. */
    public void save(CloudSettings bucket, boolean acceptsMissing, Caller caller) {
        requireChangeable(caller);
        stores.saveObjectStore(test(bucket, acceptsMissing, caller), caller);
    }

    /** Begins to move the files back. Throws NOT_FOUND, and FORBIDDEN also if the settings name the store. */
    public void remove(Caller caller) {
        requireChangeable(caller);
        stores.remove(Optional.empty(), states.objectStore().map(Store::id)
                .orElseThrow(() -> NOT_FOUND.because("this drive has no object store")), caller);
    }

    public boolean isSetByOperator() {
        return !settings.isEmpty();
    }

    /** Returns the result of the store's last health check. Does not contact the store. */
    public Check check() {
        Optional<Store> store = states.objectStore();
        if (store.isEmpty()) {
            return Check.ok("The drive has no object store");
        }
        Optional<Store.Failure> failure = store.get().failure();
        if (failure.isPresent()) {
            return Check.critical("The object store does not work",
                    Phrases.sentence(failure.get().error()) + " Its files cannot be read until it is back.");
        }
        return lacksPieces() ? Check.critical("The object store lacks parts of files",
                "`apidrive fsck` names the files. Put their objects back, or bring them back from a backup.")
                : Check.ok("The object store works");
    }

    /** Whether a listing or a read has found that the store has lost or changed a part of a file. */
    public boolean lacksPieces() {
        return states.lacksLargePieces();
    }

    @Override
    public String name() {
        return "object-store-settings";
    }

    @Override
    public String description() {
        return "Tests and saves the object store that the settings of this server name";
    }

    @Override
    public Duration step(Instant now) {
        if (isSetByOperator() && !isApplied) {
            applySettings();
            isApplied = true;
        }
        return IDLE;
    }

    private void applySettings() {
        CloudSettings bucket = CloudSettings.ofBucket(settings);
        boolean isSaved = states.objectStore().filter(Store::isUsable)
                .filter(store -> store.address().settings().equals(bucket.newAddress().settings()))
                .filter(store -> stores.read(store.id()).equals(bucket.secrets())).isPresent();
        if (!isSaved) {
            stores.saveObjectStore(test(bucket, false, OPERATOR), OPERATOR);
        }
    }

    private void requireChangeable(Caller caller) {
        stores.requireManager(Optional.empty(), caller);
        if (isSetByOperator()) {
            throw FORBIDDEN.because("the operator has named the object store with APIDRIVE_OBJECT_STORE_URL");
        }
    }
}

package apidrive.piece;

import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import apidrive.common.health.Result;
import apidrive.common.sql.Database;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.Location;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.space.Spaces;

/**
 * The storage of a space as its owner sees it. Copies on servers are chunks, and their number is a setting of the
 * space; this class presents that setting as one more policy. Methods throw NOT_FOUND unless the caller manages the
 * space. Thread-safe.
 */
public final class SpaceStorage {
    /** The default copies of a chunk, the number of servers, and whether all chunks have their copies. */
    public record Network(int defaultCopies, IntSupplier servers, Supplier<Result> copiesCheck) {
    }

    private final Database database;
    private final StoragePolicies policies;
    private final Spaces spaces;
    private final Network network;

    public SpaceStorage(Database database, Spaces spaces, Network network) {
        this.database = database;
        this.policies = new StoragePolicies(database);
        this.spaces = spaces;
        this.network = network;
    }

    public StoragePolicy policy(String space, Caller caller) {
        StoragePolicy policy = policies.get(space, caller);
        return !policy.layout().isCopiesOnServers() ? policy : new StoragePolicy(
                Layout.copies(Location.SERVERS, chunkCopies(space)), policy.minBytes(), policy.minAge());
    }

    /** Sets the policy. Files that are chunks and stay chunks keep their number of copies. Throws TOO_FEW_STORES. */
    public void setPolicy(String space, StoragePolicy policy, Caller caller) {
        policies.set(space, policy, caller);
        if (policy.layout().isCopiesOnServers()) {
            SpaceSettings old = spaces.settings(space);
            Optional<Integer> copies = Optional.of(policy.layout().pieces());
            spaces.configure(space, old.withCopies(copies), caller);
        }
    }

    /** Counts the stores in this location that the space may use, including those that are failing. */
    public int countStores(String space, Location location, Caller caller) {
        return policies.countStores(space, location, caller);
    }

    /** Throws TOO_FEW_STORES if the space cannot use this layout. */
    public void requireStores(String space, Layout layout, Caller caller) {
        policies.requireStores(space, layout, caller);
    }

    /** Reads all pieces that the space has in failing stores, so a request must be a heavy one. */
    public StorageStatus status(String space, Caller caller) {
        return new StorageStatus(policy(space, caller), StorageReport.of(database, space, caller),
                spaces.fewestCopies(space, network.defaultCopies()), network.servers().getAsInt(),
                network.copiesCheck().get());
    }

    private int chunkCopies(String space) {
        return spaces.settings(space).copies().orElse(network.defaultCopies());
    }
}

package apidrive.directory.features.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** The stores of all spaces, as the background jobs read and update them. Thread-safe. */
public final class StoreStates {
    private static final int MAX_ERROR_LENGTH = 500;
    private static final String SAVE_SERVER = """
            INSERT INTO directory.store (store, name, kind, zone, is_draining) VALUES (?, ?, 'server', ?, ?)
                ON CONFLICT (store) DO UPDATE
               SET name = excluded.name, zone = excluded.zone, is_draining = excluded.is_draining
             WHERE store.kind = 'server'""";
    private static final String HEALTHY = """
            UPDATE directory.store SET capacity = ?, used = ?, failing_since = NULL, error = NULL WHERE store = ?""";
    private static final String FAILING = """
            UPDATE directory.store SET failing_since = least(failing_since, ?), error = left(?, ?) WHERE store = ?""";
    private static final String LOST = """
            SELECT FROM directory.piece JOIN directory.piece_set USING (space, piece_set)
             WHERE is_damaged AND %s LIMIT 1""".formatted(PieceSet.IS_ONLY_IN_OBJECT_STORE);
    private static final String RECHECK = "UPDATE directory.store SET recheck = lower(?) WHERE store = ?";
    private static final String DELETE_EMPTY = """
            DELETE FROM directory.store WHERE store = ?
               AND NOT EXISTS (SELECT FROM directory.piece WHERE piece.store = store.store)
               AND (? OR NOT EXISTS (SELECT FROM directory.piece_deletion
                                      WHERE piece_deletion.store = store.store))""";

    private final Database database;

    public StoreStates(Database database) {
        this.database = database;
    }

    public List<Store> all() {
        return database.autocommit(StoreRows::all);
    }

    /** Returns the ids of the stores that meet a condition, each with its {@link Store#owner}. */
    public Map<UUID, String> owners(Predicate<Store> condition) {
        return all().stream().filter(condition).collect(Collectors.toMap(Store::id, Store::owner));
    }

    public Optional<Store> find(UUID id) {
        return database.autocommit(connection -> StoreRows.find(connection, id));
    }

    /** Returns the object store of the drive, also while it is being removed. */
    public Optional<Store> objectStore() {
        return database.autocommit(StoreRows::objectStore);
    }

    /** Whether the object store has lost or changed a piece of an object that has no chunks. */
    public boolean lacksLargePieces() {
        return database.inTransactionByIndex(connection -> Sql.exists(connection, LOST));
    }

    /** Returns the stores in this location that a space may use: its own and the shared ones, if usable. */
    public List<Store> usableBy(int space, Location location) {
        return database.autocommit(connection -> StoreRows.usableBy(connection, space, location));
    }

    /** Adds or updates the row of a server. */
    public void saveServer(UUID id, String url, String zone, boolean isDraining) {
        database.update(SAVE_SERVER, id, url, zone, isDraining);
    }

    public void markHealthy(UUID store, StoreUsage usage) {
        database.update(HEALTHY, usage.capacity().map(bytes -> Math.max(0, bytes)).orElse(null),
                Math.max(0, usage.used()), store);
    }

    public void markFailing(UUID store, String error, Instant now) {
        database.update(FAILING, now, error, MAX_ERROR_LENGTH, store);
    }

    public void setRecheck(UUID store, Store.Recheck state) {
        database.update(RECHECK, state.name(), store);
    }

    /** Deletes the row of a store without pieces. Its scheduled deletions must be done, unless it is lost. */
    public void deleteIfEmpty(UUID store, boolean isLost) {
        database.update(DELETE_EMPTY, store, isLost);
    }
}

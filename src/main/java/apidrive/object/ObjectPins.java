package apidrive.object;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.cluster.release.PinId;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.write.NewPin;
import apidrive.object.write.UncommittedObject;

/** The objects that clients stored without a path: rows of the directory's {@code object_pin}. Thread-safe. */
public final class ObjectPins implements PinnedObjects {
    private static final String UPLOADS = """
            SELECT directory.scale_sample('directory.object_pin', count(DISTINCT root))
              FROM directory.object_pin TABLESAMPLE SYSTEM (directory.sample_percent('directory.object_pin'))
             WHERE NOT encrypted""";
    private static final String INSERT = """
            INSERT INTO directory.object_pin (pin, root, size, uploader, owner, stored_at, ends_at)
            VALUES (directory.claim_pin(?), ?, ?, ?, ?, ?, ?)""";
    private static final String AFTER = """
            SELECT pin, root, stored_at FROM directory.object_pin WHERE pin > ? ORDER BY pin LIMIT ?""";
    private static final String ROOT = "SELECT root FROM directory.object_pin WHERE pin = ?";
    private static final String DELETE = """
            DELETE FROM directory.object_pin WHERE root = ? AND (? OR uploader = ANY (?)) AND stored_at <= ?
            RETURNING pin, owner, size""";
    private static final String STORED_AT = """
            SELECT max(stored_at) FROM directory.object_pin WHERE root = ? AND (? OR uploader = ANY (?))""";
    private static final String RETENTION = """
            SELECT count(*), CASE WHEN count(ends_at) = count(*) THEN max(ends_at) END
              FROM directory.object_pin WHERE root = ?""";
    private static final String UNSETTLED = """
            SELECT (SELECT count(*) FROM directory.pending_release)
                 + (SELECT count(*) FROM directory.released_pin WHERE NOT is_sent)""";
    private static final String DELETE_DUE = """
            DELETE FROM directory.object_pin
             WHERE pin = ANY (ARRAY(
                   SELECT pin FROM directory.object_pin WHERE ends_at <= (SELECT directory.guarded(?))
                   ORDER BY ends_at LIMIT ? FOR UPDATE SKIP LOCKED))
            RETURNING pin, owner, size""";

    /** A stored object. It is deleted at {@code endsAt}; if that is empty, only when a client deletes it. */
    public record Stored(UUID pin, StoredObject object, Optional<Instant> endsAt) {
    }

    /** Selects which uploads of an object to delete: all, or those with one of these {@link Uploader#proof}s. */
    record Selection(ChunkId root, boolean isAll, List<String> proofs) {
    }

    private final Database database;
    private final Supplier<NodeId> directory;
    private final InstantSource clock;

    /** {@code directory} returns the id of the directory, which owns the pins; {@code database} is its database. */
    public ObjectPins(Database database, Supplier<NodeId> directory, InstantSource clock) {
        this.database = database;
        this.directory = directory;
        this.clock = clock;
    }

    /** Returns a pin for the chunks of a new object. */
    public NewPin newPin(Owner owner) {
        return new NewPin(PinId.create(directory.get()), owner, database, clock);
    }

    /**
     * Records a new object, which stays for {@code lifetime}; if that is empty, until a client deletes it. Throws
     * QUOTA_EXCEEDED if it does not fit the limits of its owner.
     */
    public Stored commit(UncommittedObject written, Optional<Duration> lifetime, Uploader uploader,
            OwnerLimits limits) {
        NewPin pin = written.pin();
        return written.commit(() -> database.inTransaction(connection -> {
            Stored stored =
                    add(connection, written.object(), pin.id(), uploader, pin.owner(), lifetime, clock.instant());
            limits.check(connection, pin.owner(), 0);
            return stored;
        }));
    }

    /** Adds an object within the caller's transaction. */
    public static Stored add(Connection connection, StoredObject object, UUID pin, Uploader uploader, Owner owner,
            Optional<Duration> lifetime, Instant now) throws SQLException {
        Optional<Instant> endsAt = lifetime.map(now::plus);
        Sql.run(connection, INSERT, pin, object.id().uuid(), object.size(), uploader.proof(object.id()), owner.id(),
                now, endsAt.orElse(null));
        return new Stored(pin, object, endsAt);
    }

    /** Returns the time at which a client last stored the object; empty if none did. */
    Optional<Instant> storedAt(Selection selected) {
        return database.first(STORED_AT, row -> Instants.nullable(row, 1), selected.root().uuid(), selected.isAll(),
                selected.proofs().toArray(String[]::new)).orElseThrow();
    }

    /** Deletes the selected uploads that were stored at or before {@code until}; returns how many. */
    int delete(Selection selected, Instant until) {
        return delete(DELETE, selected.root().uuid(), selected.isAll(),
                selected.proofs().toArray(String[]::new), until);
    }

    /** An object's number of uploads and their latest expiry, which is empty if one is permanent or none exists. */
    public record Retention(long uploads, Optional<Instant> endsAt) {
    }

    /** Returns how long the uploads keep the object. Files, and other directories, may keep it longer. */
    public Retention retention(ChunkId root) {
        return database.first(RETENTION, row -> new Retention(row.getLong(1), Instants.nullable(row, 2)), root.uuid())
                .orElseThrow();
    }

    /** Counts the distinct objects that clients stored, without private uploads for files; estimates many. */
    public long countUploads() {
        return database.first(UPLOADS, row -> row.getLong(1)).orElseThrow();
    }

    /** Counts the releases of pins that the directory has not sent yet. */
    public long unsettled() {
        return database.first(UNSETTLED, row -> row.getLong(1)).orElseThrow();
    }

    /** Deletes at most {@code limit} objects whose lifetime has ended; returns how many. */
    int deleteExpired(Instant now, int limit) {
        return delete(DELETE_DUE, now, limit);
    }

    @Override
    public List<PinnedObject> after(UUID pin, int limit) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, AFTER, row ->
                new PinnedObject(row.getObject(1, UUID.class), new ChunkId(row.getObject(2, UUID.class)),
                        Instants.instant(row, 3)), pin, limit));
    }

    @Override
    public String name(UUID pin) {
        return database.first(ROOT, row -> "object " + row.getString(1), pin).orElse("");
    }

    private int delete(String sql, Object... values) {
        return database.inTransactionByIndex(connection -> {
            List<Deleted> pins = Sql.rows(connection, sql, Deleted::of, values);
            PendingReleases.add(connection, pins, clock.instant());
            return pins.size();
        });
    }
}

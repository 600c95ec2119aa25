package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.TOO_FEW_STORES;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Roles;

/** The storage policies of spaces, and the contents that do not follow them yet. Thread-safe. */
public final class StoragePolicies {
    private static final String SELECT = """
            SELECT location, data_pieces, parity_pieces, min_bytes, min_age_seconds
              FROM directory.storage_policy WHERE space = ?""";
    private static final String SPACES = """
            SELECT space FROM directory.storage_policy
             UNION
            SELECT space FROM directory.piece_set WHERE is_moved_in AND state = 'active'
             UNION
            SELECT space FROM (SELECT DISTINCT space FROM directory.entry WHERE has_object_lock) AS locking
             WHERE EXISTS (SELECT FROM directory.details('space ' || space)
                            WHERE category ~ '^(moved|fixed) ' AND category <> 'moved object_store 1 0')""";
    private static final String FOLLOWS_DEFAULT = """
            SELECT FROM directory.space
             WHERE name = ? AND NOT EXISTS (SELECT FROM directory.storage_policy WHERE space = space.space)""";
    private static final String UNSET = "DELETE FROM directory.storage_policy WHERE space = ?";
    private static final String SET = """
            INSERT INTO directory.storage_policy
                   (space, location, data_pieces, parity_pieces, min_bytes, min_age_seconds)
            VALUES (?, ?, ?, ?, ?, ?)
                ON CONFLICT (space) DO UPDATE
               SET location = excluded.location, data_pieces = excluded.data_pieces,
                   parity_pieces = excluded.parity_pieces, min_bytes = excluded.min_bytes,
                   min_age_seconds = excluded.min_age_seconds
             WHERE storage_policy <> excluded""";
    /** A content that was uploaded in parts is only a short list, so its size counts as 1. */
    private static final String PAGE = """
            WITH page AS (
                (SELECT space, content, content AS pin, root,
                        CASE WHEN multipart_tag IS NULL THEN size ELSE 1 END AS size, stored_at
                   FROM directory.content WHERE space = ? AND content > ? AND inline IS NULL ORDER BY content LIMIT ?)
                 UNION ALL
                (SELECT space, content, pin, root, size, stored_at FROM directory.part
                  WHERE space = ? AND pin > ? AND content IS NOT NULL ORDER BY pin LIMIT ?)
                 ORDER BY pin LIMIT ?)
            SELECT page.content, page.pin, page.root, page.size, stored_at, is_fixed, is_moved_in,
                   location, data_pieces, parity_pieces, %s AS is_locked
              FROM page LEFT JOIN directory.piece_set
                ON piece_set.space = page.space AND piece_set.pin = page.pin AND state = 'active'
             ORDER BY page.pin""".formatted(PieceSet.isLocked("page"));

    /** An object, and the layout that it should move to; empty if it should stay as it is. */
    public record Candidate(Movable object, Optional<Layout> target) {
    }

    private final Database database;

    public StoragePolicies(Database database) {
        this.database = database;
    }

    /** Returns the policy of a space. Throws NOT_FOUND unless the caller manages the space. */
    public StoragePolicy get(String space, Caller caller) {
        return of(database.autocommit(connection -> Roles.managedSpace(connection, space, caller)));
    }

    /**
     * Sets the policy of a space; a job then moves its contents. A space that chooses the object store follows the
     * default of the drive from then on. Throws NOT_FOUND unless the caller manages the space, and TOO_FEW_STORES.
     */
    public void set(String space, StoragePolicy policy, Caller caller) {
        caller.requireSignIn();
        Layout layout = policy.layout();
        database.run(connection -> {
            int number = Roles.managedSpace(connection, space, caller);
            requireStores(connection, number, layout);
            int changed = layout.isInObjectStore() ? Sql.run(connection, UNSET, number)
                    : Sql.run(connection, SET, number, layout.location().text(), layout.data(), layout.parity(),
                            policy.minBytes(), policy.minAge().toSeconds());
            if (changed > 0) {
                boolean isAsSafeAsDefault = layout.isInObjectStore() || layout.location() == Location.SERVERS
                        && layout.parity() >= StoragePolicy.DEFAULT.layout().parity();
                Origins.replace(connection, Origins.Target.ofSpace(OriginKind.STORAGE_POLICY, number),
                        !isAsSafeAsDefault, caller.actor());
                Stores.audit(connection, caller, "set-storage-policy",
                        space + " " + layout.location().text() + " " + layout.data() + "+" + layout.parity());
            }
        });
    }

    /** Counts the stores in this location that a space may use. Throws NOT_FOUND unless the caller manages it. */
    public int countStores(String space, Location location, Caller caller) {
        return database.autocommit(connection ->
                StoreRows.usableBy(connection, Roles.managedSpace(connection, space, caller), location).size());
    }

    /** Throws TOO_FEW_STORES if the space cannot use this layout, and NOT_FOUND unless the caller manages it. */
    public void requireStores(String space, Layout layout, Caller caller) {
        database.autocommit(connection -> {
            requireStores(connection, Roles.managedSpace(connection, space, caller), layout);
            return null;
        });
    }

    /** Returns the numbers of the spaces that have set a policy, or may have pieces that cannot stay. */
    public List<Integer> spaces() {
        return database.rows(SPACES, row -> row.getInt(1));
    }

    /** Returns the policy of the space with this number: its own, or else the default of the drive. */
    public StoragePolicy of(int space) {
        return database.first(SELECT, StoragePolicies::read, space)
                .or(() -> database.first(StoreRows.OBJECT_STORE_IN_USE, _ -> StoragePolicy.OBJECT_STORE))
                .orElse(StoragePolicy.DEFAULT);
    }

    /** Returns the object store if the policy of the private space with this name uses it. */
    public Optional<Store> objectStoreOf(String space) {
        return database.autocommit(connection -> {
            Optional<Store> store = StoreRows.objectStore(connection).filter(Store::isUsable);
            return store.isPresent() && Sql.exists(connection, FOLLOWS_DEFAULT, space) ? store : Optional.empty();
        });
    }

    /**
     * Returns at most {@code limit} objects of the space with a pin above {@code after}, in the order of pins. While
     * its stores have {@linkplain PieceDeletions#areTooMany too many keys to delete}, only locked ones move.
     */
    public List<Candidate> candidates(int space, StoragePolicy policy, UUID after, int limit, Instant now) {
        List<Candidate> page = page(space, after, limit, row -> candidate(row, space, Optional.of(policy), now));
        boolean hasMoves = page.stream().anyMatch(candidate -> candidate.target().isPresent());
        return hasMoves && new PieceDeletions(database).areTooMany(space)
                ? page(space, after, limit, row -> candidate(row, space, Optional.empty(), now)) : page;
    }

    private List<Candidate> page(int space, UUID after, int limit, Sql.Reader<Candidate> reader) {
        return database.inTransactionByIndex(connection ->
                Sql.rows(connection, PAGE, reader, space, after, limit, space, after, limit, limit));
    }

    private static void requireStores(Connection connection, int space, Layout layout) throws SQLException {
        int stores = StoreRows.usableBy(connection, space, layout.location()).size();
        if (stores < layout.requiredPieces(stores)) {
            throw TOO_FEW_STORES.because("too few " + layout.location().description() + ": this needs "
                    + layout.requiredPieces(stores) + ", and the space can use " + stores);
        }
    }

    private static Candidate candidate(ResultSet row, int space, Optional<StoragePolicy> policy, Instant now)
            throws SQLException {
        Movable object = new Movable(space, row.getObject("content", UUID.class), row.getObject("pin", UUID.class),
                Digest.ofBytes(row.getBytes("root")));
        Optional<Layout> current = row.getString("location") == null ? Optional.empty()
                : Optional.of(PieceSet.layout(row));
        long size = row.getLong("size");
        if (row.getBoolean("is_locked")) {
            Optional<Layout> objectStore = policy.map(found -> found.layoutFor(size)).filter(Layout::isInObjectStore);
            return new Candidate(object, objectStore.isEmpty() ? StoragePolicy.targetIfLocked(current)
                    : objectStore.filter(_ -> !objectStore.equals(current)));
        }
        if (row.getBoolean("is_fixed") || policy.isEmpty()) {
            return new Candidate(object, Optional.empty());
        }
        if (row.getBoolean("is_moved_in") && current.orElseThrow().location() != Location.SERVERS) {
            // The layout may be right, but the stores may belong to the other space.
            return new Candidate(object, Optional.of(policy.get().layoutFor(size)));
        }
        return new Candidate(object, policy.get().target(size,
                Duration.between(Instants.instant(row, "stored_at"), now), current));
    }

    private static StoragePolicy read(ResultSet row) throws SQLException {
        return new StoragePolicy(PieceSet.layout(row), row.getLong("min_bytes"),
                Duration.ofSeconds(row.getLong("min_age_seconds")));
    }
}

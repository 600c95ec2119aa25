package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Roles;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.policy.DrivePolicy;

/**
 * Adds, lists and removes the stores of users. A space is named by an {@code Optional}; empty means the shared stores,
 * which all spaces may use and only administrators manage. Methods throw NOT_FOUND unless the caller owns the space,
 * manages its group, or is an administrator. Changes also {@linkplain Caller#requireSignIn need a sign-in}.
 * Thread-safe.
 */
public final class Stores implements StoreSecrets {
    private static final int MAX_PER_SPACE = 64;  // each store is checked regularly
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@+'’(),&-]{0,63}");
    private static final String LOCK_ACCOUNT = "SELECT FROM directory.account WHERE name = ? FOR NO KEY UPDATE";
    private static final String PASSWORD = """
            SELECT FROM directory.account JOIN directory.credential USING (account)
             WHERE account.name = ? AND kind = 'password'""";
    private static final String INSERT = """
            INSERT INTO directory.store (store, space, name, kind, zone, settings, secrets)
            VALUES (?, ?, ?, ?, ?, ?::jsonb, ?) ON CONFLICT DO NOTHING""";
    private static final String DRAIN = """
            UPDATE directory.store SET is_draining = true
             WHERE store = ? AND space IS NOT DISTINCT FROM ?::integer AND kind <> 'server' RETURNING name""";
    private static final String SIGN_IN_STORES = """
            SELECT store FROM directory.store WHERE space = ? AND allows_sign_in AND NOT is_draining""";
    private static final String DRAIN_ALL = """
            UPDATE directory.store SET is_draining = true, space = NULL, name = 'store of a deleted space'
             WHERE space = (SELECT space FROM directory.space WHERE name = ?)""";
    private static final String SECRETS =
            "SELECT secrets FROM directory.store WHERE store = ? AND secrets IS NOT NULL";
    private static final String SET_SECRETS = "UPDATE directory.store SET secrets = ? WHERE store = ?";
    private static final String REPLACE_SECRETS = """
            UPDATE directory.store SET secrets = ?, failing_since = NULL, error = NULL
             WHERE store = ? AND space IS NOT DISTINCT FROM ?::integer RETURNING name""";
    private static final String CHANGE_OBJECT_STORE = """
            UPDATE directory.store SET settings = ?::jsonb, is_draining = false, recheck = 'due'
             WHERE store = ? AND kind = 'object_store'""";
    /** Keys are random, so this is a random sample. It has both ends, because programs copy a bucket in order. */
    private static final String SAMPLE = """
            (SELECT key FROM directory.piece WHERE store = ? AND NOT is_damaged ORDER BY key LIMIT 5)
             UNION
            (SELECT key FROM directory.piece WHERE store = ? AND NOT is_damaged ORDER BY key DESC LIMIT 5)""";

    /** A store to add. {@code zone} may be empty. */
    public record Draft(StoreAddress address, String name, String zone, Map<String, String> secrets) {
        /** Throws MALFORMED for an invalid name or zone. */
        public Draft {
            if (!NAME.matcher(name).matches() || !zone.isEmpty() && !NAME.matcher(zone).matches()) {
                throw MALFORMED.because("a name or zone has 1 to 64 letters, digits, spaces and . _ @ + - ' ( ) , &, "
                        + "and begins with a letter or digit").withReason("store-name");
            }
        }

        @Override
        public String toString() {
            return name;  // never the secrets
        }
    }

    private final Database database;
    private final MasterKey masterKey;
    private final Supplier<DrivePolicy> policy;

    public Stores(Database database, MasterKey masterKey, Supplier<DrivePolicy> policy) {
        this.policy = policy;
        this.database = database;
        this.masterKey = masterKey;
    }

    /** Whether the caller may add stores once it has signed in: only administrators, unless they allow it to all. */
    public boolean mayAdd(Caller caller) {
        return caller.isAdministrator() || policy.get().mayPeopleAddStores();
    }

    /** Throws NOT_FOUND or FORBIDDEN unless the caller may add a store to the space. */
    public void requireMayAdd(Optional<String> space, Caller caller) {
        database.autocommit(connection -> ownerOfNew(connection, space, caller));
    }

    /** Adds a store, without contacting it. Throws NAME_TAKEN, and FORBIDDEN also if the space has too many. */
    public void add(Optional<String> space, Draft draft, Caller caller) {
        database.run(connection -> add(connection, space, draft, caller));
    }

    /**
     * Adds the object store of the drive, or gives the one with this id a new address and new keys. If it was being
     * removed, it is used again. Throws like {@link #add}.
     */
    public void saveObjectStore(Draft draft, Caller caller) {
        StoreAddress address = draft.address();
        database.run(connection -> {
            ownerOfNew(connection, Optional.empty(), caller);
            if (Sql.run(connection, CHANGE_OBJECT_STORE, Format.toJson(Document.of(address.settings())),
                    address.id()) == 0) {
                add(connection, Optional.empty(), draft, caller);
            } else {
                replaceSecrets(connection, Optional.empty(), address.id(), draft.secrets(), caller);
            }
        });
    }

    /** Returns the stores that belong to the space, in the order of their names. Servers belong to no space. */
    public List<Store> list(Optional<String> space, Caller caller) {
        return database.autocommit(connection -> StoreRows.ownedBy(connection, owner(connection, space, caller)));
    }

    /** Returns the shared stores with the pieces of all spaces, in the order of their names. */
    public List<StorageReport.Share> shared(Caller caller) {
        List<Store> shared = list(Optional.empty(), caller);
        StoredBytes stored = database.autocommit(connection -> StoredBytes.of(connection, StoredBytes.DRIVE));
        return shared.stream().map(store -> StorageReport.Share.of(store, stored)).toList();
    }

    /** Returns a store of any space; empty if it is unknown. */
    public Optional<Store> find(UUID id) {
        return database.autocommit(connection -> StoreRows.find(connection, id));
    }

    /**
     * Begins to remove a store: jobs move its pieces to other stores, and then delete its row. Throws FORBIDDEN if the
     * store is its owner's only way to sign in.
     */
    public void remove(Optional<String> space, UUID id, Caller caller) {
        database.run(connection -> {
            Optional<Integer> owner = owner(connection, space, caller.requireSignIn());
            if (owner.isPresent() && isOnlySignIn(connection, space.get(), owner.get(), id)) {
                throw FORBIDDEN.because("this store is the only way to sign in to the account; ask an administrator "
                        + "for a password link first");
            }
            String name = Sql.first(connection, DRAIN, row -> row.getString(1), id, owner.orElse(null))
                    .orElseThrow(() -> NOT_FOUND.because("there is no such store"));
            audit(connection, caller, "remove-store", space.orElse("all spaces") + " " + name);
        });
    }

    /** Throws NOT_FOUND or FORBIDDEN unless the caller may manage the stores of the space. */
    public void requireManager(Optional<String> space, Caller caller) {
        database.autocommit(connection -> owner(connection, space, caller));
    }

    /** Saves credentials that have been checked. The store counts as healthy until its next health check. */
    public void replaceSecrets(Optional<String> space, UUID id, Map<String, String> secrets, Caller caller) {
        database.run(connection -> replaceSecrets(connection, space, id, secrets, caller));
    }

    /** Returns the keys of a few pieces that a store should have. */
    public List<UUID> samplePieces(UUID store) {
        return database.rows(SAMPLE, Sql::uuid, store, store);
    }

    @Override
    public Map<String, String> read(UUID store) {
        return database.autocommit(connection -> secrets(connection, SECRETS, store));
    }

    @Override
    public Map<String, String> update(UUID store, UnaryOperator<Map<String, String>> change) {
        return database.inTransaction(connection -> {
            Map<String, String> changed = change.apply(secrets(connection, SECRETS + " FOR NO KEY UPDATE", store));
            Sql.run(connection, SET_SECRETS, encrypt(changed), store);
            return changed;
        });
    }

    /** Begins to remove the stores of a space, in the transaction that deletes the space. */
    public static void removeAll(Connection connection, String space) throws SQLException {
        Sql.run(connection, DRAIN_ALL, space);
    }

    public void add(Connection connection, Optional<String> space, Draft draft, Caller caller) throws SQLException {
        Optional<Integer> owner = ownerOfNew(connection, space, caller);
        caller.actor().lockAccount(connection);  // so that its concurrent requests count each other
        if (StoreRows.ownedBy(connection, owner).size() >= MAX_PER_SPACE) {
            throw FORBIDDEN.because("a space can have at most " + MAX_PER_SPACE + " stores");
        }
        StoreAddress address = draft.address();
        if (Sql.run(connection, INSERT, address.id(), owner.orElse(null), draft.name(), address.kind().text(),
                draft.zone(), Format.toJson(Document.of(address.settings())), encrypt(draft.secrets())) == 0) {
            throw NAME_TAKEN.because("there is already a store with the name '" + draft.name() + "'");
        }
        Origins.record(connection, new Origins.Target(OriginKind.STORE, address.id(), owner), caller.actor());
        audit(connection, caller, "add-store", space.orElse("all spaces") + " " + draft.name());
    }

    public void replaceSecrets(Connection connection, Optional<String> space, UUID id, Map<String, String> secrets,
            Caller caller) throws SQLException {
        Optional<Integer> owner = owner(connection, space, caller.requireSignIn());
        String name = Sql.first(connection, REPLACE_SECRETS, row -> row.getString(1), encrypt(secrets), id,
                owner.orElse(null)).orElseThrow(() -> NOT_FOUND.because("there is no such store"));
        Origins.record(connection, new Origins.Target(OriginKind.STORE, id, owner), caller.actor());
        audit(connection, caller, "change-store-credentials", space.orElse("all spaces") + " " + name);
    }

    static void audit(Connection connection, Caller caller, String action, String subject) throws SQLException {
        Audit.recordSuccess(connection, caller.actor(), action, subject);
    }

    public static Optional<Integer> owner(Connection connection, Optional<String> space, Caller caller)
            throws SQLException {
        if (space.isEmpty() && !caller.isAdministrator()) {
            throw FORBIDDEN.because("only administrators manage shared stores");
        }
        return space.isEmpty() ? Optional.empty() : Optional.of(Roles.managedSpace(connection, space.get(), caller));
    }

    private Optional<Integer> ownerOfNew(Connection connection, Optional<String> space, Caller caller)
            throws SQLException {
        Optional<Integer> owner = owner(connection, space, caller.requireSignIn());
        if (!mayAdd(caller)) {
            throw FORBIDDEN.because("only administrators add storage to this drive; ask one to add it for you, or to "
                    + "allow it on the admin page").withReason("administrators-only");
        }
        RecentSignIn.require(connection, caller.actor());
        return owner;
    }

    /** Counts under the lock of the account, so that concurrent calls cannot remove its last two such stores. */
    private static boolean isOnlySignIn(Connection connection, String name, int space, UUID id) throws SQLException {
        if (!signInStores(connection, space).contains(id)) {
            return false;
        }
        Sql.run(connection, LOCK_ACCOUNT, name);
        return !Sql.exists(connection, PASSWORD, name) && signInStores(connection, space).size() == 1;
    }

    private static List<UUID> signInStores(Connection connection, int space) throws SQLException {
        return Sql.rows(connection, SIGN_IN_STORES, Sql::uuid, space);
    }

    private Map<String, String> secrets(Connection connection, String query, UUID store) throws SQLException {
        return Sql.first(connection, query, row -> row.getString(1), store).flatMap(masterKey::decrypt)
                .map(StoreRows::map).orElseThrow(() -> STORE_UNAVAILABLE.because(
                        "the credentials of the store cannot be decrypted; was the master key replaced?"));
    }

    private String encrypt(Map<String, String> secrets) {
        return masterKey.encrypt(Format.toJson(Document.of(secrets)));
    }
}

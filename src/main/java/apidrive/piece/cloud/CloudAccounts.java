package apidrive.piece.cloud;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreRows;
import apidrive.directory.features.store.Stores;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.ExternalSignIn;
import apidrive.directory.people.signin.LoginThrottle;

/**
 * The stores that are accounts with cloud providers, and signing in by them. A store allows a sign-in only if the
 * owner of its space has connected it, so a group's store or an administrator's help never opens another account.
 * Spaces are named as in {@link Stores}. Each method is one transaction. Thread-safe.
 */
public final class CloudAccounts {
    private static final int MAX_NAME_LENGTH = 60;  // leaves room for a number
    private static final String SIGNS_IN = """
            SELECT store, space.name FROM directory.store JOIN directory.space USING (space)
             WHERE kind = ? AND settings ->> 'Uid' = ? AND allows_sign_in AND NOT is_draining""";
    private static final String FIRST_KIND = """
            SELECT store.kind
              FROM directory.account JOIN directory.space USING (name) JOIN directory.store USING (space)
             WHERE email = lower(?) AND allows_sign_in AND NOT is_draining
             ORDER BY store.created_at LIMIT 1""";
    private static final String ALLOW_SIGN_IN = """
            UPDATE directory.store SET allows_sign_in = true WHERE store = ? AND NOT is_draining""";

    private record SignIn(UUID store, String account) {
    }

    private final Database database;
    private final Stores stores;
    private final LoginThrottle throttle;

    public CloudAccounts(Database database, Stores stores, InstantSource clock) {
        this.database = database;
        this.stores = stores;
        this.throttle = new LoginThrottle(database, clock);
    }

    /** Whether {@link #connect} would add a store, and not repair one. Throws FORBIDDEN if the caller may not add. */
    public boolean wouldAdd(Optional<String> space, Grant grant, Caller caller) {
        boolean isNew = existing(stores.list(space, caller), grant).isEmpty();
        if (isNew) {
            stores.requireMayAdd(space, caller);
        }
        return isNew;
    }

    /** Adds a store, or gives the new tokens to the one in the same account. The caller's session must still exist. */
    public void connect(Optional<String> space, Grant grant, Caller caller, UUID session) {
        database.run(connection -> {
            Optional<Integer> owner = Stores.owner(connection, space, caller);
            boolean isOwn = space.isPresent()
                    && caller.account().equals(Optional.of(Accounts.lock(connection, space.get()).id()));
            Credentials.lockSession(connection, session);
            List<Store> all = StoreRows.ownedBy(connection, owner);
            Optional<UUID> existing = existing(all, grant);
            if (existing.isPresent()) {
                stores.replaceSecrets(connection, space, existing.get(), grant.secrets(), caller);
            } else {
                stores.add(connection, space, draft(grant, all), caller);
            }
            if (isOwn && findSignIn(connection, grant).isEmpty()) {
                Sql.run(connection, ALLOW_SIGN_IN, existing.orElse(grant.address().id()));
            }
        });
    }

    /**
     * Opens a session of the account that has connected this provider account, and saves the new tokens. Returns empty
     * if there is none. Throws FORBIDDEN if the account is disabled.
     */
    public Optional<Sessions.Opened> signIn(Grant grant, Sessions.Device device) {
        return database.inTransaction(connection -> {
            Optional<SignIn> found = findSignIn(connection, grant);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            Account account = Accounts.lock(connection, found.get().account());
            if (!findSignIn(connection, grant).equals(found)) {  // it was disconnected meanwhile
                return Optional.empty();
            }
            Sessions.Opened session = ExternalSignIn.open(connection, account, grant.provider().title(), device);
            stores.replaceSecrets(connection, Optional.of(account.name()), found.get().store(), grant.secrets(),
                    caller(account, device));
            return Optional.of(session);
        });
    }

    /** Returns the kind of the oldest store that signs in the account with this e-mail address. */
    public Optional<String> firstSignInKind(String email) {
        return database.first(FIRST_KIND, row -> row.getString(1), email.strip());
    }

    /** Creates an account with this store, and opens a session. Throws MALFORMED, NAME_TAKEN and LOCKED_OUT. */
    public Sessions.Opened register(Grant grant, Sessions.Device device) {
        throttle.count("registrations", device.client());
        return database.inTransaction(connection -> {
            Profile profile = grant.profile();
            Account account = ExternalSignIn.register(connection, profile.name(), profile.email(), device.client());
            Sessions.Opened session = ExternalSignIn.open(connection, account, grant.provider().title(), device);
            stores.add(connection, Optional.of(account.name()), draft(grant, List.of()),
                    caller(account, device).withSession(session.secret().id()));
            Sql.run(connection, ALLOW_SIGN_IN, grant.address().id());
            return session;
        });
    }

    private static Optional<SignIn> findSignIn(Connection connection, Grant grant) throws SQLException {
        return Sql.first(connection, SIGNS_IN, row -> new SignIn(row.getObject(1, UUID.class), row.getString(2)),
                grant.provider().kind().text(), grant.profile().uid());
    }

    /** A store that is being removed counts only while it fails, because it needs tokens to be drained. */
    private static Optional<UUID> existing(List<Store> all, Grant grant) {
        return all.stream().filter(store -> store.address().kind() == grant.provider().kind()
                        && grant.profile().uid().equals(store.address().settings().get(Grant.UID))
                        && (!store.isDraining() || store.failure().isPresent()))
                .min(Comparator.comparing((Store store) -> store.failure().isEmpty()).thenComparing(Store::isDraining))
                .map(Store::id);
    }

    /** Names a store after its provider and e-mail address, with a number if {@code others} have that name. */
    private static Stores.Draft draft(Grant grant, List<Store> others) {
        String title = grant.provider().title();
        String wanted = grant.profile().email().map(email -> title + " " + email)
                .filter(text -> text.matches("[\\w .@+-]{1," + MAX_NAME_LENGTH + "}")).orElse(title);
        Set<String> taken = others.stream().map(Store::name).collect(Collectors.toSet());
        String name = wanted;
        for (int number = 2; taken.contains(name); number++) {
            name = wanted + " " + number;
        }
        return new Stores.Draft(grant.address(), name, title, grant.secrets());
    }

    private static Caller caller(Account account, Sessions.Device device) {
        return new Caller(account.name(), device.client(), false, Optional.of(account.id()), Optional.empty(),
                List.of());
    }
}

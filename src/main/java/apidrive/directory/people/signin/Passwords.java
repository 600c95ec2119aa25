package apidrive.directory.people.signin;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;
import static apidrive.directory.people.signin.PasswordCheck.MAX_LENGTH;
import static apidrive.directory.people.signin.PasswordCheck.hash;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.common.gate.Admission;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.secret.CommonPasswords;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.LdapAccounts;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.factor.SecondFactors;

/**
 * Signs people in, and sets their passwords. Each check of a password passes the {@link PasswordThrottle}. Methods
 * throw MALFORMED if a new password does not have 10 to 256 characters, or is a common one. Thread-safe.
 */
public final class Passwords {
    private static final int MIN_LENGTH = 10;
    private static final int MAX_KNOWN_WORDS = 40;  // the names of a new account may not be valid

    private static final String INSERT = """
            INSERT INTO directory.credential (id, account, kind, name, hash, administers)
            VALUES (gen_random_uuid(), ?, 'password', 'password', ?, true) RETURNING id""";
    private static final String DELETE =
            "DELETE FROM directory.credential WHERE account = ? AND kind IN ('password', 'link')";
    private static final String DETACH_SESSION = "UPDATE directory.session SET credential = NULL WHERE id = ?::uuid";
    private static final String ATTACH_SESSION = "UPDATE directory.session SET credential = ? WHERE id = ?::uuid";

    private final Database database;
    private final LoginThrottle throttle;
    private final PasswordCheck check;
    private final SecondFactors factors;
    private final PasswordLinks links;
    private final InstantSource clock;

    /** {@code source} verifies the passwords that are not stored here. */
    public Passwords(Database database, InstantSource clock, PasswordSource source, SecondFactors factors,
            PasswordThrottle guesses) {
        this.database = database;
        this.throttle = new LoginThrottle(database, clock);
        this.check = new PasswordCheck(database, guesses, source);
        this.factors = factors;
        this.links = new PasswordLinks(database, clock);
        this.clock = clock;
    }

    /**
     * Opens a session with the name or e-mail address of an account. Throws UNAUTHENTICATED, in the same way whether
     * the name or the password is wrong. Then throws SECOND_FACTOR if the account has one, and {@code code} is missing
     * or wrong.
     *
     * @param hasSignedIn whether the client has proved that it has signed in to an account before
     */
    public Sessions.Opened signIn(String typedName, String password, Optional<String> code, Sessions.Device device,
            Predicate<Account> hasSignedIn, Admission request) {
        return check.verify(typedName, password, device.client(), hasSignedIn, request)
                .flatMap(verified -> open(verified, code, device))
                .orElseThrow(() -> UNAUTHENTICATED.because("the name or the password is wrong"));
    }

    private Optional<Sessions.Opened> open(PasswordCheck.Verified verified, Optional<String> code,
            Sessions.Device device) {
        Account account = verified.account();
        if (account.hasSecondFactor()) {
            factors.verify(account, code, device.client());
        }
        return database.inTransaction(connection -> {
            if (verified.credential().isEmpty()) {
                LdapAccounts.requireLinked(connection, account);
            }
            Audit.recordSuccess(connection, Audit.Actor.of(account, device.client()), "sign-in",
                    account.hasSecondFactor() ? "by password and second factor" : "by password");
            Optional<Sessions.Opened> session = verified.credential().isEmpty()
                    ? Sessions.openByProvider(connection, account, "ldap", device)
                    : Sessions.open(connection, account.name(), account.id(), verified.credential().get(), device);
            if (!account.hasSecondFactor()) {
                SecondFactors.requireNone(connection, account.id());  // it may have been set up meanwhile
            }
            return session;
        });
    }

    /** Creates an account, and opens a session. Throws NAME_TAKEN, and like {@link LoginThrottle#count}. */
    public Sessions.Opened register(Accounts.Draft draft, String password, Sessions.Device device) {
        requireStrong(password, draft.name(), draft.displayName().orElse(""));
        throttle.count("registrations", device.client());
        String hash = hash(password);
        return database.inTransaction(connection ->
                open(connection, Accounts.register(connection, draft, device.client()), hash, device));
    }

    /** Creates an account with a password that an administrator chose. Throws NAME_TAKEN. */
    public void createAccount(Accounts.Draft draft, String password, Audit.Actor actor) {
        requireStrong(password, draft.name(), draft.displayName().orElse(""));
        String hash = hash(password);
        database.inTransaction(connection -> insert(connection, Accounts.create(connection, draft, actor), hash));
    }

    /** Throws FORBIDDEN unless this is the password of the client's account. */
    public void confirm(Identity identity, String password, String client) {
        if (!check.isOwn(identity, password, client)) {
            throw FORBIDDEN.because("the current password is wrong").withReason("wrong-password");
        }
    }

    /** Throws FORBIDDEN unless the password is right or, without one, the client has signed in within five minutes. */
    public void confirmUnlessRecent(Identity identity, Optional<String> password, String client) {
        password.ifPresentOrElse(text -> confirm(identity, text, client), () -> requireRecent(identity, _ -> true));
    }

    /**
     * Changes the password, and ends the account's password links and sessions, also that of the caller. Throws
     * FORBIDDEN if the old password is wrong.
     */
    public void change(Identity identity, String oldPassword, String password, String client) {
        requireStrong(password, identity.name());
        confirm(identity, oldPassword, client);
        replace(identity, password, Optional.empty(), client);
    }

    /**
     * Changes the password for clients of Cloudstrype, which expect their session to stay. Throws FORBIDDEN if the old
     * password is wrong. It may be missing only in the first five minutes of a {@link Sessions.Kind#KEY} session.
     */
    public void changeInSession(Identity identity, Optional<String> oldPassword, String password, String client) {
        requireStrong(password, identity.name());
        oldPassword.ifPresentOrElse(old -> confirm(identity, old, client),
                () -> requireRecent(identity, kind -> kind == Sessions.Kind.KEY));
        replace(identity, password, identity.session(), client);
    }

    private void requireRecent(Identity identity, Predicate<Sessions.Kind> isAllowed) {
        boolean isRecent = new Sessions(database).findAny(identity.requireSession())
                .filter(session -> isAllowed.test(session.device().kind()))
                .filter(session -> session.createdAt().plus(Sessions.RECENT_SIGN_IN).isAfter(clock.instant()))
                .isPresent();
        if (!isRecent) {
            throw FORBIDDEN.because("send the current password, or sign in again first");
        }
    }

    private void replace(Identity identity, String password, Optional<UUID> keptSession, String client) {
        String hash = hash(password);
        database.run(connection -> {
            Account account = Accounts.lock(connection, identity.name());
            Credentials.lockSession(connection, identity.requireSession());
            delete(connection, account.id(), keptSession);
            Sql.run(connection, ATTACH_SESSION, insert(connection, account, hash), keptSession.orElse(null));
            Audit.recordSuccess(connection, Audit.Actor.of(account, client), "change-password", account.name());
        });
    }

    /** Deletes the password of an account whose row is locked, with its password links and sessions. */
    static void delete(Connection connection, UUID account, Optional<UUID> keptSession) throws SQLException {
        Sessions.signOutAll(connection, account, keptSession);
        Sessions.signOutCreatedBy(connection, account);
        Sql.run(connection, DETACH_SESSION, keptSession.orElse(null));
        Sql.run(connection, DELETE, account);
    }

    /**
     * Replaces a password by an imported hash, or removes it; the transaction must hold the account's row. Its
     * sessions and password links end. Returns the id of the new credential.
     */
    public static Optional<UUID> importHash(Connection connection, Account account, Optional<String> hash,
            Audit.Actor actor) throws SQLException {
        delete(connection, account.id(), Optional.empty());
        Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
        Audit.recordSuccess(connection, actor, hash.isPresent() ? "import-password" : "remove-password",
                account.name());
        return hash.isPresent() ? Optional.of(insert(connection, account, hash.get())) : Optional.empty();
    }

    /** The invitations and reset links, which {@link #useLink} accepts. */
    public PasswordLinks links() {
        return links;
    }

    /**
     * Sets the password through a link, and opens a session. The account's other sessions and password links end;
     * nothing else does. Throws UNAUTHENTICATED if the link has ended, and SECOND_FACTOR if the account has one, and
     * {@code code} is missing or wrong.
     */
    public Sessions.Opened useLink(String token, String password, Optional<String> code, Sessions.Device device) {
        Credential link = links.find(token);
        Account owner = new Accounts(database).findByName(link.identity().name()).orElseThrow(PasswordLinks::ended);
        requireStrong(password, owner.name(), owner.displayName());
        if (owner.hasSecondFactor()) {
            factors.verify(owner, code, device.client());
        }
        String hash = hash(password);
        return database.inTransaction(connection -> {
            Account account = Accounts.lock(connection, owner.name());
            if (account.isDisabled() || !Credentials.consume(connection, link)) {
                throw PasswordLinks.ended();
            }
            if (!owner.hasSecondFactor()) {
                SecondFactors.requireNone(connection, account.id());  // it may have been set up meanwhile
            }
            delete(connection, account.id(), Optional.empty());
            Audit.recordSuccess(connection, Audit.Actor.of(account, device.client()), "set-password", account.name());
            return open(connection, account, hash, device);
        });
    }

    private static Sessions.Opened open(Connection connection, Account account, String hash, Sessions.Device device)
            throws SQLException {
        return Sessions.open(connection, account.name(), account.id(), insert(connection, account, hash), device)
                .orElseThrow();
    }

    private static UUID insert(Connection connection, Account account, String hash) throws SQLException {
        LdapAccounts.refuse(connection, account);
        return Sql.first(connection, INSERT, Sql::uuid, account.id(), hash).orElseThrow();
    }

    private static void requireStrong(String password, String... names) {
        if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
            throw MALFORMED.because("a password has " + MIN_LENGTH + " to " + MAX_LENGTH + " characters")
                    .withReason("password-length", MIN_LENGTH);
        }
        List<String> known = List.of(("apidrive " + String.join(" ", names)).split(" ", MAX_KNOWN_WORDS));
        if (CommonPasswords.includes(PasswordCheck.normalize(password), known)) {
            throw MALFORMED.because("this password is too common, or too easy to guess; try several unrelated words")
                    .withReason("password-too-common");
        }
    }
}

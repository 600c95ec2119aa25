package apidrive.directory.people.factor;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.SECOND_FACTOR;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Totp;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;

/**
 * Sets up, checks and removes second factors. Methods that take a code use it up; they throw SECOND_FACTOR if it is
 * wrong, and LOCKED_OUT after too many wrong ones. Each {@code owner} must have a session. Thread-safe.
 */
public final class SecondFactors {
    private static final String SELECT = """
            SELECT confirmed_at, cardinality(recovery_hashes) FROM directory.second_factor
             WHERE account = ? AND confirmed_at IS NOT NULL""";
    private static final String USES_PASSWORD = """
            SELECT FROM directory.session
             WHERE id = ? AND (provider = 'ldap' OR EXISTS (
                   SELECT FROM directory.credential WHERE account = session.account AND kind = 'password'))""";
    private static final String BEGIN = """
            INSERT INTO directory.second_factor AS old (account, secret) VALUES (?, ?)
                ON CONFLICT (account) DO UPDATE SET secret = excluded.secret, failures = 0, locked_until = NULL
             WHERE old.confirmed_at IS NULL""";
    private static final String DELETE = "DELETE FROM directory.second_factor WHERE account = ?";
    private static final String REMOVE = "remove-second-factor";  // in the audit log

    /** A factor that is in force, and the number of its unused recovery codes. */
    public record Status(Instant createdAt, int recoveryCodes) {
    }

    /** What happens in the transaction that has accepted a code. */
    @FunctionalInterface
    private interface Action<T> {
        T on(Connection connection, FactorRow factor) throws SQLException;
    }

    private final Database database;
    private final MasterKey masterKey;
    private final InstantSource clock;

    public SecondFactors(Database database, MasterKey masterKey, InstantSource clock) {
        this.database = database;
        this.masterKey = masterKey;
        this.clock = clock;
    }

    public Optional<Status> find(UUID account) {
        return database.first(SELECT, row -> new Status(Instants.instant(row, 1), row.getInt(2)), account);
    }

    /** Whether the account of this session signs in with a password, which a second factor can protect. */
    public boolean isAvailable(UUID session) {
        return database.first(USES_PASSWORD, _ -> true, session).isPresent();
    }

    /**
     * Returns a new key, which has no effect until {@link #confirm}. Throws MALFORMED if the account has a factor, or
     * if none {@link #isAvailable}.
     */
    public Totp begin(Audit.Actor owner) {
        if (!isAvailable(owner.session().orElseThrow())) {
            throw MALFORMED.because("you sign in at a provider, so set up your second factor there");
        }
        Totp totp = Totp.random();
        database.run(connection -> {
            Credentials.lockSession(connection, owner.session().orElseThrow());
            if (Sql.run(connection, BEGIN, owner.account().orElseThrow(), masterKey.encrypt(totp.secret())) == 0) {
                throw MALFORMED.because("you have a second factor already; remove it first");
            }
        });
        return totp;
    }

    /**
     * Puts the key of {@link #begin} into force, and returns the recovery codes. Ends the other sessions of the
     * account, which were opened without a code. Throws NOT_FOUND if no set-up has begun.
     */
    public List<String> confirm(Audit.Actor owner, String code) {
        return withCode(owner, code, false, (connection, factor) -> {
            Audit.recordSuccess(connection, owner, "add-second-factor", owner.name());
            Origins.record(connection, Origins.Target.of(OriginKind.SECOND_FACTOR, factor.account()), owner);
            Sessions.signOutAll(connection, factor.account(), owner.session());
            return factor.confirm(connection);
        });
    }

    /** Returns new recovery codes, which replace the earlier ones. Throws NOT_FOUND. */
    public List<String> renewRecoveryCodes(Audit.Actor owner, String code) {
        return withCode(owner, code, true, (connection, factor) -> {
            Audit.recordSuccess(connection, owner, "renew-recovery-codes", owner.name());
            Origins.record(connection, Origins.Target.of(OriginKind.SECOND_FACTOR, factor.account()), owner);
            return factor.confirm(connection);
        });
    }

    /** Removes the owner's factor. Throws NOT_FOUND. */
    public void removeOwn(Audit.Actor owner, String code) {
        withCode(owner, code, true, (connection, factor) -> {
            Audit.recordSuccess(connection, owner, REMOVE, owner.name());
            return delete(connection, factor.account());
        });
    }

    /** Removes a lost factor, and ends the account's sessions: the lost phone may have one. Throws NOT_FOUND. */
    public void removeLost(String name, Audit.Actor administrator) {
        database.run(connection -> {
            Account account = Accounts.lock(connection, name);
            if (!delete(connection, account.id())) {
                throw NOT_FOUND.because(account.name() + " has no second factor");
            }
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), administrator);
            Audit.recordSuccess(connection, administrator, REMOVE, account.name());
            Sessions.signOutAll(connection, account.id(), Optional.empty());
        });
    }

    /** Checks the code of an account with a factor that signs in. Throws SECOND_FACTOR also if it is missing. */
    public void verify(Account account, Optional<String> code, String client) {
        withCode(Audit.Actor.of(account, client), code.filter(text -> !text.isBlank())
                .orElseThrow(SecondFactors::missingCode), true, (connection, factor) -> true);
    }

    /** Throws SECOND_FACTOR if the account has a factor. Lock the account or its password first. */
    public static void requireNone(Connection connection, UUID account) throws SQLException {
        if (Sql.exists(connection, SELECT, account)) {
            throw missingCode();
        }
    }

    /** Deletes a factor in the caller's transaction, which has locked the account. Returns whether there was one. */
    private static boolean delete(Connection connection, UUID account) throws SQLException {
        Origins.delete(connection, Origins.Target.of(OriginKind.SECOND_FACTOR, account));
        return Sql.run(connection, DELETE, account) == 1;
    }

    private <T> T withCode(Audit.Actor actor, String code, boolean isConfirmed, Action<T> action) {
        return database.<Optional<T>>inTransaction(connection -> {
            if (actor.session().isPresent()) {
                Credentials.lockSession(connection, actor.session().get());
            }
            FactorRow factor = FactorRow.lock(connection, actor.account().orElseThrow())
                    .filter(row -> row.isConfirmed() == isConfirmed).orElseThrow(() -> NOT_FOUND.because(
                            isConfirmed ? "you have no second factor" : "begin the set-up of the factor again"));
            if (factor.use(connection, code, masterKey, clock.instant())) {
                return Optional.of(action.on(connection, factor));
            }
            Audit.recordRefusedSignIn(connection, actor, "by second factor");
            return Optional.empty();
        }).orElseThrow(() -> SECOND_FACTOR.because("this code is wrong, or was used already; try the next one"));
    }

    private static RuntimeException missingCode() {
        return SECOND_FACTOR.because("this account has a second factor, so its password alone is not enough; send "
                + "the code as well, or use an app password");
    }
}

package apidrive.directory.account;

import static apidrive.problem.Problem.KEY_CONFLICT;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.access.Audit;
import apidrive.sql.Database;
import apidrive.sql.Sql;

/** The key pairs with which accounts open encrypted spaces. Clients encrypt the private keys. Thread-safe. */
public final class AccountKeys {
    private static final String FIND =
            "SELECT public_key, by_password, by_recovery_key FROM apidrive.account_key WHERE account = ?";
    private static final String INSERT = """
            INSERT INTO apidrive.account_key (account, public_key, by_password, by_recovery_key) VALUES (?, ?, ?, ?)
                ON CONFLICT DO NOTHING""";
    private static final String SET_PASSWORD =
            "UPDATE apidrive.account_key SET by_password = ? WHERE account = ? AND public_key = ?";
    /** Holds back new envelopes for the account. */
    private static final String LOCK = "SELECT 1 FROM apidrive.account_key WHERE account = ? FOR UPDATE";
    /** Makes two accounts take turns, so that they cannot each rely on the other's key. */
    private static final String LOCK_SPACES = """
            SELECT 1 FROM apidrive.space WHERE space IN (SELECT space FROM apidrive.space_key WHERE account = ?)
             ORDER BY space FOR NO KEY UPDATE""";
    private static final String WITHOUT_OTHER_KEY = """
            SELECT name FROM apidrive.space_key AS own JOIN apidrive.space USING (space)
             WHERE own.account = ?
               AND NOT EXISTS (SELECT FROM apidrive.space_key WHERE space = own.space AND account <> own.account)
             ORDER BY name""";
    private static final String DELETE = "DELETE FROM apidrive.account_key WHERE account = ?";

    /** A public key, and its private key in two envelopes. */
    public record Key(byte[] publicKey, byte[] byPassword, byte[] byRecoveryKey) {
    }

    private final Database database;

    public AccountKeys(Database database) {
        this.database = database;
    }

    public Optional<Key> find(UUID account) {
        return database.autocommit(connection -> Sql.first(connection, FIND,
                row -> new Key(row.getBytes(1), row.getBytes(2), row.getBytes(3)), account));
    }

    /** Stores the key pair of an account. Throws KEY_CONFLICT if it has one. */
    public void create(UUID account, Key key, Audit.Actor actor) {
        database.inTransaction(connection -> {
            if (Sql.run(connection, INSERT, account, key.publicKey(), key.byPassword(), key.byRecoveryKey()) == 0) {
                throw KEY_CONFLICT.because("you have an encryption password already");
            }
            Audit.recordSuccess(connection, actor, "create-encryption-key", actor.name());
            return null;
        });
    }

    /**
     * Replaces the envelope that the password opens. The other one never changes, so the recovery key undoes a wrong
     * call. Throws KEY_CONFLICT unless the account has this public key.
     */
    public void changePassword(UUID account, byte[] publicKey, byte[] byPassword, Audit.Actor actor) {
        database.inTransaction(connection -> {
            if (Sql.run(connection, SET_PASSWORD, byPassword, account, publicKey) == 0) {
                throw KEY_CONFLICT.because("this is not the key pair of your account");
            }
            Audit.recordSuccess(connection, actor, "change-encryption-password", actor.name());
            return null;
        });
    }

    /** Deletes a key pair with its envelopes. Throws KEY_CONFLICT if a space would lose its last key. */
    public void delete(UUID account, Audit.Actor actor) {
        database.inTransaction(connection -> {
            Sql.rows(connection, LOCK, row -> true, account);
            Sql.rows(connection, LOCK_SPACES, row -> true, account);
            List<String> spaces = Sql.rows(connection, WITHOUT_OTHER_KEY, row -> row.getString(1), account);
            if (!spaces.isEmpty()) {
                throw KEY_CONFLICT.because("only you have the key of " + String.join(", ", spaces)
                        + "; give it to a member, or empty the space and stop its encryption");
            }
            Sql.run(connection, DELETE, account);
            Audit.recordSuccess(connection, actor, "delete-encryption-key", actor.name());
            return null;
        });
    }
}

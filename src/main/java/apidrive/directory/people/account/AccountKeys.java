package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.KEY_CONFLICT;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.files.space.Spaces;

/** The key pairs with which accounts open encrypted spaces. Clients encrypt the private keys. Thread-safe. */
public final class AccountKeys {
    private static final String FIND =
            "SELECT public_key, by_password, by_recovery_key FROM directory.account_key WHERE account = ?";
    private static final String INSERT = """
            INSERT INTO directory.account_key (account, public_key, by_password, by_recovery_key) VALUES (?, ?, ?, ?)
                ON CONFLICT DO NOTHING""";
    private static final String SET_PASSWORD =
            "UPDATE directory.account_key SET by_password = ? WHERE account = ? AND public_key = ?";
    /** Holds back new envelopes for the account. */
    private static final String LOCK = "SELECT 1 FROM directory.account_key WHERE account = ? FOR UPDATE";
    /** Makes two accounts take turns, so that they cannot each rely on the other's key. */
    private static final String LOCK_SPACES = """
            SELECT 1 FROM directory.space WHERE space IN (SELECT space FROM directory.space_key WHERE account = ?)
             ORDER BY space FOR NO KEY UPDATE""";
    /** Another key counts only if a current member has accepted it, which proves that its envelope opens. */
    private static final String WITHOUT_OTHER_KEY = """
            SELECT space.name, %s
              FROM directory.space_key AS own JOIN directory.space ON space.space = own.space
             WHERE own.account = ? AND NOT EXISTS (
                   SELECT FROM directory.space_key AS other
                     JOIN directory.membership ON member = other.account AND group_id = space.account
                     JOIN directory.account AS person ON person.account = other.account AND person.name = other.sender
                    WHERE other.space = own.space AND other.account <> own.account)
             ORDER BY space.name""".formatted(Spaces.HAS_ENTRIES.formatted("own.space"));
    private static final String DELETE = "DELETE FROM directory.account_key WHERE account = ?";
    private static final String NAME = "SELECT name FROM directory.account WHERE account = ?";

    /** A public key, and its private key in two envelopes. */
    public record Key(byte[] publicKey, byte[] byPassword, byte[] byRecoveryKey) {
    }

    /** A space whose key only one account has. */
    private record LastKey(String space, boolean hasFiles) {
    }

    private final Database database;

    public AccountKeys(Database database) {
        this.database = database;
    }

    public Optional<Key> find(UUID account) {
        return database.first(FIND, row -> new Key(row.getBytes(1), row.getBytes(2), row.getBytes(3)), account);
    }

    /** Stores the key pair of an account. Throws KEY_CONFLICT if it has one. */
    public void create(UUID account, Key key, Audit.Actor actor) {
        database.run(connection -> {
            actor.lockAccount(connection);
            if (Sql.run(connection, INSERT, account, key.publicKey(), key.byPassword(), key.byRecoveryKey()) == 0) {
                throw KEY_CONFLICT.because("you have an encryption password already");
            }
            Origins.record(connection, Origins.Target.of(OriginKind.ENCRYPTION_KEY, account), actor);
            Audit.recordSuccess(connection, actor, "create-encryption-key", actor.name());
        });
    }

    /**
     * Replaces the envelope that the password opens. The other one never changes, so the recovery key undoes a wrong
     * call. Throws KEY_CONFLICT unless the account has this public key.
     */
    public void changePassword(UUID account, byte[] publicKey, byte[] byPassword, Audit.Actor actor) {
        database.run(connection -> {
            actor.lockAccount(connection);
            if (Sql.run(connection, SET_PASSWORD, byPassword, account, publicKey) == 0) {
                throw KEY_CONFLICT.because("this is not the key pair of your account");
            }
            Origins.record(connection, Origins.Target.of(OriginKind.ENCRYPTION_KEY, account), actor);
            Audit.recordSuccess(connection, actor, "change-encryption-password", actor.name());
        });
    }

    /** Deletes a key pair with its envelopes. Throws KEY_CONFLICT if a space would lose its last key. */
    public void delete(UUID account, Audit.Actor actor) {
        database.run(connection -> {
            actor.lockAccount(connection);
            List<String> spaces = lockLastKeys(connection, account).stream().map(LastKey::space).toList();
            if (!spaces.isEmpty()) {
                throw KEY_CONFLICT.because("only you have the key of " + String.join(", ", spaces)
                        + "; let a member accept it, or empty the space and stop its encryption")
                        .withReason("last-key");
            }
            Origins.delete(connection, Origins.Target.of(OriginKind.ENCRYPTION_KEY, account));
            if (Sql.run(connection, DELETE, account) > 0) {
                Audit.recordSuccess(connection, actor, "delete-encryption-key",
                        Sql.first(connection, NAME, row -> row.getString(1), account).orElseThrow());
            }
        });
    }

    /** Throws KEY_CONFLICT if deleting the account would destroy the last key of a space that has files. */
    static void requireDeletable(Connection connection, Account account) throws SQLException {
        requireNoLastKeys(account, lastKeysOfFiles(connection, account.id()));
    }

    /** Throws the error of {@link #requireDeletable} unless {@code spaces} is empty. */
    static void requireNoLastKeys(Account account, List<String> spaces) {
        if (!spaces.isEmpty()) {
            throw KEY_CONFLICT.because("only '" + account.name() + "' has the key of the encrypted files of "
                    + String.join(", ", spaces) + "; another member must accept the key first, or delete these files "
                    + "and empty the trash");
        }
    }

    /** Returns the spaces with files whose key only this account has. Locks its keys. */
    static List<String> lastKeysOfFiles(Connection connection, UUID account) throws SQLException {
        return lockLastKeys(connection, account).stream().filter(LastKey::hasFiles).map(LastKey::space).toList();
    }

    private static List<LastKey> lockLastKeys(Connection connection, UUID account) throws SQLException {
        Sql.rows(connection, LOCK, _ -> true, account);
        Sql.rows(connection, LOCK_SPACES, _ -> true, account);
        return Sql.rows(connection, WITHOUT_OTHER_KEY, row -> new LastKey(row.getString(1), row.getBoolean(2)),
                account);
    }
}

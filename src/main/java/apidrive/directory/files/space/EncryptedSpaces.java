package apidrive.directory.files.space;

import static apidrive.common.problem.Problem.FOLDER_NOT_EMPTY;
import static apidrive.common.problem.Problem.KEY_CONFLICT;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.history.Places;

/**
 * Records which spaces clients encrypt, and stores the key of each in one envelope per member. Methods throw NOT_FOUND
 * unless the space belongs to the account or to one of its groups. In a group, only a manager starts and stops the
 * encryption. Thread-safe.
 */
public final class EncryptedSpaces {
    private static final String IS_OWN = """
            space.account = ANY (?::uuid || ARRAY(SELECT group_id FROM directory.membership WHERE member = ?))""";
    private static final String FIND = "SELECT space FROM directory.space WHERE name = ? AND " + IS_OWN;
    private static final String IS_MANAGED = """
            SELECT FROM directory.space, directory.account_subjects(?, NULL, NULL, false)
             WHERE space = ? AND 'manager ' || account = ANY (subjects)""";
    private static final String OF_ACCOUNT = """
            SELECT name, key_id, sender, envelope
              FROM directory.space
              LEFT JOIN directory.space_key ON space_key.space = space.space AND space_key.account = ?
             WHERE key_id IS NOT NULL AND %s ORDER BY name""".formatted(IS_OWN);
    private static final String MEMBERS = """
            SELECT person.account, person.name, public_key, sender IS NOT DISTINCT FROM person.name
              FROM directory.space
              JOIN directory.account AS person ON NOT is_group AND person.account =
                   ANY (space.account || ARRAY(SELECT member FROM directory.membership WHERE group_id = space.account))
              LEFT JOIN directory.account_key ON account_key.account = person.account
              LEFT JOIN directory.space_key ON space_key.space = space.space AND space_key.account = person.account
             WHERE space.space = ? ORDER BY person.name""";
    private static final String IS_IN_USE =
            "SELECT " + Spaces.HAS_ENTRIES.formatted("?") + " OR EXISTS (SELECT FROM directory.share WHERE space = ?)";
    private static final String START = "UPDATE directory.space SET key_id = ? WHERE space = ? AND key_id IS NULL";
    private static final String STOP = """
            WITH deleted AS (DELETE FROM directory.space_key WHERE space = ?)
            UPDATE directory.space SET key_id = NULL WHERE space = ? AND key_id IS NOT NULL""";
    /** An account that has not accepted its key may only store its own envelope. */
    private static final String MAY_GIVE = """
            SELECT 1 FROM directory.space JOIN directory.space_key USING (space)
             WHERE space = ? AND key_id = ? AND space_key.account = ? AND ? IN (sender, ?)""";
    /** Never replaces an envelope that the account stored itself: it may be the last one that opens. */
    private static final String PUT = """
            INSERT INTO directory.space_key (space, account, sender, envelope)
            SELECT ?, account, ?, ? FROM directory.account_key WHERE account = ? AND public_key = ?
                ON CONFLICT (space, account) DO UPDATE SET sender = excluded.sender, envelope = excluded.envelope
                WHERE space_key.sender <> (SELECT name FROM directory.account WHERE account = space_key.account)""";

    /** An encrypted space as one account sees it. Sender and envelope are empty until a member gives it the key. */
    public record Space(String name, byte[] keyId, Optional<String> sender, Optional<byte[]> envelope) {
    }

    /**
     * An account that may use a space. It has no public key until it has chosen an encryption password.
     *
     * @param hasKey whether it has accepted the key; until then, a member can replace its envelope
     */
    public record Member(UUID account, String name, Optional<byte[]> publicKey, boolean hasKey) {
    }

    /** The key {@code keyId} of a space, encrypted for {@code publicKey}. */
    public record Envelope(byte[] keyId, byte[] publicKey, byte[] bytes) {
    }

    private final Database database;

    public EncryptedSpaces(Database database) {
        this.database = database;
    }

    /** Returns the encrypted ones among the spaces of an account and its groups, by name. */
    public List<Space> of(UUID account) {
        return database.rows(OF_ACCOUNT, row -> new Space(row.getString(1), row.getBytes(2), Optional.ofNullable(
                row.getString(3)), Optional.ofNullable(row.getBytes(4))), account, account, account);
    }

    /** Returns the owner of a space, or the members of its group, by name. */
    public List<Member> members(String name, UUID account) {
        return database.autocommit(connection -> members(connection, find(connection, name, account)));
    }

    /** Makes an empty space encrypted, and stores the account's envelope. Throws FOLDER_NOT_EMPTY and KEY_CONFLICT. */
    public void start(String name, UUID account, Envelope envelope, Audit.Actor actor) {
        database.run(connection -> {
            int space = lockEmpty(connection, name, account);
            if (Sql.run(connection, START, envelope.keyId(), space) == 0) {
                throw KEY_CONFLICT.because("the space '" + name + "' is encrypted already");
            }
            Places.forget(connection, space);  // or a rewind would bring back folders with the wrong names
            put(connection, space, account, envelope, actor);
            Audit.recordSuccess(connection, actor, "start-encryption", name);
        });
    }

    /** Makes an empty space an ordinary one again, and deletes its envelopes. Throws FOLDER_NOT_EMPTY. */
    public void stop(String name, UUID account, Audit.Actor actor) {
        database.run(connection -> {
            int space = lockEmpty(connection, name, account);
            if (Sql.run(connection, STOP, space, space) > 0) {
                Places.forget(connection, space);
                Audit.recordSuccess(connection, actor, "stop-encryption", name);
            }
        });
    }

    /**
     * Stores the envelope of a member; an account accepts a key by giving it to itself. Throws KEY_CONFLICT if
     * {@code account} lacks the key, or the member has accepted it already.
     */
    public void give(String name, UUID account, String member, Envelope envelope, Audit.Actor actor) {
        database.autocommit(connection -> find(connection, name, account));  // a stranger must not wait for the lock
        database.run(connection -> {
            SpaceLock.acquire(connection, name, false);
            int space = find(connection, name, account);
            if (!Sql.exists(connection, MAY_GIVE, space, envelope.keyId(), account, actor.name(), member)) {
                throw KEY_CONFLICT.because("you have not accepted this key of the space '" + name + "'");
            }
            Member recipient = members(connection, space).stream().filter(one -> one.name().equals(member))
                    .findFirst().orElseThrow(() -> NOT_FOUND.because("'" + member + "' is not a member"));
            if (recipient.hasKey()) {
                throw KEY_CONFLICT.because("'" + member + "' has accepted the key already");
            }
            put(connection, space, recipient.account(), envelope, actor);
            Audit.recordSuccess(connection, actor, "give-space-key", name + " " + member);
        });
    }

    private static void put(Connection connection, int space, UUID account, Envelope envelope, Audit.Actor sender)
            throws SQLException {
        if (Sql.run(connection, PUT, space, sender.name(), envelope.bytes(), account, envelope.publicKey()) == 0) {
            throw KEY_CONFLICT.because("this is not the public key of the account");
        }
    }

    private static int lockEmpty(Connection connection, String name, UUID account) throws SQLException {
        int space = find(connection, name, account);
        if (!Sql.exists(connection, IS_MANAGED, account, space)) {
            throw Roles.refusal(GroupRole.MANAGER, "start and stop its encryption");
        }
        SpaceLock.acquire(connection, name, true);
        if (Sql.first(connection, IS_IN_USE, row -> row.getBoolean(1), space, space).orElseThrow()) {
            throw FOLDER_NOT_EMPTY.because("encryption starts and stops only in an empty space; delete its files and "
                    + "shares, empty its trash, and try again");
        }
        return space;
    }

    private static List<Member> members(Connection connection, int space) throws SQLException {
        return Sql.rows(connection, MEMBERS, row -> new Member(row.getObject(1, UUID.class), row.getString(2),
                Optional.ofNullable(row.getBytes(3)), row.getBoolean(4)), space);
    }

    private static int find(Connection connection, String name, UUID account) throws SQLException {
        FileName.requireCharacters(name);
        return Sql.first(connection, FIND, row -> row.getInt(1), name, account, account)
                .orElseThrow(() -> NOT_FOUND.because("you have no space '" + name + "'"));
    }
}

package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.files.space.SpacePurge;
import apidrive.directory.files.space.Spaces;

/**
 * Lets a person leave. Each method is one transaction, so a failure or a crash leaves everything as it was. The
 * person's links stop, unless they are handed over; shares with colleagues stay. Methods throw NOT_FOUND, MALFORMED,
 * and WOULD_LOCK_OUT for the last administrator. Thread-safe.
 *
 * <p>To hand files over, a new group takes the person's name and space. Moving the files to the successor's space was
 * rejected: it writes rows for each file, needs room in a quota, changes all paths, cannot move locked files, and
 * leaves the trash and the log behind.
 */
public final class Departures {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);  // of a statement, which may end all shares
    private static final String FACTS = """
            SELECT key_id IS NOT NULL,
                   EXISTS (SELECT FROM directory.entry WHERE space = own.space AND has_object_lock),
                   (SELECT count(*) FROM directory.share WHERE space = own.space),
                   (SELECT count(*) FROM directory.credential
                     WHERE account = me.account AND kind NOT IN ('password', 'link')),
                   (SELECT count(*) FROM directory.store
                     WHERE space = own.space OR store IN (SELECT store FROM directory.origin
                                                           WHERE account = me.account)),
                   is_administrator AND NOT is_disabled AND NOT EXISTS (
                       SELECT FROM directory.account
                        WHERE is_administrator AND NOT is_disabled AND account <> me.account),
                   ARRAY(SELECT name FROM directory.membership AS held JOIN directory.account ON account = group_id
                          WHERE member = me.account AND role = 'manager' AND NOT EXISTS (
                                SELECT FROM directory.membership JOIN directory.account ON account = member
                                 WHERE group_id = held.group_id AND role = 'manager' AND NOT is_disabled
                                   AND member <> me.account)
                          ORDER BY name) AS last_managed
              FROM directory.account AS me JOIN directory.space AS own USING (account) WHERE account = ?""";
    /** The group has its id as its name until the person's is free. */
    private static final String INSERT_GROUP = """
            INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
            VALUES (?, ?, left('Files of ' || ?, 64), true, false)""";
    /** In the space of a group, a mount would be a restricted folder. */
    private static final String DELETE_MOUNTS =
            "DELETE FROM directory.mount WHERE space = (SELECT space FROM directory.space WHERE account = ?)";
    private static final String SET_NAME = "UPDATE directory.account SET name = ? WHERE account = ?";

    /**
     * What the departure of a person would affect.
     *
     * @param hasFiles      whether the own space or its trash contains anything
     * @param shares        the number of shares in the own space
     * @param credentials   the number of devices, app passwords, tokens, keys and grants
     * @param stores        the number of stores that the person has added
     * @param lastManagerOf the groups that have no other enabled manager
     * @param lastKeyOf     the groups whose encrypted files no other member can open
     */
    public record Preview(boolean hasFiles, boolean isEncrypted, boolean hasObjectLock, long shares,
            long credentials, long stores, boolean isLastAdministrator, List<String> lastManagerOf,
            List<String> lastKeyOf) {
    }

    /**
     * A person who leaves.
     *
     * @param links     the ids of the person's links that go on working
     * @param successor name of the person who {@linkplain LinkOwners#handOver gets} them; if empty, their groups do
     */
    public record Leaver(String name, List<UUID> links, Optional<String> successor) {
    }

    private final Database database;

    public Departures(Database database) {
        this.database = database;
    }

    public Preview preview(String name) {
        return database.inTransaction(connection -> preview(connection, Accounts.get(connection, name)));
    }

    /** Locks the account, and ends its rights as an administrator. Its files and groups stay. */
    public void disable(Leaver leaver, Audit.Actor actor) {
        database.run(connection -> {
            Account person = lock(connection, leaver, actor);
            Audit.recordSuccess(connection, actor, "leave", person.name() + " files=keep");
            handOverLinks(connection, leaver, actor);
            disable(connection, person, actor);
        });
    }

    /**
     * Deletes the account. Unless its space is empty, that becomes the space of a new group with the same name, which
     * the successor manages. Throws SPACE_ENCRYPTED, and KEY_CONFLICT like {@link Accounts#delete}.
     */
    public void handOver(Leaver leaver, Audit.Actor actor) {
        database.run(connection -> {
            Account person = lock(connection, leaver, actor);
            Account heir = successor(connection, leaver)
                    .orElseThrow(() -> MALFORMED.because("name the successor who gets the files"));
            Preview preview = preview(connection, person);
            if (preview.hasFiles() && preview.isEncrypted()) {
                throw SPACE_ENCRYPTED.because("only '" + person.name() + "' has the key of these files; ask them to "
                        + "copy the files to a group, or keep the account, or delete the files");
            }
            Audit.recordSuccess(connection, actor, "leave", person.name() + " files=hand-over to=" + heir.name());
            disable(connection, person, actor);
            if (preview.hasFiles()) {
                replaceWithGroup(connection, person, actor);
                Members.set(connection, person.name(), heir.name(), Optional.of(GroupRole.MANAGER), actor);
                handOverLinks(connection, leaver, actor);  // now the successor may share in the former own space
            } else {
                handOverLinks(connection, leaver, actor);
                Accounts.delete(connection, person, actor);
            }
        });
    }

    /**
     * Deletes the account with all its files, for good. Throws OBJECT_LOCKED, and KEY_CONFLICT like
     * {@link Accounts#delete}.
     *
     * @return false if the account is only disabled, because a job is still deleting its files; call again then
     */
    public boolean deleteWithFiles(Leaver leaver, Audit.Actor actor) {
        return database.inTransaction(connection -> TimeLimit.extend(connection, TIMEOUT, _ -> {
            Account person = lock(connection, leaver, actor);
            handOverLinks(connection, leaver, actor);
            AccountKeys.requireNoLastKeys(person, preview(connection, person).lastKeyOf());
            disable(connection, person, actor);
            if (Spaces.isEmpty(connection, person.name())) {
                Accounts.delete(connection, person, actor);
                return true;
            }
            if (SpacePurge.start(connection, person.name())) {
                Audit.recordSuccess(connection, actor, "leave", person.name() + " files=delete");
            }
            return false;
        }));
    }

    private static Account lock(Connection connection, Leaver leaver, Audit.Actor actor) throws SQLException {
        Account person = Accounts.lockWithSpace(connection, leaver.name());
        if (preview(connection, person).isLastAdministrator()) {
            throw WOULD_LOCK_OUT.because("this is the last administrator; appoint another one first");
        }
        AccountLock.requireOther(connection, person, actor);
        return person;
    }

    private static Preview preview(Connection connection, Account person) throws SQLException {
        if (person.isGroup() || AccountNames.isReserved(person.name())) {
            throw MALFORMED.because("'" + person.name() + "' is not a person");
        }
        boolean hasFiles = !Spaces.isEmpty(connection, person.name());
        List<String> lastKeys = AccountKeys.lastKeysOfFiles(connection, person.id()).stream()
                .filter(space -> !space.equals(person.name())).toList();
        return Sql.first(connection, FACTS, row -> new Preview(hasFiles, row.getBoolean(1), row.getBoolean(2),
                row.getLong(3), row.getLong(4), row.getLong(5), row.getBoolean(6),
                Sql.list(row, "last_managed", String.class), lastKeys), person.id()).orElseThrow();
    }

    private static Optional<Account> successor(Connection connection, Leaver leaver) throws SQLException {
        if (leaver.successor().isEmpty()) {
            return Optional.empty();
        }
        Account heir = Accounts.lock(connection, leaver.successor().get());
        if (heir.isGroup() || heir.isDisabled() || heir.name().equalsIgnoreCase(leaver.name().strip())) {
            throw MALFORMED.because("the successor must be another person, whose account is not disabled");
        }
        return Optional.of(heir);
    }

    private static void handOverLinks(Connection connection, Leaver leaver, Audit.Actor actor) throws SQLException {
        LinkOwners.handOver(connection, leaver.links(), successor(connection, leaver).map(Account::id), actor);
    }

    private static void disable(Connection connection, Account person, Audit.Actor actor) throws SQLException {
        Accounts.update(connection, person.name(), AccountUpdate.ofAdministrator(false), actor);
        AccountLock.apply(connection, person.name(), actor);
    }

    private static void replaceWithGroup(Connection connection, Account person, Audit.Actor actor)
            throws SQLException {
        Sql.run(connection, DELETE_MOUNTS, person.id());
        UUID group = UUID.randomUUID();
        Sql.run(connection, INSERT_GROUP, group, group.toString(), person.displayName());
        Spaces.giveToGroup(connection, person.name(), person.id(), group);
        Accounts.deleteWithoutSpace(connection, person, actor);
        Sql.run(connection, SET_NAME, person.name(), group);
    }
}

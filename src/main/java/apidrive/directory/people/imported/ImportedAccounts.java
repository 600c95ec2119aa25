package apidrive.directory.people.imported;

import static apidrive.common.problem.Problem.NAME_TAKEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.provider.ImportedLinks;
import apidrive.directory.people.signin.Passwords;

/**
 * Creates and updates the people and groups of one Nextcloud, each in one transaction. Thread-safe.
 *
 * @param instance the instanceid of the Nextcloud
 */
public record ImportedAccounts(Database database, String instance) {
    private static final String INSERT = """
            INSERT INTO directory.imported_account (account, instance, is_group, id, login, display_name)
            VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING""";
    private static final String UPDATE = """
            UPDATE directory.imported_account
               SET digest = ?, display_name = ?, email = ?, is_administrator = ?, is_disabled = ?, password_digest = ?,
                   password = ?::uuid, groups = ?
             WHERE account = ?""";
    private static final String OTHER_GROUPS =
            "SELECT name FROM directory.account WHERE account = ANY (?) AND account <> ALL (?) ORDER BY name";
    private static final String SET_QUOTA =
            "UPDATE directory.imported_account SET quota = ?::bigint WHERE account = ?";

    /** An imported account. It is not {@code isComplete} if it could not be linked to its provider. */
    public record Stored(UUID id, String name, boolean isComplete) {
    }

    /**
     * Brings a person or group up to date. The first time, it becomes a new account with this name, or, with
     * {@code isExisting}, the account that has this name. A new person has no quota. Throws NAME_TAKEN, NOT_FOUND and
     * MALFORMED.
     */
    public Stored store(SourceAccount source, String name, boolean isExisting, Audit.Actor actor) {
        return database.inTransaction(connection -> {
            Optional<ImportedRow> found = ImportedRow.lock(connection, instance, source.isGroup(), source.id());
            ImportedRow last = found.isPresent() ? found.get() : insert(connection, source,
                    isExisting ? Accounts.get(connection, name) : create(connection, source, name, actor), actor);
            updateProfile(connection, last, source, actor);
            updateGroups(connection, last, source, actor);
            Optional<UUID> password = updatePassword(connection, last, source, actor);
            boolean isComplete = link(connection, last.account(), source, actor);
            Sql.run(connection, UPDATE, isComplete ? source.digest() : null, source.displayName(),
                    source.email().orElse(null), source.isAdministrator(), source.isDisabled(),
                    source.passwordHash().map(Secret::hash).orElse(null), password.orElse(null),
                    Sql.array(connection, "uuid", source.groups(), id -> id), last.account().id());
            return new Stored(last.account().id(), last.account().name(), isComplete);
        });
    }

    /** Sets a person's quota in bytes, unless an administrator has set another one here. Throws NOT_FOUND. */
    public void setQuota(String uid, Optional<Long> quota, Audit.Actor actor) {
        database.run(connection -> {
            ImportedRow last = ImportedRow.lockPerson(connection, instance, uid);
            if (last.ownsQuota()) {
                Spaces.setQuota(connection, last.account().name(), quota, actor);
            }
            Sql.run(connection, SET_QUOTA, quota.orElse(null), last.account().id());
        });
    }

    private static Account create(Connection connection, SourceAccount source, String name, Audit.Actor actor)
            throws SQLException {
        Account account = Accounts.create(connection, new Accounts.Draft(name, Optional.of(source.displayName()),
                source.isGroup(), false, Optional.empty()), actor);
        if (!source.isGroup()) {
            Spaces.setQuota(connection, account.name(), Optional.empty(), actor);
        }
        return account;
    }

    private ImportedRow insert(Connection connection, SourceAccount source, Account account, Audit.Actor actor)
            throws SQLException {
        if (account.isGroup() != source.isGroup() || Sql.run(connection, INSERT, account.id(), instance,
                source.isGroup(), source.id(), source.isGroup() ? null : LowerCase.of(source.id()),
                source.displayName()) == 0) {
            throw NAME_TAKEN.because("'" + account.name() + "' cannot become the " + source + " of Nextcloud");
        }
        Audit.recordSuccess(connection, actor, "import-account", account.name() + " from " + source);
        return ImportedRow.lock(connection, instance, source.isGroup(), source.id()).orElseThrow();
    }

    private static void updateProfile(Connection connection, ImportedRow last, SourceAccount source,
            Audit.Actor actor) throws SQLException {
        Account account = last.account();
        if (applies(source.displayName(), last.displayName(), account.displayName())) {
            Accounts.update(connection, account.name(), AccountUpdate.ofDisplayName(source.displayName()), actor);
        }
        if (applies(source.email(), last.email(), account.email())) {
            Accounts.setEmail(connection, account.name(), source.email(), actor);
        }
        if (applies(source.isAdministrator(), last.isAdministrator(), account.isAdministrator())) {
            Accounts.update(connection, account.name(), AccountUpdate.ofAdministrator(source.isAdministrator()),
                    actor);
        }
        boolean changesState = source.isDisabled() ? !last.isDisabled() : last.isDisabled() && !last.isBarred();
        if (changesState) {
            Accounts.update(connection, account.name(), AccountUpdate.ofDisabled(source.isDisabled()), actor);
        }
    }

    /** Whether a value has changed in Nextcloud, and not in the drive. */
    private static <T> boolean applies(T inSource, T lastImported, T inDrive) {
        return !inSource.equals(lastImported) && inDrive.equals(lastImported);
    }

    private static void updateGroups(Connection connection, ImportedRow last, SourceAccount source, Audit.Actor actor)
            throws SQLException {
        for (String left : namesOfOthers(connection, last.groups(), source.groups())) {
            Members.set(connection, left, last.account().name(), Optional.empty(), actor);
        }
        for (String joined : namesOfOthers(connection, source.groups(), last.groups())) {
            Members.add(connection, joined, last.account().name(), actor);
        }
    }

    private static List<String> namesOfOthers(Connection connection, List<UUID> groups, List<UUID> except)
            throws SQLException {
        return Sql.rows(connection, OTHER_GROUPS, row -> row.getString(1),
                Sql.array(connection, "uuid", groups, id -> id), Sql.array(connection, "uuid", except, id -> id));
    }

    private static Optional<UUID> updatePassword(Connection connection, ImportedRow last, SourceAccount source,
            Audit.Actor actor) throws SQLException {
        boolean hasChanged = !source.passwordHash().map(Secret::hash).equals(last.passwordDigest());
        return hasChanged && last.ownsPassword() && !last.isBarred()
                ? Passwords.importHash(connection, last.account(), source.passwordHash(), actor) : last.password();
    }

    private static boolean link(Connection connection, Account account, SourceAccount source, Audit.Actor actor)
            throws SQLException {
        if (source.subject().isEmpty()) {
            return true;
        }
        return source.isGroup() ? ImportedLinks.map(connection, account, source.subject().get(), source.id(), actor)
                : ImportedLinks.link(connection, account, source.subject().get(), source.groups(), actor);
    }
}

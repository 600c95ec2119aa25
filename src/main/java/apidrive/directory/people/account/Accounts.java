package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.directory.people.account.AccountNames.OF_SETTINGS;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.AccountLanguages;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Sessions;
import com.google.common.base.CharMatcher;

/** Accounts, groups and their members. Each change is one transaction with its row in the audit log. Thread-safe. */
public final class Accounts {
    private static final int MAX_BY_REGISTRATION = 100_000;  // accounts in the drive; administrators can add more
    private static final String SELECT = """
            SELECT account, name, display_name, is_group, is_administrator, is_disabled,
                   EXISTS (SELECT FROM directory.credential WHERE account = found.account AND kind = 'password')
                       AS has_password,
                   ARRAY(SELECT name FROM directory.membership JOIN directory.account ON account = member
                          WHERE group_id = found.account ORDER BY name) AS members,
                   created_at, email,
                   EXISTS (SELECT FROM directory.second_factor
                            WHERE account = found.account AND confirmed_at IS NOT NULL) AS has_second_factor
            FROM directory.account AS found
            """;
    private static final String ALL = SELECT + "WHERE name > ? ORDER BY name LIMIT ?";
    private static final String BY_NAME = SELECT + "WHERE name = ?";
    private static final String BY_ID = SELECT + "WHERE account = ?";
    private static final String BY_EMAIL = SELECT + "WHERE email = ?";
    private static final String BY_RESET_EMAIL = BY_EMAIL + " AND email IS DISTINCT FROM provider_email";
    private static final String BY_IMPORTED_NAME =
            SELECT + "WHERE account IN (SELECT account FROM directory.imported_account WHERE login = ?)";
    private static final String IS_OTHER_NAME = "SELECT FROM directory.account WHERE name = ? AND account <> ?";
    private static final String COUNT = "SELECT count(*) FROM directory.account";
    private static final String LOCK = BY_NAME + " FOR NO KEY UPDATE";
    private static final String INSERT = """
            INSERT INTO directory.account (name, display_name, is_group, is_administrator) VALUES (?, ?, ?, ?)
                ON CONFLICT (name) DO NOTHING RETURNING account""";
    private static final String SET_EMAIL =
            "UPDATE directory.account SET email = ?, provider_email = NULL WHERE account = ?";
    private static final String DISABLE =
            "UPDATE directory.account SET is_administrator = false, is_disabled = NOT is_group WHERE account = ?";
    /** The person then waits for an administrator. Without the row, the next sign-in would create a new account. */
    private static final String UNLINK = """
            UPDATE directory.provider_link
               SET account = NULL, linked_by = ?, memberships = '{}', made_administrator = false, seen_at = now()
             WHERE account = ?""";
    private static final String DELETE = "DELETE FROM directory.account WHERE account = ?";
    private static final String DELETE_LINKS = "DELETE FROM directory.credential WHERE account = ? AND kind = 'link'";

    /** A new account or group. Without a display name, people see its name. */
    public record Draft(String name, Optional<String> displayName, boolean isGroup, boolean isAdministrator,
            Optional<String> email) {

        /** An ordinary account, without administrator rights. */
        public static Draft person(String name, Optional<String> displayName, Optional<String> email) {
            return new Draft(name, displayName, false, false, email);
        }

        /** A group whose display name is {@linkplain Account#fitLabel made from} any text. */
        public static Draft group(String name, String text) {
            return new Draft(name, Optional.of(Account.fitLabel(text)), true, false, Optional.empty());
        }
    }

    private final Database database;

    public Accounts(Database database) {
        this.database = database;
    }

    public AccountLanguages languages() {
        return new AccountLanguages(database);
    }

    /** Returns all accounts and groups, sorted by name. Reads them page by page. */
    public Stream<Account> all() {
        return Page.stream(last -> database.inTransaction(connection -> {
            PageBuilder<Account> page = new PageBuilder<>(PageLimit.STREAMED,
                    account -> PageLimit.bytes(account.displayName() + account.members()));
            return page.read(connection, ALL, Accounts::account, last.map(Account::name).orElse(""), page.wanted());
        }));
    }

    /** Returns {@link #all} accounts and groups, each with its facts. */
    public Stream<Map.Entry<Account, AccountFacts>> allWithFacts() {
        return AccountFacts.of(database, all());
    }

    /** Returns the account or group with this name, ignoring case. Throws NOT_FOUND. */
    public Account get(String name) {
        return database.autocommit(connection -> find(connection, BY_NAME, name));
    }

    /** Returns the account or group with this name, ignoring case. */
    public Optional<Account> findByName(String name) {
        return Account.parseName(name).flatMap(valid -> first(BY_NAME, valid));
    }

    /** Returns the account with this address, ignoring case. */
    public Optional<Account> findByEmail(String email) {
        return Account.parseEmail(email).flatMap(valid -> first(BY_EMAIL, valid));
    }

    /** Returns the account of the only person who had this name in an imported Nextcloud, ignoring case. */
    public Optional<Account> findByImportedName(String name) {
        List<Account> found = name.indexOf('\0') >= 0 ? List.of()  // PostgreSQL refuses that character
                : database.rows(BY_IMPORTED_NAME, Accounts::account, LowerCase.of(name.strip()));
        return found.stream().findFirst().filter(_ -> found.size() == 1);
    }

    /** Returns the account whose reset links go to this address. None go to one that an identity provider has set. */
    public Optional<Account> findByResetEmail(String email) {
        return Account.parseEmail(email).flatMap(valid -> first(BY_RESET_EMAIL, valid));
    }

    public Optional<Account> findById(UUID id) {
        return first(BY_ID, id);
    }

    /** Creates an account without a password, or a group, and its space. Throws MALFORMED and NAME_TAKEN. */
    public Account create(Draft draft, Audit.Actor actor) {
        return database.inTransaction(connection -> create(connection, draft, actor));
    }

    /** Creates an account or group in the caller's transaction. Throws MALFORMED and NAME_TAKEN. */
    public static Account create(Connection connection, Draft draft, Audit.Actor actor) throws SQLException {
        String name = AccountNames.require(draft.name());
        if (draft.isGroup() && draft.isAdministrator()) {
            throw MALFORMED.because("a group cannot be an administrator");
        }
        if (draft.isAdministrator()) {
            RecentSignIn.require(connection, actor);
        }
        AccountNames.requireFree(connection, name, Optional.empty());
        Optional<UUID> id = Sql.first(connection, INSERT, Sql::uuid, name,
                Account.label(draft.displayName().filter(text -> !text.isBlank()).orElse(name)), draft.isGroup(),
                draft.isAdministrator());
        Spaces.create(connection, name, id.orElseThrow(() -> AccountNames.taken(name)));
        storeEmail(connection, id.get(), draft.email(), actor);
        if (!draft.isGroup()) {
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, id.get()), actor);
        }
        if (draft.isAdministrator()) {
            Origins.record(connection, Origins.Target.of(OriginKind.ADMINISTRATOR, id.get()), actor);
        }
        Audit.recordSuccess(connection, actor, draft.isGroup() ? "create-group" : "create-account",
                name + (draft.isAdministrator() ? " administrator" : ""));
        return lock(connection, name);
    }

    /** Returns a name like {@link AccountNames#freeName}, in a transaction of its own. */
    public String freeName(String text) {
        return database.autocommit(connection -> AccountNames.freeName(connection, text));
    }

    /** Creates the account of a stranger, like {@link #create}. Throws FORBIDDEN unless registration is open. */
    public static Account register(Connection connection, Draft draft, String client) throws SQLException {
        if (Sql.first(connection, COUNT, row -> row.getLong(1)).orElseThrow() >= MAX_BY_REGISTRATION) {
            throw FORBIDDEN.because("this drive has too many accounts; ask an administrator for an invitation");
        }
        if (CharMatcher.anyOf("@ ").matchesAnyOf(draft.name().strip())) {  // it could pass for another's address
            throw MALFORMED.because("only an administrator can give a name with a space or @")
                    .withReason("account-name");
        }
        Account account = create(connection, draft, new Audit.Actor(Subjects.EVERYBODY, client));
        if (AccountNames.wasInUse(connection, account.name())) {  // others may still send files to its paths
            throw NAME_TAKEN.because("the name '" + account.name() + "' was in use lately; choose another");
        }
        return account;
    }

    /** Returns the account {@link AccountNames#OF_SETTINGS}, locked. Creates it if needed. */
    public static Account lockAccountOfSettings(Connection connection, Audit.Actor actor) throws SQLException {
        Optional<UUID> id = Sql.first(connection, INSERT, Sql::uuid, OF_SETTINGS, OF_SETTINGS, false, false);
        if (id.isPresent()) {
            Spaces.create(connection, OF_SETTINGS, id.get());
            Audit.recordSuccess(connection, actor, "create-account", OF_SETTINGS);
        }
        return lock(connection, OF_SETTINGS);
    }

    /**
     * Changes an account. Disabling it ends its sessions and resumable uploads; its credentials and links stop until
     * it is enabled again. Throws NOT_FOUND and MALFORMED.
     */
    public void update(String name, AccountUpdate update, Audit.Actor actor) {
        database.run(connection -> update(connection, name, update, actor));
    }

    /** Changes an account in the caller's transaction. */
    public static void update(Connection connection, String name, AccountUpdate update, Audit.Actor actor)
            throws SQLException {
        update.applyTo(connection, lock(connection, name), actor);
    }

    /**
     * Gives an account or group, and its space, another name; the same name changes nothing. Throws NOT_FOUND,
     * MALFORMED, NAME_TAKEN, FORBIDDEN for an account of the drive itself, and KEY_CONFLICT if the space is encrypted.
     */
    public static void rename(Connection connection, String name, String newName, Audit.Actor actor)
            throws SQLException {
        AccountRename.apply(connection, lockWithSpace(connection, name), newName, actor);
    }

    /** Makes all changes or none. Throws like {@link #setEmail}, {@link #update} and {@link #rename}. */
    public void edit(String name, AccountEdit edit, Audit.Actor actor) {
        database.run(connection -> {
            if (edit.name().isPresent()) {
                lockWithSpace(connection, name);  // the lock of the space comes before that of the account
            }
            if (edit.setsEmail()) {
                setEmail(connection, name, edit.email(), actor);
            }
            update(connection, name, edit.update(), actor);
            if (edit.name().isPresent()) {
                rename(connection, name, edit.name().get(), actor);
            }
        });
    }

    /**
     * Sets or removes the e-mail address, and revokes any reset link sent to the old address. Throws NOT_FOUND,
     * MALFORMED and NAME_TAKEN.
     */
    public void setEmail(String name, Optional<String> email, Audit.Actor actor) {
        database.run(connection -> setEmail(connection, name, email, actor));
    }

    /** Sets or removes the e-mail address in the caller's transaction. */
    public static void setEmail(Connection connection, String name, Optional<String> email, Audit.Actor actor)
            throws SQLException {
        Account account = lock(connection, name);
        if (email.isPresent() && email.map(Account::requireEmail).equals(account.email())) {
            return;
        }
        if (email.isPresent() && actor.isAdministrator()) {  // other people send their password with it
            RecentSignIn.require(connection, actor);
        }
        storeEmail(connection, account.id(), email, actor);
        if (email.isEmpty() && account.email().isEmpty()) {
            return;
        }
        if (email.isPresent() && !actor.account().equals(Optional.of(account.id()))) {  // it gets reset links
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
        }
        Audit.recordSuccess(connection, actor, "change-email", account.name());
        if (account.hasPassword()) {
            deleteLinks(connection, account.id());
        } else if (account.email().isPresent()) {
            deleteMailedLinks(connection, account.id());
        }
    }

    /**
     * Deletes an account or group. Throws NOT_FOUND, OBJECT_LOCKED, FOLDER_NOT_EMPTY if its space or trash contains
     * anything, and KEY_CONFLICT if it has the last key of a group's encrypted files.
     */
    public void delete(String name, Audit.Actor actor) {
        database.run(connection -> delete(connection, lockWithSpace(connection, name), actor));
    }

    /** Deletes an account or group that is locked with its space, in the caller's transaction. */
    static void delete(Connection connection, Account account, Audit.Actor actor) throws SQLException {
        SpaceDeletion.delete(connection, account.name());
        deleteWithoutSpace(connection, account, actor);
    }

    /** Deletes a locked account or group that no longer has a space. Throws KEY_CONFLICT like {@link #delete}. */
    static void deleteWithoutSpace(Connection connection, Account account, Audit.Actor actor) throws SQLException {
        AccountKeys.requireDeletable(connection, account);
        Audit.recordSuccess(connection, actor, Audit.DELETE_ACCOUNT, account.name());
        Sql.run(connection, DISABLE, account.id());
        LinkOwners.noteStopped(connection, account.id());
        Shares.deleteReceived(connection, account.id());
        Sql.run(connection, UNLINK, actor.name(), account.id());
        Sessions.signOutAll(connection, account.id(), Optional.empty());  // the cascade would deadlock with a sign-in
        Sessions.signOutCreatedBy(connection, account.id());
        Sql.run(connection, DELETE, account.id());
    }

    /** Whether a name is neither reserved nor in use, and was not in use lately. */
    public boolean mayRegister(String name) {
        return database.autocommit(connection -> AccountNames.mayRegister(connection, name));
    }

    /** Returns an account or group in the caller's transaction. Throws NOT_FOUND. */
    public static Account get(Connection connection, String name) throws SQLException {
        return find(connection, BY_NAME, name);
    }

    /** Returns an account, and locks its row until the transaction ends. Throws NOT_FOUND. */
    public static Account lock(Connection connection, String name) throws SQLException {
        return find(connection, LOCK, name);
    }

    /** Returns an account like {@link #lock}, and first stops all changes of its space. */
    public static Account lockWithSpace(Connection connection, String name) throws SQLException {
        Spaces.stopChanges(connection, get(connection, name).name());
        return lock(connection, name);
    }

    private static void storeEmail(Connection connection, UUID account, Optional<String> typed, Audit.Actor actor)
            throws SQLException {
        String email = typed.map(Account::requireEmail).orElse(null);
        if (Sql.exists(connection, BY_EMAIL, email) || Sql.exists(connection, IS_OTHER_NAME, email, account)) {
            throw NAME_TAKEN.because("another account has this e-mail address").withReason("email-taken");
        }
        Sql.run(connection, SET_EMAIL, email, account);
        Origins.replace(connection, Origins.Target.of(OriginKind.EMAIL, account), typed.isPresent(), actor);
    }

    private Optional<Account> first(String sql, Object key) {
        return database.first(sql, Accounts::account, key);
    }

    private static Account find(Connection connection, String sql, String name) throws SQLException {
        return Sql.first(connection, sql, Accounts::account, Account.parseName(name).orElse(""))
                .orElseThrow(() -> NOT_FOUND.because("there is no account or group '" + name + "'"));
    }

    public static void deleteMailedLinks(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_LINKS + " AND name = ?", account, Credential.MAILED_LINK);
    }

    public static void deleteLinks(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_LINKS, account);
    }

    private static Account account(ResultSet row) throws SQLException {
        return new Account(row.getObject("account", UUID.class), row.getString("name"), row.getString("display_name"),
                row.getBoolean("is_group"), row.getBoolean("is_administrator"), row.getBoolean("is_disabled"),
                row.getBoolean("has_password"), List.of((String[]) row.getArray("members").getArray()),
                Instants.instant(row, "created_at"), Optional.ofNullable(row.getString("email")),
                row.getBoolean("has_second_factor"));
    }
}

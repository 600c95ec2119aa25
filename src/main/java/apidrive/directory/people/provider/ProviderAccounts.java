package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.ExternalSignIn;
import com.google.common.collect.Sets;

/** Turns the people whom a provider has authenticated into accounts. Thread-safe. */
public final class ProviderAccounts {
    private static final String IS_CLAIMED = "SELECT FROM directory.account WHERE NOT is_group LIMIT 1";
    /** An account that belongs to another person of this provider is no reason to wait. */
    private static final String NAMESAKE = """
            SELECT name FROM directory.account, (SELECT ?::text) AS given (wanted)
             WHERE NOT is_group AND (name = wanted OR email = ?) AND NOT EXISTS (
                   SELECT FROM directory.provider_link WHERE account = account.account AND kind = ? AND issuer = ?)
            """;
    /** Finds a person whom the other provider knows, also if the account has another address by now. */
    private static final String KNOWN_TO_OTHER = """
            SELECT name FROM directory.provider_link AS other, (SELECT ?::text, ?::text, ?::text, ?::text)
                   AS given (wanted, address, own_kind, own_issuer)
             WHERE kind <> own_kind AND (lower(name) = wanted OR email = address)
               AND (account IS NOT NULL OR linked_by IS NOT NULL) AND NOT EXISTS (
                   SELECT FROM directory.provider_link
                    WHERE account = other.account AND kind = own_kind AND issuer = own_issuer)""";
    /** An address that the owner has entered is not verified, so any account could claim that of a colleague. */
    private static final String LIKELY_OWN = NAMESAKE + """
            AND (name = wanted OR NOT EXISTS (
                 SELECT FROM directory.origin
                  WHERE kind = 'email' AND person = account.account AND actor IN (account.name, '%s')))
            ORDER BY name = wanted DESC""".formatted(Subjects.EVERYBODY);
    private static final String SET_SIGNED_IN =
            "UPDATE directory.provider_link SET signed_in_at = now() WHERE kind = ? AND account = ?";
    private static final String IS_LINKED = """
            SELECT FROM directory.provider_link JOIN directory.provider USING (kind, issuer)
             WHERE kind = ? AND account = ? AND NOT is_off FOR NO KEY UPDATE OF provider""";

    private final Database database;

    public ProviderAccounts(Database database) {
        this.database = database;
    }

    /**
     * Returns the account of a person who is signing in; creates it at the first sign-in. Its groups, its rights, its
     * names and its address follow the provider, and its credentials resume.
     *
     * <p>Throws FORBIDDEN, with a reason for the person, if the drive is not claimed, the person lacks the required
     * group, the account is disabled or was unlinked or deleted, or an account that is not linked has the person's
     * name or address. In the last cases, the person waits in {@link ProviderLinks#all} for an administrator.
     */
    public Account admit(Provider provider, Person person, String client) {
        if (database.first(IS_CLAIMED, _ -> true).isEmpty()) {
            throw FORBIDDEN.because("this drive has no account yet; create the first one with the admin link");
        }
        ImportedLinks.learnSubject(database, provider.kind(), person);
        if (!provider.groups().admits(person.groups())) {
            update(provider, person);
            throw FORBIDDEN.because("only members of the group '" + provider.groups().required().orElseThrow().name()
                    + "' can use this drive; ask an administrator").withReason("not-in-required-group");
        }
        Renames.follow(database, provider, person, client);
        Account account = database.inTransaction(connection -> admit(connection,
                ProviderRow.lockActive(connection, provider, person), person, client))
                .orElseThrow(() -> FORBIDDEN.because("this drive may have an account for you already, or had one; ask "
                        + "an administrator to link it to " + provider.name() + ", then sign in again")
                        .withReason("account-not-linked"));
        if (account.isDisabled()) {
            throw FORBIDDEN.because("this account is disabled").withReason("account-disabled");
        }
        return account;
    }

    private static Optional<Account> admit(Connection connection, ProviderRow provider, Person person, String client)
            throws SQLException {
        Follower follower = Follower.of(connection, provider, client);
        Link link = follower.store(person);
        if (link.account().isEmpty() && (link.linkedBy().isPresent() || find(connection, NAMESAKE, link).isPresent()
                || find(connection, KNOWN_TO_OTHER, link).isPresent())) {
            Audit.add(connection, follower.actor(), "sign-in", person.name(), "waits for a link");
            return Optional.empty();
        }
        Account account = follower.follow(link.account().isPresent() ? link : follower.createAccount(person));
        if (!account.isDisabled()) {
            Sql.run(connection, SET_SIGNED_IN, provider.kind().text(), account.id());
            Pauses.restart(connection, account.id());
        }
        return Optional.of(account);
    }

    /**
     * Opens a session for an account that {@link #admit} has just returned. Throws FORBIDDEN if the provider was
     * turned off or the account was unlinked or disabled meanwhile.
     */
    public Sessions.Opened open(ProviderKind kind, Account account, Sessions.Device device) {
        return database.inTransaction(connection -> {
            Accounts.lock(connection, account.name());
            if (!Sql.exists(connection, IS_LINKED, kind.text(), account.id())) {
                throw FORBIDDEN.because("single sign-on has just been changed or turned off");
            }
            return ExternalSignIn.openByProvider(connection, account, kind.text(), device);
        });
    }

    /**
     * Makes a linked account follow the provider without a sign-in; does nothing for any other person. A person who
     * lacks the required group loses all that the provider has given. Throws FORBIDDEN if the provider is turned off.
     */
    public void update(Provider provider, Person person) {
        Renames.follow(database, provider, person, null);
        database.run(connection -> {
            ProviderRow row = ProviderRow.lockActive(connection, provider, person);
            if (Link.find(connection, provider.kind(), person.subject()).flatMap(Link::account).isPresent()) {
                Follower follower = Follower.of(connection, row, null);
                follower.follow(follower.store(person));
            }
        });
    }

    /** Returns the ids of the groups of the drive that a link has given, and that these facts would take away. */
    public Set<UUID> lostGroups(Link link, Person person) {
        return Sets.difference(link.given().groups(), Set.copyOf(
                database.autocommit(connection -> new Mappings(connection, link.kind()).targets(person.groups()))));
    }

    static Optional<String> suggestAccount(Connection connection, Link link) throws SQLException {
        return find(connection, LIKELY_OWN, link);
    }

    private static Optional<String> find(Connection connection, String sql, Link link) throws SQLException {
        Person person = link.person();
        return Sql.first(connection, sql, row -> row.getString(1), Names.stem(person), person.email().orElse(null),
                link.kind().text(), person.issuer());
    }
}

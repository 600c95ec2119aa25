package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toSet;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.LdapAccounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.signin.ExternalSignIn;

/** Makes accounts and groups follow a provider, within one transaction. */
record Follower(Connection connection, ProviderRow provider, Audit.Actor actor) {
    /** The actor in the audit log. No account can have this name. */
    static final String ACTOR = "single sign-on";
    private static final int MAX_WAITING = 1_000;  // people who never had an account; the oldest make room
    private static final int MAX_LINKS = 100_000;  // as many as registration allows

    private static final String STORE = """
            INSERT INTO directory.provider_link (kind, issuer, subject, name, display_name, email, groups, group_ids)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (kind, issuer, subject) DO UPDATE
               SET name = excluded.name, display_name = excluded.display_name, email = excluded.email,
                   groups = excluded.groups, group_ids = excluded.group_ids, seen_at = now()""";
    private static final String DELETE_SURPLUS = """
            DELETE FROM directory.provider_link WHERE (kind, issuer, subject) IN (
                SELECT kind, issuer, subject FROM directory.provider_link
                 WHERE account IS NULL AND linked_by IS NULL AND kind = ? ORDER BY seen_at DESC OFFSET ?)""";
    private static final String COUNT_LINKS = "SELECT count(*) FROM directory.provider_link";
    private static final String SET_ACCOUNT = """
            UPDATE directory.provider_link
               SET account = ?::uuid, linked_by = ?, memberships = '{}', made_administrator = false,
                   signed_in_at = NULL
             WHERE kind = ? AND issuer = ? AND subject = ?""";
    private static final String SET_GIVEN = """
            UPDATE directory.provider_link SET memberships = ?, made_administrator = ?
             WHERE kind = ? AND account = ?""";
    private static final String MAPPED = """
            SELECT team.account, team.name, space, member IS NOT NULL, EXISTS (
                       SELECT FROM directory.provider_link WHERE account = me.id AND team.account = ANY (memberships))
              FROM (SELECT ?::uuid) AS me (id) CROSS JOIN directory.account AS team
              JOIN directory.space USING (account)
              LEFT JOIN directory.membership ON (member, membership.group_id) = (me.id, team.account)
             WHERE team.account = ANY (?) ORDER BY 2""";
    /** A membership stays while the other provider gives it too. */
    private static final String LOST = """
            SELECT name FROM directory.account AS team WHERE account = ANY (?) AND account <> ALL (?) AND NOT EXISTS (
                SELECT FROM directory.provider_link
                 WHERE account = ? AND kind <> ? AND team.account = ANY (memberships))""";
    private static final String APPOINTED_BY_OTHER =
            "SELECT FROM directory.provider_link WHERE account = ? AND kind <> ? AND made_administrator";

    /** A group that the provider lists for an account. It {@code isGiven} if either provider has added the member. */
    private record Mapped(UUID id, String name, int space, boolean isMember, boolean isGiven) {
    }

    /** {@code client} is the address of the person who signs in; null for a job. */
    static Follower of(Connection connection, ProviderRow provider, String client) {
        return new Follower(connection, provider, new Audit.Actor(ACTOR, client));
    }

    /** Stores what the provider says of a person, and returns the link. */
    Link store(Person person) throws SQLException {
        Sql.run(connection, STORE, kind(), provider.issuer(), person.subject(), person.name(),
                person.displayName().orElse(null), person.email().orElse(null),
                Sql.array(connection, "text", person.groups(), Group::name),
                Sql.array(connection, "text", person.groups(), Group::id));
        Sql.run(connection, DELETE_SURPLUS, kind(), MAX_WAITING);
        return Link.find(connection, provider.kind(), person.subject()).orElseThrow();
    }

    /** Creates and links an account; a number is added to a name that is in use. Throws FORBIDDEN. */
    Link createAccount(Person person) throws SQLException {
        if (Sql.first(connection, COUNT_LINKS, row -> row.getLong(1)).orElseThrow() > MAX_LINKS) {
            throw FORBIDDEN.because("this drive has too many accounts; ask an administrator");
        }
        String wanted = Names.ofPerson(person);
        String name = AccountNames.mayRegister(connection, wanted) && !AccountNames.isAddress(connection, wanted)
                ? wanted : AccountNames.freeName(connection, Names.stem(person));
        Account account = Accounts.create(connection,
                Accounts.Draft.person(name, person.displayName(), Optional.empty()), actor);
        Origins.setProvider(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), provider.id());
        return setAccount(person, Optional.of(account.id()), Optional.empty());
    }

    /** Links an account, or removes the link. The account keeps its groups and rights. */
    Link setAccount(Person person, Optional<UUID> account, Optional<String> linkedBy) throws SQLException {
        Sql.run(connection, SET_ACCOUNT, account.orElse(null), linkedBy.orElse(null), kind(), provider.issuer(),
                person.subject());
        if (account.isPresent()) {
            Pauses.restart(connection, account.get());
        }
        return Link.find(connection, provider.kind(), person.subject()).orElseThrow();
    }

    /** Updates the groups, the rights, the display name and the address of a linked account, and returns it. */
    Account follow(Link link) throws SQLException {
        Account account = Accounts.get(connection, link.account().orElseThrow());
        Person person = link.person();
        Set<Group> groups = groupsOf(person);
        createGroups(groups);
        Set<UUID> memberships = followGroups(account, groups, link.given(), Set.of());
        boolean madeAdministrator = followAdministrators(account, groups, link.given());
        Sql.run(connection, SET_GIVEN, array("uuid", memberships), madeAdministrator, kind(), account.id());
        if (provider.kind() == ProviderKind.LDAP && account.hasPassword()) {
            LdapAccounts.removePassword(connection, account, actor);
        }
        return ExternalSignIn.setProfile(connection, account.name(), person.displayName(), person.email(), actor);
    }

    /** Applies a changed mapping. What the provider last said may be old, so this undoes no change by hand. */
    void followMapping(Link link) throws SQLException {
        Account account = Accounts.get(connection, link.account().orElseThrow());
        Link.Given given = link.given();
        Sql.run(connection, SET_GIVEN, array("uuid", followGroups(account, groupsOf(link.person()), given,
                given.groups())), given.isAdministrator(), kind(), account.id());
    }

    private Set<Group> groupsOf(Person person) {
        return provider.groups().admits(person.groups()) ? person.groups() : Set.of();
    }

    private void createGroups(Set<Group> groups) throws SQLException {
        for (Group group : mappings().undecided(groups).stream().sorted(comparing(Group::name)).toList()) {
            if (provider.groups().creates(group) && !Names.isId(group.name()) && !hasLocalNamesake(group)
                    && mappings().haveRoom()) {
                Accounts.Draft draft = Accounts.Draft.group(AccountNames.freeName(connection, group.name()),
                        Names.displayName(group.name()));
                mappings().add(group, Accounts.create(connection, draft, actor).id());
            }
        }
    }

    /** An administrator then decides whether the provider's people join the group that exists, or a new one. */
    private boolean hasLocalNamesake(Group group) throws SQLException {
        Optional<String> name = AccountNames.derive(group.name());
        return name.isPresent() && !AccountNames.isFree(connection, name.get()) && !mappings().hasTarget(name.get());
    }

    /** Returns the groups that the provider has given; a membership that was made by hand is none of them. */
    private Set<UUID> followGroups(Account account, Set<Group> groups, Link.Given given, Set<UUID> skipped)
            throws SQLException {
        Array targets = array("uuid", mappings().targets(groups));
        for (String lost : Sql.rows(connection, LOST, row -> row.getString(1), array("uuid", given.groups()), targets,
                account.id(), kind())) {
            Members.set(connection, lost, account.name(), Optional.empty(), actor);
        }
        // Only now, because the person has also left restricted folders, which the provider may give by themselves.
        List<Mapped> mapped = Sql.rows(connection, MAPPED, row -> new Mapped(row.getObject(1, UUID.class),
                row.getString(2), row.getInt(3), row.getBoolean(4), row.getBoolean(5)), account.id(), targets);
        for (Mapped group : mapped) {
            if (!group.isMember() && !skipped.contains(group.id())) {
                Members.add(connection, group.name(), account.name(), actor);
                Origins.setProvider(connection, new Origins.Target(OriginKind.MEMBER, account.id(),
                        Optional.of(group.space())), provider.id());
            }
        }
        return mapped.stream().filter(group -> group.isGiven() || !group.isMember()).map(Mapped::id).collect(toSet());
    }

    /** Returns whether the account has its rights from the provider. The last administrator of a drive stays one. */
    private boolean followAdministrators(Account account, Set<Group> groups, Link.Given given) throws SQLException {
        if (provider.groups().appoints(groups)) {
            if (!account.isAdministrator() && !provider.isOff()) {
                Accounts.update(connection, account.name(), AccountUpdate.ofAdministrator(true), actor);
                Origins.setProvider(connection, Origins.Target.of(OriginKind.ADMINISTRATOR, account.id()),
                        provider.id());
                return true;
            }
            return given.isAdministrator() || isAppointedByOther(account);
        }
        if (!given.isAdministrator() || !account.isAdministrator() || isAppointedByOther(account)) {
            return false;
        }
        if (!Link.hasOtherAdministrator(connection, account.name())) {
            return true;
        }
        Accounts.update(connection, account.name(), AccountUpdate.ofAdministrator(false), actor);
        return false;
    }

    private boolean isAppointedByOther(Account account) throws SQLException {
        return Sql.exists(connection, APPOINTED_BY_OTHER, account.id(), kind());
    }

    private Mappings mappings() {
        return new Mappings(connection, provider.kind());
    }

    private String kind() {
        return provider.kind().text();
    }

    private Array array(String type, Collection<?> values) throws SQLException {
        return connection.createArrayOf(type, values.toArray());
    }
}

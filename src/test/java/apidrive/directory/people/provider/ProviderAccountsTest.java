package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SECOND_FACTOR;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;
import static apidrive.directory.people.provider.ProviderKind.LDAP;
import static apidrive.directory.people.provider.ProviderKind.OIDC;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.people.account.AccountLock;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.FactorRequirement;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.factor.SecondFactors;
import apidrive.directory.people.review.Reviews;
import apidrive.directory.people.signin.ExternalSignIn;
import apidrive.directory.people.signin.Passwords;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How accounts and groups follow a provider. Runs without a node. */
class ProviderAccountsTest {
    private static final String CLIENT = "127.0.0.1/32";
    private static final String ISSUER = "https://id.example.org";
    private static final Audit.Actor OPERATOR = new Audit.Actor("operator", CLIENT);
    private static final Sessions.Device BROWSER = new Sessions.Device(Sessions.Kind.BROWSER, CLIENT, "test");
    private static final Provider PROVIDER = provider(ISSUER, Optional.empty());

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Accounts accounts = new Accounts(runner);
    private final Providers providers = new Providers(runner, new MasterKey(new byte[32]));
    private final ProviderAccounts people = new ProviderAccounts(runner);
    private final ProviderLinks links = new ProviderLinks(runner);
    private final Passwords passwords = new Passwords(runner, Instant::now,
            (typed, named, password, client) -> Optional.empty(),
            new SecondFactors(runner, new MasterKey(new byte[32]), Instant::now),
            new PasswordThrottle(runner, Instant::now));
    private Audit.Actor root;

    @BeforeEach
    void setUp() {
        root = localAdministrator("root", OPERATOR);
        providers.save(PROVIDER, root);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void the_first_sign_in_creates_the_account_and_its_groups() {
        Account ada = admit("1", "Ada@example.org", "/Sales/Europe", "admins", "0b1c2d3e-0000-4000-8000-123456789abc");

        assertThat(ada.name()).isEqualTo("ada@example.org");
        assertThat(ada.isAdministrator()).isTrue();
        assertThat(accounts.all().filter(Account::isGroup).map(Account::name)).containsExactly("sales-europe");
        assertThat(accounts.get("sales-europe").members()).containsExactly("ada@example.org");
        assertThat(database.texts("SELECT secret FROM directory.provider")).singleElement().asString()
                .doesNotContain("hush");
    }

    @Test
    void the_long_name_of_a_group_is_cut_between_two_characters() {
        admit("1", "ada", "x".repeat(63) + "\uD83D\uDE80");

        assertThat(accounts.all().filter(Account::isGroup).map(Account::displayName)).containsExactly("x".repeat(63));
    }

    @Test
    void openid_connect_brings_its_own_second_factor_but_a_cloud_does_not() {
        Account ada = admit("1", "ada");
        FactorRequirement.EVERYBODY.save(runner, root);

        Sessions.Opened session = openSession(ada);

        assertThat(new Sessions(runner).authenticate(session.secret().text())).isPresent();
        assertThatThrownBy(() -> localAdministrator("ben", OPERATOR)).matches(SECOND_FACTOR::matches);
    }

    @Test
    void takes_away_only_what_the_provider_has_given() {
        admit("1", "ada", "sales", "admins");
        accounts.create(new Accounts.Draft("chess", Optional.empty(), true, false, Optional.empty()), root);
        new Members(runner).add("chess", "ada", root);

        Account ada = admit("1", "ada", "design");

        assertThat(ada.isAdministrator()).isFalse();
        assertThat(groupsOf("ada")).containsExactly("chess", "design");
    }

    @Test
    void a_new_person_does_not_get_the_name_of_an_account_that_was_just_deleted() {
        localAdministrator("ada", root);
        accounts.delete("ada", root);

        assertThat(admit("1", "Ada").name()).isEqualTo("ada2");
    }

    @Test
    void a_user_name_that_is_the_address_of_another_account_is_not_taken_over() {
        accounts.create(Accounts.Draft.person("boss", Optional.empty(), Optional.of("ceo@example.org")), root);

        assertThat(admit("1", "CEO@example.org").name()).isEqualTo("ceo");
    }

    @Test
    void a_name_from_the_provider_follows_it_where_that_is_possible() {
        Stream.of("ada", "bob", "eve", "kim").forEach(name -> admit(name + "-id", name));
        runner.run(connection -> Accounts.rename(connection, "bob", "chosen", root));
        database.update("UPDATE directory.space SET key_id = decode(md5(''), 'hex') WHERE name = 'eve'");

        assertThat(admit("ada-id", "Ada King").name()).isEqualTo("ada king");
        assertThat(admit("kim-id", "ada").name()).isEqualTo("kim");
        assertThat(admit("ada-id", "ada").name()).isEqualTo("ada");
        assertThat(admit("ada-id", "root").name()).isEqualTo("ada");
        assertThat(admit("bob-id", "robert").name()).isEqualTo("chosen");
        assertThat(admit("eve-id", "eva").name()).isEqualTo("eve");
    }

    @Test
    void a_flood_of_the_audit_log_does_not_free_a_deleted_name() {
        Audit.Actor thief = Audit.Actor.of(
                accounts.create(Accounts.Draft.person("ada", Optional.empty(), Optional.empty()), root), "192.0.2.1");
        database.execute("""
                INSERT INTO directory.audit (actor, action, subject, outcome)
                SELECT 'ada', 'delete-account', 'group', 'done' FROM generate_series(1, 5000)""");

        accounts.delete("ada", thief);

        assertThat(admit("1", "Ada").name()).isEqualTo("ada2");
    }

    @Test
    void a_deleted_account_comes_back_only_through_an_administrator() {
        admit("1", "ada", "sales");
        accounts.delete("ada", root);

        assertThatThrownBy(() -> admit("1", "ada", "sales")).matches(FORBIDDEN::matches);

        links.link(OIDC, "1", Optional.empty(), root);
        assertThat(groupsOf(admit("1", "ada", "sales").name())).containsExactly("sales");
    }

    @Test
    void the_subject_identifies_a_person_whose_name_and_address_change() {
        Account first = admit("1", "ada");

        Account renamed = admit("1", "lovelace");
        Account successor = admit("2", "ada");

        assertThat(renamed.id()).isEqualTo(first.id());
        assertThat(renamed.email()).contains("lovelace@example.org");
        assertThat(successor.name()).isEqualTo("ada2");
    }

    @Test
    void an_equal_name_or_address_waits_until_an_administrator_links_it() {
        accounts.create(Accounts.Draft.person("ada", Optional.empty(), Optional.of("countess@example.org")), root);

        assertThatThrownBy(() -> admit("1", "ada", "sales")).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> admit("2", "countess")).matches(FORBIDDEN::matches);
        assertThat(links.all(OIDC).map(links::suggestAccount)).containsExactly(Optional.of("ada"), Optional.of("ada"));
        links.link(OIDC, "2", Optional.empty(), root);
        assertThat(admit("2", "countess").email()).isEmpty();
        links.link(OIDC, "1", Optional.of("ada"), root);

        assertThat(groupsOf("ada")).containsExactly("sales");
        assertThat(admit("1", "ada").name()).isEqualTo("ada");
        links.unlink(OIDC, "1", root);
        assertThatThrownBy(() -> admit("1", "ada")).matches(FORBIDDEN::matches);
    }

    @Test
    void another_issuer_does_not_get_the_accounts_of_the_first() {
        admit("1", "ada");
        Provider other = provider("https://other.example.org", Optional.empty());
        providers.save(other, root);

        assertThatThrownBy(() -> admit(other, new Person(other.issuer(), "1", "ada", Optional.empty(),
                Optional.empty(), Set.of()))).hasMessageContaining("link it");
        assertThatThrownBy(() -> admit("1", "ada")).matches(FORBIDDEN::matches);
    }

    @Test
    void a_person_without_the_required_group_is_refused_and_loses_the_groups() {
        Provider strict = provider(ISSUER, Optional.of("staff"));
        providers.save(strict, root);
        admit(strict, person("1", "ada", "staff", "sales"));

        assertThatThrownBy(() -> admit(strict, person("1", "ada", "sales")))
                .matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> admit(strict, person("2", "bob"))).matches(FORBIDDEN::matches);
        assertThat(groupsOf("ada")).isEmpty();
        assertThat(accounts.findByName("bob")).isEmpty();
    }

    @Test
    void sign_on_never_claims_a_drive() {
        accounts.delete("root", OPERATOR);

        assertThatThrownBy(() -> admit("1", "ada", "admins")).matches(FORBIDDEN::matches);
        assertThat(accounts.all()).isEmpty();
    }

    @Test
    void the_last_administrator_stays_and_cannot_remove_their_only_way_in() {
        Audit.Actor ada = actor(openSession(admit("1", "ada", "admins")));
        accounts.delete("root", ada);

        assertThat(admit("1", "ada").isAdministrator()).isTrue();
        assertThatThrownBy(() -> providers.delete(OIDC, ada)).matches(WOULD_LOCK_OUT::matches);
        assertThatThrownBy(() -> links.unlink(OIDC, "1", ada)).matches(WOULD_LOCK_OUT::matches);
        admit("2", "bob", "admins");
        assertThat(admit("1", "ada").isAdministrator()).isFalse();
    }

    @Test
    void the_provider_goes_on_when_its_administrator_leaves() {
        Audit.Actor ada = actor(openSession(admit("1", "ada", "admins")));

        accounts.delete("root", ada);

        assertThat(admit("2", "bob").name()).isEqualTo("bob");
        assertThat(accounts.get("ada").isAdministrator()).isTrue();
    }

    @Test
    void the_provider_and_its_people_go_on_when_its_administrator_is_locked() {
        Sessions.Opened ada = signIn(PROVIDER, "ada", "admins");

        new AccountLock(runner).apply("root", actor(ada));

        assertThat(works(ada)).isTrue();
        assertThat(works(signIn(PROVIDER, "bob"))).isTrue();
        assertThat(reviewOf("root")).contains("provider Example", "administrator ada", "account bob");
    }

    @Test
    void a_provider_does_not_enable_a_leaver_who_was_locked() {
        admit("1", "ada");
        Leavers leavers = new Leavers(runner, PROVIDER);
        leavers.disable("1");
        new AccountLock(runner).apply("ada", root);

        leavers.enable("1");

        assertThat(accounts.get("ada").isDisabled()).isTrue();
    }

    @Test
    void the_review_shows_an_account_that_was_linked_to_another_person_for_a_while() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        localAdministrator("wanda", OPERATOR);
        links.add(OIDC, person("thief", "thief"));
        links.link(OIDC, "thief", Optional.of("wanda"), victim);
        links.unlink(OIDC, "thief", victim);

        assertThat(reviewOf("victim")).contains("account wanda");
    }

    @Test
    void a_linked_account_cannot_sign_in_with_a_cloud() {
        Account ada = admit("1", "ada");

        assertThatThrownBy(() -> runner.run(connection -> ExternalSignIn.open(connection, ada, "Box", BROWSER)))
                .matches(FORBIDDEN::matches);
    }

    @Test
    void leaves_the_memberships_and_rights_that_were_given_by_hand() {
        admit("1", "ada");
        admit("2", "bob", "sales");
        new Members(runner).add("sales", "ada", root);
        accounts.update("ada", new AccountUpdate(Optional.empty(), Optional.of(true), Optional.empty()), root);

        admit("1", "ada", "sales", "admins");

        assertThat(admit("1", "ada").isAdministrator()).isTrue();
        assertThat(groupsOf("ada")).containsExactly("sales");
    }

    @Test
    void an_address_from_a_provider_resets_no_password() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        links.add(OIDC, person("1", "thief"));
        links.link(OIDC, "1", Optional.of("victim"), victim);
        providers.delete(OIDC, victim);
        accounts.setEmail("victim", Optional.of("Thief@example.org"), victim);  // no change
        assertThat(accounts.findByEmail("thief@example.org")).isPresent();
        assertThat(accounts.findByResetEmail("thief@example.org")).isEmpty();

        accounts.setEmail("victim", Optional.empty(), root);
        accounts.setEmail("victim", Optional.of("thief@example.org"), root);
        assertThat(accounts.findByResetEmail("thief@example.org")).isPresent();
    }

    @Test
    void claiming_the_address_of_a_colleague_gives_no_suggestion_and_no_rights() {
        Account intern = accounts.create(Accounts.Draft.person("intern", Optional.empty(), Optional.empty()), root);
        Sessions.Opened session = runner.inTransaction(one -> ExternalSignIn.open(one, intern, "test", BROWSER));
        String token = token(session);
        accounts.setEmail("intern", Optional.of("cto@example.org"), actor(session));
        assertThatThrownBy(() -> admit("1", "cto", "admins")).matches(FORBIDDEN::matches);

        assertThat(links.all(OIDC).map(links::suggestAccount)).containsExactly(Optional.empty());
        links.link(OIDC, "1", Optional.of("intern"), root);

        assertThat(accounts.get("intern").isAdministrator()).isTrue();
        assertThat(new Credentials(runner).authenticate(token).orElseThrow().isAdministrator()).isFalse();
    }

    @Test
    void the_review_shows_the_members_that_a_deleted_provider_added() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        admit("1", "accomplice", "staff");
        ProviderGroups groups = new ProviderGroups(runner);
        assertThatThrownBy(() -> groups.map(OIDC, Group.named("staff"), Optional.of("\0"), victim))
                .matches(MALFORMED::matches);
        groups.map(OIDC, Group.named("staff"), Optional.of("finance"), victim);
        providers.delete(OIDC, victim);

        assertThat(reviewOf("victim")).contains("member accomplice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"admit", "open", "leave a group", "disable"})
    void waiting_for_one_account_delays_no_other_sign_in(String step) throws SQLException {
        Account eve = admit("eve", "eve", "sales");
        CompletableFuture<Void> waiting;
        try (Connection holder = database.runner().getConnection()) {
            holder.setAutoCommit(false);
            Accounts.lock(holder, "eve");
            waiting = Background.run(switch (step) {
                case "admit" -> () -> admit("eve", "eve", "sales");
                case "open" -> () -> openSession(eve);
                case "disable" -> () -> new Leavers(runner, PROVIDER).disable("eve");
                default -> () -> people.update(PROVIDER, person("eve", "eve"));
            });
            awaitBlocked();

            database.execute("SELECT FROM directory.provider FOR NO KEY UPDATE NOWAIT");
            assertThat(works(signIn(PROVIDER, "ada", "sales"))).isTrue();
            holder.rollback();
        }
        waiting.join();
    }

    @Test
    void the_review_shows_what_a_provider_adds_after_its_administrator_has_left() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        providers.save(PROVIDER, localAdministrator("helper", victim));
        accounts.delete("helper", victim);
        admit("1", "accomplice", "finance");
        providers.delete(OIDC, victim);

        assertThat(reviewOf("victim")).contains("account accomplice", "member accomplice");
    }

    @Test
    void used_sessions_do_not_push_out_the_last_sign_in() {
        Sessions.Opened owner = signIn(PROVIDER, "ada");
        addOlderSessions("ada", 999);

        signIn(PROVIDER, "ada");

        assertThat(works(owner)).isTrue();
    }

    @Test
    void a_sign_in_does_not_wait_for_a_surplus_session_that_is_in_use() throws SQLException {
        signIn(PROVIDER, "ada");
        addOlderSessions("ada", 999);
        try (Connection request = database.runner().getConnection()) {
            request.setAutoCommit(false);
            Sql.run(request, "SELECT FROM directory.session FOR KEY SHARE");

            assertThat(Background.supply(() -> signIn(PROVIDER, "ada")))
                    .succeedsWithin(Duration.ofSeconds(20));
            request.rollback();
        }
        signIn(PROVIDER, "ada");

        assertThat(database.number("SELECT count(*) FROM directory.session WHERE name = 'ada'")).isEqualTo(1_000);
    }

    @Test
    void the_deletion_of_an_account_lets_a_running_sign_in_finish() throws SQLException {
        localAdministrator("ada", OPERATOR);
        setPassword("ada", OPERATOR);
        try (Connection signIn = database.runner().getConnection()) {
            signIn.setAutoCommit(false);
            Sql.run(signIn, "SELECT FROM directory.credential WHERE kind = 'password' FOR NO KEY UPDATE");
            CompletableFuture<Void> deleted = Background.run(() -> accounts.delete("ada", root));
            awaitBlocked();

            Sql.run(signIn, "SELECT FROM directory.account FOR KEY SHARE");  // as the insert of its session does
            signIn.commit();

            assertThat(deleted).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void the_review_shows_the_members_of_a_provider_that_another_administrator_has_changed_since() {
        Audit.Actor robbed = localAdministrator("robbed", OPERATOR);
        new ProviderGroups(runner).map(OIDC, Group.named("thieves"), Optional.of("board"), robbed);
        new ProviderGroups(runner).map(OIDC, Group.named("other"), Optional.empty(), root);
        admit("1", "eve", "thieves");

        assertThat(reviewOf("robbed")).contains("member eve", "account eve");
    }

    @Test
    void waiting_people_do_not_push_out_a_person_whose_account_was_deleted() {
        admit("1", "ada");
        accounts.delete("ada", root);
        database.update("""
                INSERT INTO directory.provider_link (kind, issuer, subject, name, groups)
                SELECT 'oidc', ?, 'waiting' || generate_series(1, 1000), 'waiting', '{}'""", ISSUER);
        admit("2", "bob");

        assertThatThrownBy(() -> admit("1", "ada")).matches(FORBIDDEN::matches);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_person_of_one_provider_gets_no_second_account_through_the_other(boolean isDeleted) {
        Provider ldap = withServer(LDAP, "good");
        providers.save(ldap, root);
        accounts.setEmail("ada", Optional.empty(), actor(signIn(ldap, "ada")));
        if (isDeleted) {
            accounts.delete("ada", root);
        }
        Person twin = new Person(ISSUER, "1", "lovelace", Optional.empty(), Optional.of("ada@example.org"), Set.of());

        assertThatThrownBy(() -> admit(PROVIDER, twin)).matches(FORBIDDEN::matches);
    }

    private void addOlderSessions(String name, int count) {
        database.update("""
                INSERT INTO directory.session (id, hash, kind, account, name, client, user_agent, created_at, max_idle,
                                               ends_at)
                SELECT gen_random_uuid(), '', 'program', account, name, client, '', created_at - interval '1 hour',
                       max_idle, ends_at
                  FROM directory.session, generate_series(1, ?) WHERE name = ?""", count, name);
    }

    private Sessions.Opened signIn(Provider provider, String name, String... groups) {
        return people.open(provider.kind(), admit(provider, person(name, name, groups)), BROWSER);
    }

    private void awaitBlocked() {
        await().until(() -> database.lockWaiters() > 0);
    }

    private Sessions.Opened setPassword(String name, Audit.Actor creator) {
        return passwords.useLink(passwords.links().create(name, creator).token().text(),
                "ladder violet quarry mint", Optional.empty(), BROWSER);
    }

    private String token(Sessions.Opened session) {
        Identity owner = session.identity();
        return new Credentials(runner).create(owner.requireSession(), new Credential.Draft(owner.account(),
                Credential.Kind.TOKEN, "test", true, Optional.empty()), Audit.Actor.of(accounts.get(owner.name()),
                CLIENT)).text();
    }

    private boolean works(Sessions.Opened session) {
        return new Sessions(runner).authenticate(session.secret().text()).isPresent();
    }

    private static Provider withServer(ProviderKind kind, String server) {
        return new Provider(kind, "Example", ISSUER, new Document().with(kind == OIDC ? "ClientId" : "Url", server),
                PROVIDER.secret(), PROVIDER.groups());
    }

    private Audit.Actor localAdministrator(String name, Audit.Actor creator) {
        Account account =
                accounts.create(new Accounts.Draft(name, Optional.empty(), false, true, Optional.empty()), creator);
        return actor(runner.inTransaction(connection -> ExternalSignIn.open(connection, account, "test", BROWSER)));
    }

    private static Audit.Actor actor(Sessions.Opened session) {
        Identity identity = session.identity();
        return new Audit.Actor(identity.name(), CLIENT, identity.account(), identity.session(), Optional.empty(),
                identity.isAdministrator());
    }

    private Account admit(String subject, String name, String... groups) {
        return admit(PROVIDER, person(subject, name, groups));
    }

    private Account admit(Provider provider, Person person) {
        return people.admit(provider, person, CLIENT);
    }

    private List<String> groupsOf(String name) {
        return accounts.all().filter(group -> group.members().contains(name)).map(Account::name).toList();
    }

    /** Returns the kind and name of each item that an administrator sees in the review of an account. */
    private List<String> reviewOf(String name) {
        Reviews.Query all = new Reviews.Query(Optional.of(name), Optional.empty(), Instant.EPOCH, List.of());
        return new Reviews(runner, null).page(all, Long.MAX_VALUE, RowsOnly.ADMINISTRATOR).stream()
                .map(item -> item.kind().text() + " " + item.name().orElse("")).toList();
    }

    private static Person person(String subject, String name, String... groups) {
        return new Person(ISSUER, subject, name, Optional.of(name), Optional.of(name + "@example.org"),
                Stream.of(groups).map(Group::named).collect(toSet()));
    }

    private static Provider provider(String issuer, Optional<String> required) {
        return new Provider(OIDC, "Example", issuer, new Document(), Optional.of("hush"),
                new GroupRules(required.map(Group::named), Optional.of(Group.named("admins")), true, ""));
    }

    private Sessions.Opened openSession(Account account) {
        return people.open(OIDC, account, BROWSER);
    }
}

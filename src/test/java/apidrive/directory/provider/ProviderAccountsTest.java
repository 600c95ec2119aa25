package apidrive.directory.provider;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SECOND_FACTOR;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;
import static apidrive.directory.provider.ProviderKind.LDAP;
import static apidrive.directory.provider.ProviderKind.OIDC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Document;
import apidrive.directory.Spaces;
import apidrive.directory.account.Account;
import apidrive.directory.account.AccountUpdate;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Credential;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.ExternalSignIn;
import apidrive.directory.account.FactorRequirement;
import apidrive.directory.account.Identity;
import apidrive.directory.account.Members;
import apidrive.directory.account.PasswordSource;
import apidrive.directory.account.Passwords;
import apidrive.directory.account.ProviderReset;
import apidrive.directory.account.Sessions;
import apidrive.directory.factor.SecondFactors;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Reviews;
import apidrive.directory.secret.MasterKey;
import apidrive.directory.secret.TokenText;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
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
    private final Passwords passwords = new Passwords(runner, Instant::now, PasswordSource.NONE,
            new SecondFactors(runner, new MasterKey(new byte[32]), Instant::now));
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

        assertThat(ada.name()).isEqualTo("ada");
        assertThat(ada.isAdministrator()).isTrue();
        assertThat(accounts.all().filter(Account::isGroup).map(Account::name)).containsExactly("sales-europe");
        assertThat(accounts.get("sales-europe").members()).containsExactly("ada");
        assertThat(database.texts("SELECT secret FROM directory.provider")).singleElement().asString()
                .doesNotContain("hush");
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

    @ParameterizedTest
    @ValueSource(strings = {"demotion", "departure", "deletion"})
    void an_account_is_frozen_while_its_loss_of_access_waits(String loss) throws SQLException {
        String cookie = openSession(admit("1", "ada", "admins")).secret().text();
        Runnable change = switch (loss) {
            case "demotion" -> () -> admit("1", "ada");
            case "departure" -> () -> new Leavers(runner, PROVIDER).disable("1");
            default -> () -> accounts.delete("ada", root);
        };

        try (Connection intruder = database.runner().getConnection()) {
            intruder.setAutoCommit(false);
            Accounts.lock(intruder, "ada");
            CompletableFuture<Void> waiting = CompletableFuture.runAsync(change, task -> new Thread(task).start());

            await().untilAsserted(() ->
                    assertThatThrownBy(() -> new Sessions(runner).authenticate(cookie)).matches(BUSY::matches));
            intruder.rollback();
            waiting.join();
        }
    }

    @Test
    void a_new_person_does_not_get_the_name_of_an_account_that_was_just_deleted() {
        localAdministrator("ada", root);
        accounts.delete("ada", root);

        assertThat(admit("1", "ada@thief.example").name()).isEqualTo("ada2");
    }

    @Test
    void a_flood_of_the_audit_log_does_not_free_a_deleted_name() {
        Audit.Actor thief = Audit.Actor.of(
                accounts.create(Accounts.Draft.person("ada", Optional.empty(), Optional.empty()), root), "192.0.2.1");
        database.execute("""
                INSERT INTO directory.audit (actor, action, subject, outcome)
                SELECT 'ada', 'delete-account', 'group', 'done' FROM generate_series(1, 200)""");

        accounts.delete("ada", thief);

        assertThat(admit("1", "ada@thief.example").name()).isEqualTo("ada2");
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
    void a_reset_suspends_a_provider_that_an_intruder_changed_through_another_account() {
        Audit.Actor owner = localAdministrator("owner", OPERATOR);
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        providers.save(PROVIDER, localAdministrator("helper", victim));
        accounts.delete("helper", victim);
        Sessions.Opened intruder = openSession(admit("1", "mallory", "admins"));

        passwords.links().lockOut("victim", false, owner);

        assertThat(providers.findActive(OIDC)).isEmpty();
        assertThat(new Sessions(runner).authenticate(intruder.secret().text())).isEmpty();
        assertThat(accounts.get("mallory").isAdministrator()).isFalse();
        assertThatThrownBy(() -> admit("1", "mallory", "admins")).matches(FORBIDDEN::matches);
        Reviews reviews = new Reviews(runner, null);
        assertThat(reviews.page(owner.account().orElseThrow(), Long.MAX_VALUE))
                .anyMatch(item -> item.name().equals(Optional.of("Example")) && item.isSuspended());
        reviews.keep(Optional.empty(), true, owner);
        assertThat(providers.findActive(OIDC)).isPresent();
    }

    @Test
    void the_provider_goes_on_when_its_administrator_leaves() {
        Audit.Actor ada = actor(openSession(admit("1", "ada", "admins")));

        accounts.delete("root", ada);

        Reviews reviews = new Reviews(runner, null);
        assertThat(reviews.page(ada.account().orElseThrow(), Long.MAX_VALUE))
                .anyMatch(item -> item.kind() == OriginKind.PROVIDER && !item.isSuspended());
        reviews.remove(Optional.empty(), ada);
        assertThat(admit("2", "bob").name()).isEqualTo("bob");
        assertThat(accounts.get("ada").isAdministrator()).isTrue();
    }

    @Test
    void removing_a_suspended_provider_resumes_its_accounts() {
        Audit.Actor owner = localAdministrator("owner", OPERATOR);
        admit("1", "ada");
        database.execute("UPDATE directory.account SET is_paused = true WHERE name = 'ada'");
        passwords.links().lockOut("root", false, owner);

        new Reviews(runner, null).remove(Optional.empty(), owner);

        assertThat(providers.find(OIDC)).isEmpty();
        assertThat(database.number("SELECT count(*) FROM directory.account WHERE is_paused")).isZero();
    }

    @Test
    void a_linked_account_cannot_sign_in_with_a_cloud() {
        Account ada = admit("1", "ada");

        assertThatThrownBy(() -> runner.run(connection -> ExternalSignIn.open(connection, ada, "Box", BROWSER)))
                .matches(FORBIDDEN::matches);
    }

    @Test
    void a_reset_of_an_account_removes_the_link_that_an_administrator_made() {
        accounts.create(Accounts.Draft.person("ada", Optional.empty(), Optional.empty()), root);
        links.add(OIDC, person("1", "ada"));
        links.link(OIDC, "1", Optional.of("ada"), root);

        passwords.links().lockOut("ada", false, root);

        assertThatThrownBy(() -> admit("1", "ada")).matches(FORBIDDEN::matches);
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
    void an_address_from_a_provider_resets_no_password_and_ends_with_the_link() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        links.add(OIDC, person("1", "thief"));
        links.link(OIDC, "1", Optional.of("victim"), victim);
        providers.delete(OIDC, victim);
        accounts.setEmail("victim", Optional.of("Thief@example.org"), victim);  // no change
        assertThat(accounts.findByEmail("thief@example.org")).isPresent();
        assertThat(accounts.findByResetEmail("thief@example.org")).isEmpty();

        lockOutVictimLate();

        assertThat(accounts.get("victim").email()).isEmpty();
        accounts.setEmail("victim", Optional.of("thief@example.org"), root);
        assertThat(accounts.findByResetEmail("thief@example.org")).isPresent();
    }

    @Test
    void the_session_from_a_reset_is_not_recent_and_lasts_no_longer() {
        Identity first = openSession(admit("1", "ada")).identity();
        database.execute("UPDATE directory.session SET ends_at = now() + '1 hour' WHERE name = 'ada'");
        ProviderReset resets = new ProviderReset(runner);

        Sessions.Opened second = resets.endEverything(first, BROWSER);

        assertThat(works(second)).isTrue();
        assertThatThrownBy(() -> resets.endEverything(second.identity(), BROWSER)).matches(FORBIDDEN::matches);
        assertThat(database.texts("SELECT name FROM directory.session WHERE ends_at <= now() + '1 hour'"))
                .containsExactly("ada");
    }

    @Test
    void a_password_that_ldap_accepted_before_a_reset_opens_no_session() {
        Provider ldap = withServer(LDAP, "good");
        providers.save(ldap, root);
        Account ada = admit(ldap, person("7", "ada"));
        Identity owner = people.open(LDAP, ada, BROWSER, providers.now()).identity();
        Passwords overtaken = new Passwords(runner, Instant::now, (name, password, client, askedAt) -> {
            new ProviderReset(runner).endEverything(owner, BROWSER);
            return Optional.of(ada);
        }, new SecondFactors(runner, new MasterKey(new byte[32]), Instant::now));

        assertThatThrownBy(() -> overtaken.signIn("ada", "stolen", Optional.empty(), BROWSER))
                .hasMessageContaining("was reset");
    }

    @Test
    void the_owner_cannot_remove_the_link_to_the_other_provider() {
        Account ada = admit("1", "ada");
        providers.save(withServer(LDAP, "good"), root);
        links.add(LDAP, person("7", "ada"));
        links.link(LDAP, "7", Optional.of("ada"), root);

        new ProviderReset(runner).endEverything(openSession(ada).identity(), BROWSER);

        assertThat(links.of(ada.id())).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void a_reset_ends_the_access_that_came_through_another_server(ProviderKind kind) {
        Provider good = withServer(kind, "good");
        Provider evil = withServer(kind, "evil");
        providers.save(good, root);
        Sessions.Opened boss = signIn(good, "boss", "admins");
        String earlier = token(signIn(good, "wanda"));
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        providers.save(evil, victim);
        Sessions.Opened thief = signIn(evil, "boss", "admins");
        List<String> stolen = List.of(token(thief), token(signIn(evil, "wanda")));
        providers.save(good, victim);
        assertThatThrownBy(() -> signIn(evil, "carl")).as("a late answer").matches(FORBIDDEN::matches);
        String unrelated = token(signIn(good, "carl"));

        passwords.links().lockOut("victim", false, actor(boss));

        assertThat(stolen).noneMatch(this::works);
        assertThat(works(thief)).isFalse();
        assertThat(List.of(earlier, unrelated)).allMatch(this::works);
        assertThat(works(boss)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep", "replace", "delete", "remove in the review"})
    void the_access_through_a_suspended_server_ends_unless_it_is_kept(String decision) {
        Provider moved = withServer(OIDC, "moved");
        providers.save(moved, localAdministrator("victim", OPERATOR));
        String token = token(signIn(moved, "wanda"));
        lockOutVictimLate();

        switch (decision) {
            case "keep" -> providers.save(moved, root);
            case "replace" -> providers.save(PROVIDER, root);
            case "delete" -> providers.delete(OIDC, root);
            default -> new Reviews(runner, null).remove(Optional.empty(), root);
        }

        assertThat(works(token)).isEqualTo(decision.equals("keep"));
    }

    @ParameterizedTest
    @EnumSource(ProviderKind.class)
    void a_reset_ends_the_access_through_the_first_server_of_a_new_provider(ProviderKind kind) {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        Provider evil = withServer(kind, "evil");
        providers.delete(OIDC, victim);
        providers.save(evil, victim);
        String stolen = token(signIn(evil, "wanda"));
        providers.save(withServer(kind, "good"), victim);

        lockOutVictimLate();

        assertThat(works(stolen)).isFalse();
    }

    @Test
    void a_reset_ends_the_access_to_its_issuer_through_a_link() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "boss", "admins");
        links.unlink(OIDC, "boss", victim);
        links.add(OIDC, person("thief", "thief", "admins"));
        links.link(OIDC, "thief", Optional.of("boss"), victim);
        String stolen = token(signIn(PROVIDER, "thief", "admins"));
        links.unlink(OIDC, "thief", victim);
        links.link(OIDC, "boss", Optional.of("boss"), victim);

        passwords.links().lockOut("victim", false, actor(signIn(PROVIDER, "boss", "admins")));

        assertThat(works(stolen)).isFalse();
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
        assertThatThrownBy(() -> groups.map(OIDC, "staff", Optional.of("\0"), victim)).matches(MALFORMED::matches);
        groups.map(OIDC, "staff", Optional.of("finance"), victim);
        providers.delete(OIDC, victim);

        lockOutVictimLate();

        assertThat(new Reviews(runner, null).page(victim.account().orElseThrow(), Long.MAX_VALUE))
                .anyMatch(item -> item.kind() == OriginKind.MEMBER && item.space().equals(Optional.of("finance")));
    }

    @Test
    void an_earlier_reset_does_not_hide_a_link_that_stays() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        localAdministrator("boss", OPERATOR);
        links.add(OIDC, person("thief", "thief"));
        links.link(OIDC, "thief", Optional.of("boss"), victim);
        lockOutVictimLate();
        new Reviews(runner, null).keep(Optional.empty(), true, root);
        String stolen = token(signIn(PROVIDER, "thief"));
        providers.delete(OIDC, root);

        lockOutVictimLate();

        assertThat(works(stolen)).isFalse();
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"false,", "true, root", "true, thief"})
    void a_reset_ends_the_access_to_its_issuer_through_a_password_link(boolean isUnlinkedMeanwhile,
            String linkedAgainBy) {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "boss", "admins");
        if (isUnlinkedMeanwhile) {
            links.unlink(OIDC, "boss", victim);
        }
        Sessions.Opened thief = setPassword("boss", victim);
        String stolen = token(thief);
        database.execute("UPDATE directory.account SET reset_at = now()");  // as when the thief suspends any token
        if (isUnlinkedMeanwhile) {
            links.link(OIDC, "boss", Optional.of("boss"), linkedAgainBy.equals("root") ? root : actor(thief));
        }
        Sessions.Opened boss = signIn(PROVIDER, "boss", "admins");

        passwords.links().lockOut("victim", false, actor(boss));

        assertThat(works(thief)).isFalse();
        assertThat(works(stolen)).isFalse();
        assertThat(accounts.get("boss").hasPassword()).isFalse();
        assertThat(works(boss)).isTrue();
    }

    @Test
    void a_reset_ends_the_password_that_an_intruder_gave_to_a_person_of_the_provider() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "wanda");
        setPassword("wanda", victim);

        lockOutVictimLate();

        assertThat(accounts.get("wanda").hasPassword()).isFalse();
    }

    @Thorough
    @Test
    void a_reset_ends_a_password_that_is_set_while_it_waits() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "wanda");
        signIn(PROVIDER, "slow");
        setPassword("slow", victim);
        String link = passwords.links().create("wanda", localAdministrator("helper", victim)).token().text();

        runner.inTransaction(holder -> {
            Spaces.stopChanges(holder, "slow");
            Savepoint linkIsChecked = holder.setSavepoint();
            Spaces.stopChanges(holder, "wanda");
            CompletableFuture<?> use = database.startWaiting(1,
                    () -> passwords.useLink(link, "ladder violet quarry mint", Optional.empty(), BROWSER));
            CompletableFuture<?> reset =
                    database.startWaiting(2, () -> passwords.links().lockOut("victim", false, root));
            holder.rollback(linkIsChecked);
            use.join();
            return reset;
        }).join();

        assertThat(accounts.get("wanda").hasPassword()).isFalse();
    }

    @Test
    void a_reset_spares_an_administrator_who_had_a_password_long_before_the_link() {
        Audit.Actor inviter = localAdministrator("inviter", OPERATOR);
        localAdministrator("boss", inviter);
        String own = token(setPassword("boss", inviter));
        database.execute("UPDATE directory.credential SET created_at = now() - interval '31 days'");
        links.add(OIDC, person("boss", "boss"));
        links.link(OIDC, "boss", Optional.of("boss"), root);

        passwords.links().lockOut("inviter", false, root);

        assertThat(works(own)).isTrue();
    }

    @Test
    void a_sign_in_does_not_end_the_suspension_of_an_administrator() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "boss", "admins");
        setPassword("boss", victim);
        lockOutVictimLate();

        assertThat(admit("boss", "boss", "admins").isAdministrator()).isFalse();
        new Reviews(runner, null).keep(Optional.empty(), true, root);
        assertThat(admit("boss", "boss", "admins").isAdministrator()).isTrue();
        assertThat(admit("boss", "boss").isAdministrator()).as("the provider still decides").isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"admit", "open", "leave a group", "disable"})
    void waiting_for_one_account_delays_no_other_sign_in(String step) throws SQLException {
        Account eve = admit("eve", "eve", "sales");
        CompletableFuture<Void> waiting;
        try (Connection holder = database.runner().getConnection()) {
            holder.setAutoCommit(false);
            if (step.equals("admit") || step.equals("open")) {
                Accounts.lock(holder, "eve");
            } else {
                Spaces.stopChanges(holder, "eve");
            }
            waiting = CompletableFuture.runAsync(switch (step) {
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
    void a_token_from_a_demoted_administrator_never_administers_again() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        String earlier = token(signIn(PROVIDER, "boss", "admins"));
        providers.save(withServer(LDAP, "good"), root);
        links.add(LDAP, person("thief", "thief"));
        links.link(LDAP, "thief", Optional.of("boss"), victim);
        String stolen = token(signIn(withServer(LDAP, "good"), "thief"));
        providers.delete(LDAP, victim);
        accounts.update("boss", new AccountUpdate(Optional.empty(), Optional.of(false), Optional.empty()), victim);

        lockOutVictimLate();
        signIn(PROVIDER, "boss", "admins");

        assertThat(new Credentials(runner).authenticate(stolen).orElseThrow().isAdministrator()).isFalse();
        assertThat(new Credentials(runner).authenticate(earlier).orElseThrow().isAdministrator()).isTrue();
    }

    @Test
    void the_review_shows_what_a_provider_adds_after_its_administrator_has_left() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        providers.save(PROVIDER, localAdministrator("helper", victim));
        accounts.delete("helper", victim);
        admit("1", "accomplice", "finance");
        providers.delete(OIDC, victim);

        lockOutVictimLate();

        assertThat(new Reviews(runner, null).page(root.account().orElseThrow(), Long.MAX_VALUE))
                .filteredOn(item -> item.name().equals(Optional.of("accomplice"))).map(item -> item.kind())
                .containsExactlyInAnyOrder(OriginKind.ACCOUNT, OriginKind.MEMBER);
    }

    @Test
    void a_session_cannot_end_a_later_sign_in_for_five_minutes() {
        Sessions sessions = new Sessions(runner);
        Sessions.Opened first = signIn(PROVIDER, "ada");
        Sessions.Opened second = signIn(PROVIDER, "ada");
        Sessions.Opened third = signIn(PROVIDER, "ada");
        Audit.Actor actor = actor(second);

        assertThatThrownBy(() -> sessions.signOut(actor.account(), third.secret().id(), actor))
                .matches(FORBIDDEN::matches);
        assertThat(sessions.signOut(actor.account(), first.secret().id(), actor)).isTrue();
        database.execute("UPDATE directory.session SET created_at = created_at - interval '5 minutes'");
        assertThat(sessions.signOut(actor.account(), third.secret().id(), actor)).isTrue();
    }

    @Test
    void used_sessions_do_not_push_out_the_last_sign_in() {
        Sessions.Opened owner = signIn(PROVIDER, "ada");
        addOlderSessions("ada", 999);

        signIn(PROVIDER, "ada");

        assertThat(works(owner)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {29, 31})
    void a_reset_spares_the_ordinary_accounts_of_a_server_that_stayed_for_30_days(int days) {
        Audit.Actor mover = localAdministrator("mover", OPERATOR);
        Provider second = withServer(OIDC, "second");
        providers.save(second, mover);
        String ordinary = token(signIn(second, "wanda"));
        String administering = token(signIn(second, "boss", "admins"));
        database.update("UPDATE directory.provider SET server_since = now() - make_interval(days => ?)", days);
        providers.save(withServer(OIDC, "third"), mover);

        passwords.links().lockOut("mover", false, root);

        assertThat(works(ordinary)).isEqualTo(days > 30);
        assertThat(works(administering)).isFalse();
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"leaves", "loses a group", "group is unmapped"})
    void taking_access_away_wins_a_deadlock(String change) throws SQLException {
        admit("1", "ada", "sales");
        Runnable revocation = switch (change) {
            case "leaves" -> () -> new Leavers(runner, PROVIDER).disable("1");
            case "loses a group" -> () -> people.update(PROVIDER, person("1", "ada"));
            default -> () -> new ProviderGroups(runner).map(OIDC, "sales", Optional.empty(), root);
        };
        try (Connection opponent = database.runner().getConnection()) {
            opponent.setAutoCommit(false);
            Sql.run(opponent, "LOCK directory.origin IN EXCLUSIVE MODE");
            CompletableFuture<Boolean> revoked = database.startWaiting(1, () -> {
                revocation.run();
                return true;
            });

            assertThatThrownBy(() -> Sql.run(opponent, "SELECT FROM directory.account FOR NO KEY UPDATE"))
                    .hasFieldOrPropertyWithValue("SQLState", SqlFailure.QUERY_CANCELED);
            assertThat(revoked).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void a_sign_in_does_not_wait_for_a_surplus_session_that_is_in_use() throws SQLException {
        signIn(PROVIDER, "ada");
        addOlderSessions("ada", 999);
        try (Connection request = database.runner().getConnection()) {
            request.setAutoCommit(false);
            Sql.run(request, "SELECT FROM directory.session FOR KEY SHARE");

            assertThat(CompletableFuture.supplyAsync(() -> signIn(PROVIDER, "ada")))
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
            CompletableFuture<Void> deleted = CompletableFuture.runAsync(() -> accounts.delete("ada", root));
            awaitBlocked();

            Sql.run(signIn, "SELECT FROM directory.account FOR KEY SHARE");  // as the insert of its session does
            signIn.commit();

            assertThat(deleted).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void a_reset_shows_the_members_of_a_provider_that_another_administrator_has_changed_since() {
        Audit.Actor robbed = localAdministrator("robbed", OPERATOR);
        new ProviderGroups(runner).map(OIDC, "thieves", Optional.of("board"), robbed);
        new ProviderGroups(runner).map(OIDC, "other", Optional.empty(), root);
        admit("1", "eve", "thieves");

        passwords.links().lockOut("robbed", false, root);

        assertThat(database.texts("SELECT kind FROM directory.origin WHERE needs_review AND person = '%s'"
                .formatted(accounts.get("eve").id()))).contains("member", "account");
    }

    @Test
    void a_reset_suspends_the_second_account_of_a_person_whom_an_appointee_dismissed() {
        Audit.Actor helper = localAdministrator("helper", actor(signIn(PROVIDER, "robbed", "admins")));
        accounts.delete("robbed", helper);
        links.unlink(OIDC, "robbed", helper);
        localAdministrator("hidden", actor(signIn(PROVIDER, "robbed", "admins")));

        passwords.links().lockOut("robbed", false, root);

        assertThat(accounts.all().filter(Account::isAdministrator).map(Account::name)).containsExactly("root");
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

    @ParameterizedTest
    @ValueSource(strings = {"link", "password", "password after a link by hand"})
    void a_reset_ends_the_access_to_an_ordinary_account_that_was_unlinked_for_a_while(String way) {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        signIn(PROVIDER, "wanda");
        links.unlink(OIDC, "wanda", way.endsWith("by hand") ? root : victim);
        if (way.endsWith("by hand")) {
            links.link(OIDC, "wanda", Optional.of("wanda"), root);
        }
        String stolen = token(way.equals("link") ? linkThief("wanda", victim) : setPassword("wanda", victim));
        links.find(OIDC, "thief").ifPresent(link -> links.unlink(OIDC, "thief", victim));
        links.link(OIDC, "wanda", Optional.of("wanda"), victim);

        lockOutVictimLate();

        assertThat(works(stolen)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "own password link", "new provider"})
    void a_lock_out_ends_the_access_to_an_account_that_was_linked(String removal) {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        localAdministrator("wanda", OPERATOR);
        Sessions.Opened thief = linkThief("wanda", victim);
        String stolen = token(removal.equals("own password link") ? setPassword("wanda", actor(thief)) : thief);
        runner.run(connection -> Accounts.setAdministrator(connection, "wanda", false, victim));
        if (removal.equals("new provider")) {
            providers.delete(OIDC, victim);
            providers.save(PROVIDER, victim);
        }

        assertThat(passwords.links().lockOut("victim", false, root).alsoLocked()).containsExactly("wanda");

        assertThat(works(stolen)).isFalse();
        assertThat(links.of(accounts.get("wanda").id())).isEmpty();
    }

    @Test
    void a_reset_ends_the_credentials_from_between_a_link_and_its_removal() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        accounts.create(Accounts.Draft.person("wanda", Optional.empty(), Optional.empty()), root);
        String stolen = token(linkThief("wanda", victim));
        links.unlink(OIDC, "thief", victim);

        setPassword("victim", root);

        assertThat(works(stolen)).isFalse();
    }

    @Test
    void on_request_a_lock_out_ends_the_access_through_a_new_server_that_is_still_in_the_settings() {
        signIn(PROVIDER, "wanda");
        database.execute("UPDATE directory.account SET created_at = now() - interval '31 days'");
        Provider evil = withServer(OIDC, "evil");
        providers.save(evil, localAdministrator("victim", OPERATOR));
        String stolen = token(signIn(evil, "wanda"));

        passwords.links().lockOut("victim", true, root);

        assertThat(works(stolen)).isFalse();
    }

    @Test
    void on_request_a_lock_out_disables_a_leaver_that_a_changed_provider_has_enabled() {
        String token = token(signIn(PROVIDER, "wanda"));
        Leavers leavers = new Leavers(runner, PROVIDER);
        leavers.disable("wanda");
        providers.save(PROVIDER, localAdministrator("victim", OPERATOR));
        leavers.enable("wanda");

        passwords.links().lockOut("victim", true, root);

        assertThat(works(token)).isFalse();
        assertThat(leavers.disabledAccounts()).containsExactly("wanda");
    }

    @Test
    void a_reset_ends_the_own_password_link_of_an_administrator_who_was_linked_and_demoted() {
        Audit.Actor victim = localAdministrator("victim", OPERATOR);
        localAdministrator("boss", OPERATOR);
        TokenText link = passwords.links().create("boss", actor(linkThief("boss", victim))).token();
        accounts.update("boss", new AccountUpdate(Optional.empty(), Optional.of(false), Optional.empty()), victim);

        lockOutVictimLate();

        assertThat(new Credentials(runner).find(link.text())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unlinking_ends_the_credentials_since_the_link_if_its_creator_was_reset(boolean isReset) {
        accounts.create(Accounts.Draft.person("wanda", Optional.empty(), Optional.empty()), root);
        String token = token(linkThief("wanda", localAdministrator("victim", OPERATOR)));
        if (isReset) {
            lockOutVictimLate();
            providers.save(PROVIDER, root);
        }

        links.unlink(OIDC, "thief", root);

        assertThat(works(token)).isEqualTo(!isReset);
    }

    @Test
    void a_reset_ends_the_sign_in_by_a_cloud_that_was_connected_to_an_exposed_account() {
        localAdministrator("boss", OPERATOR);
        linkThief("boss", localAdministrator("victim", OPERATOR));
        database.execute("""
                INSERT INTO directory.store (store, space, name, kind, zone, allows_sign_in)
                SELECT gen_random_uuid(), space, 'box', 'box', 'box', true
                  FROM directory.space WHERE name = 'boss'""");

        lockOutVictimLate();

        assertThat(database.number("SELECT count(*) FROM directory.store WHERE allows_sign_in")).isZero();
    }

    @Test
    void keeping_a_review_does_not_send_reset_links_to_an_address_from_a_provider() {
        Audit.Actor boss = localAdministrator("boss", OPERATOR);
        accounts.setEmail("boss", Optional.of("boss@example.org"), boss);
        linkThief("boss", localAdministrator("victim", OPERATOR));
        lockOutVictimLate();
        providers.save(PROVIDER, root);

        new Reviews(runner, null).keep(Optional.empty(), true, actor(openSession(admit("thief", "honest"))));

        assertThat(accounts.findByResetEmail("thief@example.org")).isEmpty();
    }

    @Test
    void an_answer_from_before_a_reset_changes_no_rights() {
        admit("1", "ada");
        Instant beganAt = providers.now();
        passwords.links().lockOut("ada", false, root);

        assertThatThrownBy(() -> people.admit(PROVIDER, person("1", "ada", "admins"), CLIENT, beganAt))
                .hasMessageContaining("was reset");

        assertThat(accounts.get("ada").isAdministrator()).isFalse();
    }

    /** Within 30 days, a lock-out would lock each linked or reset account, and so hide faults in the other rules. */
    private void lockOutVictimLate() {
        database.execute("UPDATE directory.exposure SET since = since - interval '31 days' WHERE server = 'reset'");
        passwords.links().lockOut("victim", false, root);
    }

    private Sessions.Opened linkThief(String account, Audit.Actor actor) {
        links.add(OIDC, person("thief", "thief"));
        links.link(OIDC, "thief", Optional.of(account), actor);
        return signIn(PROVIDER, "thief");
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
        return people.open(provider.kind(), admit(provider, person(name, name, groups)), BROWSER,
                providers.now());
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

    private boolean works(String token) {
        return new Credentials(runner).authenticate(token).isPresent();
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
        return people.admit(provider, person, CLIENT, providers.now());
    }

    private List<String> groupsOf(String name) {
        return accounts.all().filter(group -> group.members().contains(name)).map(Account::name).toList();
    }

    private static Person person(String subject, String name, String... groups) {
        return new Person(ISSUER, subject, name, Optional.of(name), Optional.of(name + "@example.org"),
                Set.of(groups));
    }

    private static Provider provider(String issuer, Optional<String> required) {
        return new Provider(OIDC, "Example", issuer, new Document(), Optional.of("hush"),
                new GroupRules(required, Optional.of("admins"), true, ""));
    }

    private Sessions.Opened openSession(Account account) {
        return people.open(OIDC, account, BROWSER, providers.now());
    }
}

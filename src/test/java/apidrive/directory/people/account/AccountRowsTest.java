package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.files.space.EncryptedSpaces;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.credential.Application;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Devices;
import apidrive.directory.people.credential.Grants;
import apidrive.directory.people.credential.SessionExpiry;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.directory.people.signin.ProgramSignIns;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits on the rows that belong to no space. Runs without a node. */
class AccountRowsTest {
    private static final String CLIENT = "127.0.0.1/32";
    private static final Audit.Actor ADMIN = new Audit.Actor("token", CLIENT);
    private static final Sessions.Device PROGRAM = new Sessions.Device(Sessions.Kind.PROGRAM, CLIENT, "test");
    private static final String AUDITED = "SELECT count(*) FROM directory.audit";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Accounts accounts = new Accounts(runner);
    private final UUID ada = accounts.create(person("ada"), ADMIN).id();
    private final Audit.Actor asAda = Audit.Actor.of(accounts.get("ada"), CLIENT);

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void deletes_audit_rows_after_a_year_except_the_first_link() {
        database.execute("""
                INSERT INTO directory.audit (at, actor, action, subject, outcome)
                VALUES (now() - interval '367 days', 'first start', 'create-link', 'first', 'done'),
                       (now() - interval '367 days', 'ada', 'sign-in', 'old', 'done'),
                       (now() - interval '364 days', 'ada', 'sign-in', 'young', 'done')""");

        new SessionExpiry(runner, new LoginThrottle(runner, Instant::now)).step(Instant.now());

        assertThat(database.texts("SELECT subject FROM directory.audit")).containsOnly("ada", "first", "young");
        assertThatThrownBy(() -> runner.update("DELETE FROM directory.audit WHERE subject = 'first'"))
                .hasMessageContaining("permission denied");
    }

    @Test
    void an_account_gets_audit_rows_for_200_sign_ins_and_5000_changes_a_day() {
        addAuditRows("add-member", 4_800);
        runner.run(connection -> {
            for (int i = 0; i < 205; i++) {
                Audit.recordSuccess(connection, asAda, "sign-in", "by password");
                Audit.add(connection, asAda, "sign-in", "by password", "refused");
                Audit.recordSuccess(connection, asAda, i % 2 == 0 ? "create-token" : "revoke-token", "laptop");
                Audit.recordSuccess(connection, ADMIN, "set-limit", "192.0.2.1");
            }
        });

        assertThat(database.number(AUDITED + " WHERE actor = 'ada'")).isEqualTo(2 * 200 + 5_000);
        assertThat(database.number(AUDITED + " WHERE subject LIKE '%further actions%'")).isEqualTo(3);
        assertThat(database.number(AUDITED + " WHERE action = 'set-limit'")).isEqualTo(205);
    }

    @Test
    void an_administrators_token_gets_all_rows_whatever_its_name() {
        for (String name : List.of("ada", Subjects.EVERYBODY)) {
            runner.run(connection -> {
                UUID id = Credentials.create(connection, Credential.Draft.nodeToken(name, true)).id();
                Audit.Actor token =
                        new Audit.Actor(name, CLIENT, Optional.empty(), Optional.empty(), Optional.of(id), true);
                for (int i = 0; i < 205; i++) {
                    Audit.recordSuccess(connection, token, "set-limit", "192.0.2.1");
                }
            });
        }

        assertThat(database.number(AUDITED + " WHERE action = 'set-limit'")).isEqualTo(2 * 205);
    }

    @Test
    void on_an_exhausted_disk_an_account_signs_in_but_adds_nothing_else() {
        Application application = new Application(UUID.randomUUID(), "ada", "app", Optional.empty(),
                List.of("https://example.org/"));
        new Applications(runner).create(application, asAda);
        JwtSigner signer = new MasterKey(new byte[32]).signer("test", Instant::now);
        ProgramSignIns programs = new ProgramSignIns(runner, signer);
        String request = programs.start(new Devices.Request("test", CLIENT)).signedRequest();
        Caller owner = new Caller("ada", CLIENT, false, Optional.of(ada), Optional.empty(), List.of());
        database.execute("INSERT INTO directory.full_node VALUES (gen_random_uuid(), '', -1)");

        Identity person = runner.inTransaction(connection -> Sessions.open(connection, "ada", ada, null, PROGRAM))
                .orElseThrow().identity();

        assertThat(List.<ThrowingCallable>of(
                () -> runner.run(connection -> Credentials.requireRoom(connection, person.requireSession(), ada)),
                () -> programs.allow(person, request, asAda),
                () -> new Applications(runner).update(application, asAda),
                () -> new Grants(runner, signer).create(person, application, "", new Grants.Binding("", ""), asAda),
                () -> new Favourites(runner).set(FilePath.parse("ada", ""), owner, true)))
                .allSatisfy(change -> assertThatThrownBy(change).matches(NO_FREE_SLOT::matches));
    }

    @Test
    void a_flood_of_one_action_hides_no_other() {
        addAuditRows("change-application", 5_000);
        runner.run(connection -> {
            for (int i = 0; i < 30; i++) {
                Audit.recordSuccess(connection, asAda, "create-token", "laptop");
            }
            Audit.recordSuccess(connection, asAda, "change-email", "ada");
        });

        assertThat(database.texts("SELECT action || ' ' || count(*) FROM directory.audit GROUP BY action"))
                .contains("create-token 20", "change-email 1");
    }

    @Test
    void setting_what_is_set_already_adds_no_audit_row() {
        Caller owner = new Caller("ada", CLIENT, false, Optional.of(ada), Optional.empty(), List.of());
        Application application = new Application(UUID.randomUUID(), "ada", "app", Optional.empty(),
                List.of("https://example.org/"));
        new Applications(runner).create(application, asAda);
        accounts.create(new Accounts.Draft("team", Optional.empty(), true, false, Optional.empty()), ADMIN);
        database.execute("INSERT INTO directory.store (store, name, kind, zone) "
                + "SELECT gen_random_uuid(), n, 'server', '' FROM generate_series(1, 3) AS n");
        Runnable changes = () -> {
            new Spaces(runner).configure("ada", new SpaceSettings(5, Optional.empty(), false, false, true), owner);
            new StoragePolicies(runner).set("ada", StoragePolicy.DEFAULT, owner);
            accounts.update("ada", new AccountUpdate(Optional.of("Ada"), Optional.empty(), Optional.empty()),
                    asAda);
            accounts.setEmail("ada", Optional.of("ada@example.org"), asAda);
            runner.run(connection -> Members.add(connection, "team", "ada", ADMIN));
            new Applications(runner).update(application, asAda);
            new AccountKeys(runner).delete(ada, asAda);
            new EncryptedSpaces(runner).stop("ada", ada, asAda);
        };
        long before = database.number(AUDITED);

        changes.run();
        changes.run();

        assertThat(database.number(AUDITED)).isEqualTo(before + 5);
    }

    @Test
    void a_further_sign_in_ends_the_oldest_session_that_was_never_used() {
        UUID used = signIn();
        UUID unused = signIn();
        database.execute("UPDATE directory.session SET created_at = created_at - interval '1 day' WHERE id = '" + used
                + "'");
        database.execute("""
                INSERT INTO directory.session (id, hash, kind, account, name, client, user_agent, max_idle, ends_at)
                SELECT gen_random_uuid(), hash, kind, account, name, client, user_agent, max_idle, ends_at
                  FROM directory.session, generate_series(1, 499)""");

        UUID newest = signIn();

        assertThat(new Sessions(runner).list(ada)).extracting(Sessions.Session::id).hasSize(1_000)
                .contains(used, newest).doesNotContain(unused);
    }

    @Thorough
    @Test
    void an_account_has_at_most_200_grants_to_all_applications() {
        Identity person = new Sessions(runner).find(signIn()).orElseThrow().identity();
        database.execute("""
                INSERT INTO directory.application (id, owner, name, redirect_uris)
                SELECT gen_random_uuid(), account, n, '{https://example.org/}'
                  FROM directory.account, generate_series(1, 201) AS n""");
        Grants grants = new Grants(runner, null);

        new Applications(runner).of(ada).forEach(application ->
                grants.create(person, application, "read", new Grants.Binding("", ""), asAda));

        assertThat(database.number("SELECT count(*) FROM directory.credential")).isEqualTo(200);
    }

    @Test
    void a_new_credential_deletes_those_that_have_ended() {
        UUID session = signIn();
        Credential.Draft ended = new Credential.Draft(Optional.of(ada), Credential.Kind.APP_PASSWORD, "brief", false,
                Optional.of(Instant.EPOCH));

        IntStream.range(0, 3).forEach(_ -> new Credentials(runner).create(session, ended, asAda));

        assertThat(database.number("SELECT count(*) FROM directory.credential")).isOne();
    }

    @Thorough
    @Test
    void registration_ends_at_100000_accounts_but_invitations_do_not() {
        database.execute("""
                INSERT INTO directory.account (name, display_name, is_group, is_administrator)
                SELECT n, n, false, false FROM generate_series(2, 100000) AS n""");

        assertThatThrownBy(() -> runner.run(connection -> Accounts.register(connection, person("eve"), CLIENT)))
                .matches(FORBIDDEN::matches).hasMessageContaining("too many accounts");
        assertThat(accounts.create(person("bob"), ADMIN).name()).isEqualTo("bob");
    }

    @Test
    void a_full_hifadhi_shard_only_updates_its_instances() {
        database.execute("INSERT INTO directory.hifadhi_instance (name, address, figures) "
                + "SELECT n, 'host', '{}' FROM generate_series(1, 1000) AS n");
        HifadhiInstances instances = new HifadhiInstances(runner);

        assertThat(IntStream.of(1_000, 1_001).mapToObj(n -> instances.save("" + n, "other", new Document())))
                .containsExactly(true, false);
    }

    @Test
    void derives_a_free_name_from_a_text_in_any_script() {
        assertThat(List.of("Geschäftsführung", "Projekte Köln", "Бухгалтерия", "Πωλήσεις", "Ψώρα", "Ada", "Public"))
                .map(accounts::freeName).containsExactly("geschaftsfuhrung", "projekte-koln", "bukhgalteriya",
                        "poliseis", "psora", "ada2", "public2");
        assertThat(List.of("财务部", "销售部")).map(accounts::freeName).doesNotHaveDuplicates()
                .allMatch(name -> name.matches("id-[0-9a-f]+"));
    }

    private UUID signIn() {
        return runner.inTransaction(connection -> Sessions.open(connection, "ada", ada, null, PROGRAM)).orElseThrow()
                .secret().id();
    }

    private static Accounts.Draft person(String name) {
        return Accounts.Draft.person(name, Optional.empty(), Optional.empty());
    }

    private void addAuditRows(String action, int count) {
        database.update("""
                INSERT INTO directory.audit (actor, action, subject, outcome)
                SELECT 'ada', ?, 'subject', 'done' FROM generate_series(1, ?)""", action, count);
    }
}

package apidrive.directory.people.ldap;

import static apidrive.directory.people.provider.ProviderKind.LDAP;
import static apidrive.testing.Slapd.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestAccounts.unlock;
import static apidrive.testing.TestFactor.ROUTE;
import static apidrive.testing.TestFiles.createLink;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Totp;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.Slapd;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import apidrive.testing.TestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Setting up LDAP, and signing in with it. */
class LdapSignInIT extends Company {
    private static final String NEW_PASSWORD = "several unrelated words";
    /** The routes that take a password. */
    private static final List<String> ROUTES =
            List.of("/api/drive/session", "/api/drive/jwt", "/api/auth/login", "/api/rest-auth/login/");
    private static final String BODY = "{\"name\": \"%s\", \"password\": \"%s\"}";

    @Test
    void the_first_sign_in_creates_the_account_with_its_groups_and_rights() {
        String ada = slapd.person(base, "ada", "displayName: Ada Lovelace", "mail: ada@example.org");
        slapd.group(base, "Design", ada);
        slapd.group(base, "admins", ada);
        save("AdministratorGroup", "admins", "Url", slapd.tlsUrl(), "CaCertificate", slapd.certificate());

        TestClient browser = browser("Ada@example.org");

        assertThat(account("ada").displayName()).isEqualTo("Ada Lovelace");
        assertThat(account("ada").hasPassword()).isFalse();
        assertThat(browser.write("/api/drive/files/design/plan.txt", "plan")).isEqualTo(201);
        assertThat(browser.get("/api/admin/ldap").is(200).text()).doesNotContain(Slapd.READER_PASSWORD);
        assertThat(node.directory().texts("SELECT provider::text FROM directory.provider UNION ALL "
                + "SELECT audit::text FROM directory.audit")).noneMatch(row -> row.contains("secret "));
    }

    @Test
    void a_person_of_the_ldap_server_sets_up_a_required_second_factor() {
        slapd.person(base, "tessa");
        save();
        TestClient operator = administrator(node);
        operator.ok("PUT", "/api/admin/second-factor", "RequiredFor", "everybody");
        try {
            TestClient browser = browser("tessa");
            browser.get("/api/drive/account").is(401);
            Totp app = new Totp(browser.ok("POST", ROUTE, "Password", PASSWORD).text("Secret").orElseThrow());
            String code = TestFactor.codesOf(browser.ok("PUT", ROUTE, "Code", app.code(node.now()))).get(0);

            assertThat(signIn("tessa", PASSWORD).problem()).isEqualTo("second-factor");
            TestClient.of(node).ok("POST", "/api/drive/jwt", "Name", "tessa", "Password", PASSWORD, "Code", code);
        } finally {
            operator.ok("PUT", "/api/admin/second-factor", "RequiredFor", "nobody");
        }
    }

    @Test
    void refuses_wrong_empty_and_injected_input_in_every_route() {
        slapd.person(base, "bob");
        slapd.person(base, "twin1", "mail: twins@example.org");
        slapd.person(base, "twin2", "mail: twins@example.org");
        save();

        TestClient stranger = TestClient.of(node);
        for (String route : ROUTES) {
            assertThat(stranger.postJson(route, BODY.formatted("bob", "")).status()).as(route).isIn(400, 401);
            stranger.postJson(route, BODY.formatted("bob", PASSWORD)).is(200);
        }
        assertThat(List.of("b*", "*", "bob)(uid=*", "twins@example.org"))
                .allSatisfy(name -> signIn(name, PASSWORD).is(401));
    }

    @Test
    void all_spellings_and_the_test_button_share_one_count_of_wrong_passwords() {
        slapd.person(base, "carl");
        save();

        signIn("carl", "wrong").is(401);
        signIn("CARL", "wrong").is(401);
        test("TestName", "carl", "TestPassword", "wrong");

        assertThat(node.directory().texts("SELECT failures FROM directory.sign_in_failure")).containsExactly("3");
        signIn("\uff43arl", PASSWORD).is(401);
    }

    @Test
    void a_new_person_with_an_old_name_does_not_get_the_account() {
        String dn = slapd.person(base, "dora");
        save();
        browser("dora");
        UUID id = account("dora").id();
        slapd.rename(dn, "uid=dorothy");
        slapd.modify(slapd.person(base, "dora"), "replace", "userPassword", "of the namesake");

        runJob();

        assertThat(account("dorothy").id()).isEqualTo(id);
        assertThat(accountOf("dora", "of the namesake")).isEqualTo("dora2");
        assertThat(accountOf("dorothy", PASSWORD)).isEqualTo("dorothy");
        signIn("dora", PASSWORD).is(401);
    }

    @Test
    void people_sign_in_with_their_names_at_the_server_although_other_accounts_have_them() {
        invite(admin, "vera");
        String dn = slapd.person(base, "uma", "mail: uma@example.org");
        save();
        TestClient first = browser("uma");
        slapd.rename(dn, "uid=vera");
        slapd.modify(slapd.person(base, "uma"), "replace", "userPassword", "of the namesake");

        runJob();

        assertThat(accountOf("uma", "of the namesake")).isEqualTo("uma2");
        assertThat(accountOf("vera", PASSWORD)).isEqualTo("uma");
        assertThat(accountOf("uma@example.org", PASSWORD)).isEqualTo("uma");
        assertThat(accountOf("vera", TestAccounts.PASSWORD)).isEqualTo("vera");
        first.json("POST", ROUTE, "Password", "of the namesake").is(403);
        first.ok("POST", ROUTE, "Password", PASSWORD);
    }

    @Test
    void a_name_that_exists_locally_needs_a_link_by_an_administrator() {
        TestClient emma = invite(admin, "emma");
        admin.ok("PUT", "accounts/emma", "IsAdministrator", true);
        slapd.person(base, "emma");
        save();
        signIn("emma", PASSWORD).is(401);

        assertThat(admin.ok("POST", "ldap/people", "Names", List.of("emma", "unknown")).get("NotFound"))
                .contains(List.of("unknown"));
        signIn("emma", PASSWORD).is(401);
        String subject = new ProviderLinks(database).all(LDAP).findFirst().orElseThrow().person().subject();
        emma.ok("POST", "/api/admin/providers/ldap/link", "Subject", subject, "Account", "emma");

        emma.get("/api/drive/account").is(200);
        signIn("emma", PASSWORD).is(200);
        signIn("emma", TestAccounts.PASSWORD).is(401);
    }

    @Test
    void an_account_of_the_server_gets_no_local_password() {
        slapd.person(base, "finn", "mail: finn@example.org");
        save();
        TestClient finn = browser("finn");

        finn.json("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", NEW_PASSWORD).is(403);
        admin.post("accounts/finn/password-link").is(403);
        admin.json("POST", "accounts/finn/invitation", "Email", "finn@example.org").is(403);

        assertThat(account("finn").hasPassword()).isFalse();
    }

    @Test
    void locking_an_account_ends_its_access_although_the_server_lists_it() {
        slapd.person(base, "joan");
        save();
        TestClient joan = browser("joan");
        TestClient app = joan.signedOut().basic(appPassword(joan));

        lock(admin, "joan");
        runJob();

        assertThat(signIn("joan", PASSWORD).status()).isIn(401, 403);
        unlock(admin, "joan");
        joan.get("/api/drive/account").is(401);
        app.get("/api/drive/account").is(401);
        signIn("joan", PASSWORD).is(200);
    }

    @Test
    void the_second_factor_applies_and_basic_takes_no_ldap_password() {
        slapd.person(base, "kim");
        save();
        TestClient kim = browser("kim");
        kim.json("POST", ROUTE, "Password", "wrong").is(403);
        Totp app = new Totp(kim.ok("POST", ROUTE, "Password", PASSWORD).text("Secret").orElseThrow());
        List<String> codes = TestFactor.codesOf(kim.ok("PUT", ROUTE, "Code", app.code(node.now())));
        TestClient stranger = kim.signedOut();

        for (String route : ROUTES) {
            assertThat(stranger.postJson(route, BODY.formatted("kim", PASSWORD)).status()).as(route).isIn(400, 403);
        }
        stranger.get("/dav/", "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("kim:" + PASSWORD).getBytes(UTF_8))).is(401);
        stranger.ok("POST", "/api/drive/session", "Name", "kim", "Password", PASSWORD, "Code", codes.get(0));
    }

    @Test
    void the_review_turns_off_a_server_until_it_is_saved_again() {
        TestClient intruder = invite(admin, "lena");
        admin.ok("PUT", "accounts/lena", "IsAdministrator", true);
        slapd.group(base, "admins", slapd.person(base, "mallory"));
        intruder.json("PUT", "/api/admin/ldap", slapd.settings(base, "AdministratorGroup", "admins")).ok();
        TestClient mallory = browser("mallory");

        lock(admin, "lena");
        signIn("mallory", PASSWORD).is(200);
        removeInReview(admin, "account=lena");

        mallory.get("/api/drive/account").is(401);
        assertThat(account("mallory").isAdministrator()).isFalse();
        unlock(admin, "mallory");
        signIn("mallory", PASSWORD).is(401);
        save();
        signIn("mallory", PASSWORD).is(200);
    }

    @Test
    void links_stop_while_the_server_has_removed_their_owner() {
        String olga = slapd.person(base, "olga");
        String press = slapd.group(base, "press", olga, slapd.person(base, "paul"));
        save("PeopleFilter", "(&(objectClass=inetOrgPerson)(!(title=left)))");
        List<String> links = List.of(createLink(browser("olga"), "olga/"), createLink(browser("olga"), "press/"),
                createLink(browser("paul"), "press/"));

        slapd.modify(press, "delete", "member", olga);
        assertThat(statusesAfterJob(links)).containsExactly(200, 404, 200);

        slapd.modify(press, "add", "member", olga);
        slapd.modify(olga, "add", "title", "left");
        assertThat(statusesAfterJob(links)).containsExactly(404, 404, 200);

        slapd.modify(olga, "delete", "title", "left");
        assertThat(statusesAfterJob(links)).containsOnly(200);
    }

    @Test
    void sign_ins_wait_for_a_slow_server_without_a_refusal() {
        slapd.person(base, "nora");
        save();
        LdapSignIn source = new LdapSignIn(database, new Providers(database, masterKey), node::now);
        slapd.signal("STOP");
        CompletableFuture<?>[] attempts = IntStream.range(0, 40).mapToObj(_ -> CompletableFuture.supplyAsync(
                () -> source.verify(Optional.of("nora"), Optional.empty(), "wrong", null),
                task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new);
        try {
            Awaitility.await().until(() -> TestThreads.in("Bulkhead.acquire").size() > 20);
        } finally {
            slapd.signal("CONT");
            CompletableFuture.allOf(attempts).exceptionally(_ -> null).join();
        }
    }

    @Test
    void a_server_that_is_down_refuses_its_people_but_not_local_accounts() {
        slapd.person(base, "gus");
        save();
        TestClient gus = browser("gus");
        slapd.close();
        try {
            assertThat(signIn("gus", PASSWORD).is(502).problem()).endsWith("provider-failed");
            signIn("root", TestAccounts.PASSWORD).is(200);
            gus.get("/api/drive/account").is(200);
        } finally {
            slapd.start();
        }
    }

    @Test
    void the_test_names_the_step_that_fails() {
        slapd.group(base, "Staff", slapd.person(base, "hana"));
        slapd.group(slapd.add("ou=other," + base, "objectClass: organizationalUnit"), "twice");
        slapd.group(base, "twice");

        assertThat(lastStep("Url", "ldap://127.0.0.1:" + Ports.next())).startsWith("Address failed");
        assertThat(lastStep("Url", slapd.tlsUrl())).startsWith("TLS failed");
        assertThat(lastStep("BindPassword", "wrong")).startsWith("Bind failed");
        assertThat(lastStep("GroupBase", "ou=missing," + base)).startsWith("Base failed").contains("ou=missing");
        assertThat(lastStep("PeopleFilter", "(uid=nobody)")).startsWith("People failed").contains("(uid=nobody)");
        assertThat(lastStep("PeopleFilter", "(uid)")).startsWith("People failed").contains("filter is invalid");
        assertThat(lastStep("NameAttribute", "title")).startsWith("People failed").contains("no title");
        assertThat(lastStep("AdministratorGroup", "staff")).startsWith("Groups failed").contains("Write 'Staff'");
        assertThat(lastStep("AdministratorGroup", "twice")).startsWith("Groups failed").contains("same name");
        assertThat(lastStep()).startsWith("Groups warning").contains("twice");
        assertThat(lastStep("TestName", "hana", "TestPassword", "wrong")).startsWith("Sign-in failed");
        assertThat(lastStep("TestName", "hana", "TestPassword", PASSWORD)).startsWith("Sign-in passed")
                .contains("Staff");
        admin.json("PUT", "ldap", slapd.settings(base, "BindPassword", "wrong")).is(400);
        assertThat(admin.ok("GET", "ldap").get("Settings")).isEmpty();
    }

    @Test
    void the_stored_bind_password_goes_to_no_other_address() {
        slapd.person(base, "ida");
        save("CaCertificate", slapd.certificate());

        save("CaCertificate", slapd.certificate(), "BindPassword", null, "GroupPrefix", "drive-");
        for (Document changed : List.of(slapd.settings(base, "BindPassword", null),
                slapd.settings(base, "BindPassword", "", "CaCertificate", slapd.certificate(), "Url", slapd.tlsUrl()),
                slapd.settings(base, "BindPassword", null, "CaCertificate", slapd.certificate(), "BindDn", base))) {
            assertThat(admin.json("POST", "ldap/test", changed).is(400).text()).contains("enter the bind password");
            assertThat(admin.json("PUT", "ldap", changed).is(400).text()).contains("enter the bind password");
        }
    }

    private static String accountOf(String name, String password) {
        return TestClient.of(node).ok("POST", "/api/drive/session", "Name", name, "Password", password).text("Account")
                .orElseThrow();
    }

    private Reply test(Object... changes) {
        return admin.json("POST", "ldap/test", slapd.settings(base, changes));
    }

    private String lastStep(Object... changes) {
        List<?> steps = test(changes).ok().get("Steps", List.class).orElseThrow();
        return String.join(" ", ((Document) steps.getLast()).members().values().toArray(String[]::new));
    }

    private static List<Integer> statusesAfterJob(List<String> links) {
        runJob();
        return links.stream().map(link -> TestClient.of(node).status("GET", link)).toList();
    }
}

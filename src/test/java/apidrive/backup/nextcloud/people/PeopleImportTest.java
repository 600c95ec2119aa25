package apidrive.backup.nextcloud.people;

import static apidrive.backup.nextcloud.TestNextcloud.hash;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.app.TestNode;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.common.sql.Database;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The people, groups and devices of a Nextcloud. Each test has its own Nextcloud, and its own names. */
class PeopleImportTest {
    /** Our normalization would change the last character. */
    private static final String OLD = "short ²";
    private static final String LAPTOP = "Laptop01".repeat(9);
    private static final String TYPED = "abcde-FGHJK-23456-mnopq-RSTWX";
    private static final String USER = "/ocs/v2.php/cloud/user?format=json";

    private static TestMailServer mail;
    private static TestNode node;
    private static TestClient admin;
    private static Accounts accounts;

    @TempDir
    private Path folder;
    private TestNextcloud nextcloud;
    private String secret;

    @BeforeAll
    static void start() {
        mail = new TestMailServer();
        node = TestNode.start(mail.settings());
        admin = TestAccounts.administrator(node).under("/api/admin/");
        accounts = new Accounts(new Database(node.directory().runner()));
    }

    @AfterAll
    static void stop() {
        node.close();
        mail.close();
    }

    @BeforeEach
    void install() {
        nextcloud = new TestNextcloud(folder);
        secret = "secret of " + folder.getFileName();
        nextcloud.set("secret", "'" + secret + "'");
    }

    @AfterEach
    void remove() throws SQLException {
        nextcloud.close();
        node.directory().update("DELETE FROM directory.imported_secret");
    }

    @Test
    void accounts_arrive_with_their_profiles_groups_and_quotas() {
        List.of("Ada Byron", "bob", "cleo").forEach(uid -> nextcloud.user(uid, hash(OLD)));
        nextcloud.sql("UPDATE oc_users SET displayname = 'Ада' WHERE uid = 'Ada Byron'");
        prefer("Ada Byron", "settings", "email", "Ada@example.org");
        prefer("Ada Byron", "files", "quota", "1.5 GB");
        prefer("bob", "files", "quota", "none");
        prefer("cleo", "core", "enabled", "false");
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('files', 'default_quota', '2 MB')");
        nextcloud.group("Sales & Marketing", "Ada Byron", "bob");
        nextcloud.group("admin", "bob");
        nextcloud.group("bob", "cleo");
        nextcloud.sql("INSERT INTO oc_group_admin VALUES ('Sales & Marketing', 'Ada Byron')");

        assertThat(nextcloud.importInto(node, "--dry-run")).contains(": sales-marketing", "bob: bob-group",
                "Ada Byron in Sales & Marketing");
        assertThat(accounts.findByName("bob")).isEmpty();
        nextcloud.importInto(node);

        assertThat(accounts.get("ada byron").displayName()).isEqualTo("Ада");
        assertThat(accounts.get("sales-marketing").members()).containsExactly("ada byron", "bob");
        assertThat(admin.get("accounts").all("Managers")).isEmpty();
        assertThat(accounts.all().filter(Account::isAdministrator).map(Account::name)).contains("bob")
                .doesNotContain("ada byron", "cleo");
        assertThat(admin.get("spaces/ada%20byron").one("Quota")).isEqualTo("1610612736");
        assertThat(admin.get("spaces/bob").all("Quota")).isEmpty();
        assertThat(admin.get("spaces/cleo").one("Quota")).isEqualTo("2097152");
        signIn("ADA@example.org", OLD).is(200);
        signIn("cleo", OLD).is(401);
    }

    @Test
    void the_old_name_and_password_sign_in_and_our_hash_replaces_the_old() {
        nextcloud.user("O'Neil", hash(OLD));
        nextcloud.importInto(node);

        signIn("o'NEIL", "wrong").is(401);
        assertThat(hashOf("o-neil")).contains("m=64,");
        signIn("o'NEIL", OLD).is(200);
        assertThat(hashOf("o-neil")).contains("m=19456,");
        nextcloud.importInto(node);

        assertThat(hashOf("o-neil")).contains("m=19456,");
        signIn("o-neil", OLD).is(200);
    }

    @Test
    void an_account_of_the_drive_is_never_taken_over() {
        TestAccounts.invite(admin, "dan");
        admin.ok("PUT", "accounts/dan", "Email", "dan@example.org");
        TestAccounts.createGroup(admin, "board", "dan");
        List.of("dan", "twin1", "twin2").forEach(uid -> nextcloud.user(uid, hash(OLD)));
        prefer("dan", "settings", "email", "dan@example.org");
        prefer("twin1", "settings", "email", "twins@example.org");
        prefer("twin2", "settings", "email", "Twins@example.org");
        nextcloud.group("board", "dan");

        assertThat(nextcloud.importInto(node)).contains("dan: dan2", "dan: dan@example.org", "twin1: twins@");

        signIn("dan", TestAccounts.PASSWORD).is(200);
        signIn("dan2", OLD).is(200);
        signIn("twins@example.org", OLD).is(401);
        assertThat(accounts.get("board").members()).containsExactly("dan");
        assertThat(accounts.get("board-group").members()).containsExactly("dan2");
    }

    @Test
    void people_whose_passwords_cannot_arrive_get_one_link_in_the_last_run() throws IOException {
        nextcloud.user("factor", hash(OLD));
        nextcloud.user("codes", hash(OLD));
        nextcloud.user("bcrypt", "1|$2y$10$" + "a".repeat(53));
        nextcloud.user("costly", hash(OLD).replace("m=64,", "m=131072,"));
        nextcloud.sql("INSERT INTO oc_twofactor_providers VALUES ('totp', 'factor', 1), ('totp', 'codes', 0), "
                + "('backup_codes', 'codes', 1)");
        prefer("factor", "settings", "email", "factor@example.org");
        nextcloud.set("maintenance", "false");
        nextcloud.importInto(node);
        assertThat(mail.textsTo("factor@example.org")).isEmpty();

        nextcloud.set("maintenance", "true");
        String report = nextcloud.importInto(node);

        Path file = Path.of(Pattern.compile("\\S+links-\\d+.txt").matcher(report).results().findFirst().orElseThrow()
                .group());
        List<String> links = Files.readAllLines(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        Files.delete(file);
        assertThat(links).map(line -> line.split("\t")[0]).containsExactly("bcrypt", "costly");
        assertThat(report).doesNotContain("apidrive_");
        assertThat(nextcloud.importInto(node)).doesNotContain("links-");
        assertThat(mail.textsTo("factor@example.org")).hasSize(1);
        TestClient.of(node).ok("POST", "/api/drive/password-link", "Token", links.getFirst().split("#")[1],
                "Password", TestAccounts.PASSWORD);
        signIn("factor", OLD).is(401);
        signIn("codes", OLD).is(200);
    }

    @Test
    void a_later_run_brings_changes_and_disables_deleted_accounts() {
        List.of("eve", "finn", "gone").forEach(uid -> nextcloud.user(uid, hash(OLD)));
        nextcloud.group("admin", "eve", "gone");
        nextcloud.group("crew", "eve", "gone");
        device("gone", LAPTOP);
        nextcloud.importInto(node);
        TestClient browser = TestClient.of(node).session(signIn("eve", OLD));

        nextcloud.sql("UPDATE oc_users SET password = ?, displayname = 'Eve Adams' WHERE uid = 'eve'", hash("new"));
        nextcloud.sql("UPDATE oc_group_user SET uid = 'finn' WHERE uid = 'eve'");
        nextcloud.sql("DELETE FROM oc_users WHERE uid = 'gone'");
        prefer("finn", "files", "quota", "1 KB");
        nextcloud.sql("INSERT INTO oc_twofactor_providers VALUES ('totp', 'finn', 1)");
        prefer("finn", "settings", "email", "finn@example.org");
        nextcloud.importInto(node);

        browser.get("/api/drive/account").is(401);
        signIn("eve", "new").is(200);
        signIn("finn", OLD).is(401);
        assertThat(accounts.get("eve").displayName()).isEqualTo("Eve Adams");
        assertThat(List.of("eve", "finn", "gone")).map(accounts::get).map(Account::isAdministrator)
                .containsExactly(false, true, false);
        assertThat(accounts.get("crew").members()).containsExactly("finn");
        assertThat(accounts.get("gone").isDisabled()).isTrue();
        assertThat(admin.get("spaces/finn").one("Quota")).isEqualTo("1024");
        admin.ok("PUT", "accounts/gone", "IsDisabled", false);
        app(LAPTOP).get(USER).is(401);

        String writes = "SELECT xmin::text FROM directory.imported_account ORDER BY account";
        List<String> before = node.directory().texts(writes);
        nextcloud.importInto(node);
        assertThat(node.directory().texts(writes)).as("a run without changes").isEqualTo(before);
    }

    @Test
    void a_later_run_keeps_what_was_changed_in_the_drive() {
        List.of("gus", "hal", "thief").forEach(uid -> nextcloud.user(uid, hash(OLD)));
        prefer("thief", "core", "enabled", "false");
        nextcloud.group("choir", "gus");
        nextcloud.importInto(node);
        TestAccounts.reset(admin, "gus");
        admin.ok("PUT", "accounts/gus", "DisplayName", "Gustav", "Name", "gustav");
        admin.ok("PUT", "spaces/gustav", "Quota", 5_000);
        admin.delete("accounts/choir/members/gustav").is(204);
        admin.ok("PUT", "accounts/choir/members/hal");
        TestAccounts.lock(admin, "thief");

        nextcloud.sql("UPDATE oc_users SET password = ?, displayname = 'Other'", hash("new"));
        nextcloud.sql("DELETE FROM oc_preferences");
        prefer("gus", "files", "quota", "1 GB");
        device("thief", LAPTOP);
        nextcloud.importInto(node);

        signIn("gus", TestAccounts.PASSWORD).is(200);
        assertThat(accounts.get("gustav").displayName()).isEqualTo("Gustav");
        assertThat(admin.get("spaces/gustav").one("Quota")).isEqualTo("5000");
        assertThat(accounts.get("choir").members()).containsExactly("hal");
        assertThat(accounts.get("thief").isDisabled()).isTrue();
        assertThat(admin.get("accounts/thief/clients").documents()).isEmpty();
        assertThat(accounts.get("thief").hasPassword()).isFalse();
    }

    @Test
    void old_app_passwords_work_at_the_addresses_with_the_old_name() {
        nextcloud.user("Ida O'Hara", hash(OLD));
        nextcloud.group("admin", "Ida O'Hara");
        device("Ida O'Hara", LAPTOP);
        device("Ida O'Hara", TYPED);
        nextcloud.importInto(node);

        TestClient laptop = app(LAPTOP).under("/remote.php/dav/");
        assertThat(app(LAPTOP).get(USER).one("ocs.data.id")).isEqualTo("Ida O'Hara");
        laptop.put("files/Ida%20O'Hara/a.txt", "first").is(201);
        laptop.call("MKCOL", "uploads/Ida%20O%27Hara/1", new byte[0]).is(201);
        laptop.call("PROPFIND", "trashbin/Ida%20O'Hara/trash", new byte[0], "Depth", "1").is(207);
        assertThat(laptop.call("PROPFIND", "files/Ida%20O%27Hara/", new byte[0], "Depth", "1").is(207).text())
                .contains("files/Ida%20O'Hara/a.txt");
        assertThat(app(TYPED).read("/dav/ida-o-hara/a.txt")).isEqualTo("first");
        laptop.put("files/Ida%20O'Hara/a.txt", "forged", "Origin", "https://evil.example").is(403);
        app(LAPTOP).get("/api/admin/accounts").is(403);
        app(LAPTOP.replace('1', '2')).get(USER).is(401);
        assertThat(node.directory().texts("SELECT secret FROM directory.imported_secret")).singleElement().asString()
                .doesNotContain(secret);
    }

    @Test
    void only_app_passwords_that_reach_files_in_nextcloud_arrive() {
        nextcloud.user("jon", hash(OLD));
        List<String> changes = List.of("type = 0", "type = 2", "expires = 1", "scope = '{\"filesystem\":false}'",
                "password_invalid = true", "scope = '{\"filesystem\":true}', expires = 2147483647");
        for (int index = 0; index < changes.size(); index++) {
            device("jon", index + LAPTOP.substring(1));
            nextcloud.sql("UPDATE oc_authtoken SET id = 1, " + changes.get(index) + " WHERE id = 0");
        }

        assertThat(nextcloud.importInto(node)).contains("erase", "expired", "no access to files");

        assertThat(List.of(0, 1, 2, 3, 4, 5)).map(index -> app(index + LAPTOP.substring(1)).get(USER).status())
                .containsExactly(401, 401, 401, 401, 401, 200);
        assertThat(node.directory().number("SELECT extract(epoch FROM ends_at)::bigint FROM directory.credential "
                + "WHERE account = ? AND is_device", accounts.get("jon").id())).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void a_device_that_was_ended_on_either_side_stays_ended() {
        nextcloud.user("kim", hash(OLD));
        device("kim", LAPTOP);
        device("kim", TYPED);
        nextcloud.importInto(node);
        Document stolen = admin.get("accounts/kim/clients").documents().stream()
                .filter(client -> client.text("Name").orElseThrow().equals("Lap")).findFirst().orElseThrow();
        assertThat(stolen.text("Kind")).contains("device");

        admin.post("accounts/kim/clients/" + stolen.text("Id").orElseThrow() + "/wipe").is(204);
        nextcloud.sql("DELETE FROM oc_authtoken WHERE name <> 'Lap'");
        nextcloud.importInto(node);

        app(LAPTOP).get(USER).is(401);
        app(TYPED).get(USER).is(401);
        TestClient.of(node).post("/index.php/core/wipe/check", "token=" + TYPED).is(404);
        TestClient.of(node).post("/index.php/core/wipe/check", "token=" + LAPTOP).is(200);
        TestClient.of(node).post("/index.php/core/wipe/success", "token=" + LAPTOP).is(200);
    }

    @Test
    void devices_end_while_the_tree_of_their_owner_differs() throws Exception {
        nextcloud.user("max", hash(OLD));
        device("max", LAPTOP);
        nextcloud.importInto(node);
        Report report = new Report();
        try (Nextcloud source = nextcloud.open(); Target target = nextcloud.target(node)) {
            People people = new People(source, target, report);
            report.addOtherTree("max", "a share is missing");
            people.sendDevices();
        }

        app(LAPTOP).get(USER).is(401);
        List<String> lines = new ArrayList<>();
        report.print(lines::add);
        assertThat(lines).contains("  - max: Lap");
        nextcloud.importInto(node);
        app(LAPTOP).get(USER).is(200);
    }

    @Test
    void passwords_and_devices_need_a_recent_sign_in() {
        TestClient stale = TestAccounts.appoint(admin, "stale").documented();
        String route = "/api/admin/import/people/oc1";
        Document account = new Document().with("Id", "lee").with("Name", "lee").with("DisplayName", "Lee");
        Document devices = new Document().with("Id", "lee").with("Secret", "hush").with("Devices", List.of());
        stale.json("PUT", route + "/account", account).is(200);
        stale.json("PUT", route + "/devices", devices).is(200);
        stale.ok("PUT", route + "/quota", "Id", "lee", "Quota", 1);
        stale.get(route).is(200);

        TestAccounts.setSignInAge(node, "stale", Duration.ofHours(1));

        assertThat(stale.json("PUT", route + "/account", account).problem()).isEqualTo("sign-in-again");
        assertThat(stale.json("PUT", route + "/devices", devices).problem()).isEqualTo("sign-in-again");
    }

    private void prefer(String uid, String app, String key, String value) {
        nextcloud.sql("INSERT INTO oc_preferences VALUES (?, ?, ?, ?)", uid, app, key, value);
    }

    /** The name of the device is the start of its password. */
    private void device(String uid, String password) {
        nextcloud.sql("INSERT INTO oc_authtoken (id, uid, name, token, type) VALUES (0, ?, ?, ?, 1)", uid,
                password.substring(0, 3),
                HexFormat.of().formatHex(Digest.begin("SHA-512").digest((password + secret).getBytes(UTF_8))));
    }

    private static TestClient app(String password) {
        return TestClient.of(node).basic(password);
    }

    private static Reply signIn(String name, String password) {
        return TestClient.of(node).json("POST", "/api/drive/session", "Name", name, "Password", password);
    }

    private static String hashOf(String name) {
        return node.directory().texts("SELECT hash FROM directory.credential WHERE account = ? AND kind = 'password'",
                accounts.get(name).id()).getFirst();
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncApp;
import apidrive.api.sync.SyncedComputer;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.Computer;
import apidrive.common.wire.Document;
import apidrive.common.wire.EncryptedForm;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** An administrator renames Ada or her group. */
class RenameTest {
    private static final String ACCOUNTS = "/api/admin/accounts/";

    @Shared
    private static TestNode node;
    private static TestClient admin;

    private final SyncApp ada = SyncApp.invite(admin, "ada");
    private final String team = "team-" + ada.name();
    private final String married = ada.name() + " king@example.org";

    @BeforeAll
    static void start() {
        admin = TestAccounts.administrator(node);
    }

    @BeforeEach
    void createGroup() {
        TestAccounts.createGroup(admin, team, ada.name() + ":manager");
        ada.files().put("plan.txt", "plan").is(201);
    }

    @Test
    void a_sync_app_keeps_its_user_id_its_urls_and_its_tags() {
        ada.files().put("old.txt", "old").is(201);
        ada.files().delete("old.txt").is(204);
        String tag = ada.property("plan.txt", "d:getetag");

        rename(ada.name(), married).is(204);

        assertThat(ada.ocs("cloud/user").text("id")).contains(ada.name());
        assertThat(ada.property("plan.txt", "d:getetag")).isEqualTo(tag);
        assertThat(ada.property("plan.txt", "oc:owner-id")).isEqualTo(ada.name());
        upload(ada.client(), ada.name(), ada.name());
        assertThat(ada.propfind("/remote.php/dav/trashbin/" + ada.name() + "/trash", "1", "nc:trashbin-filename")
                .is(207).text()).contains("old.txt");
    }

    @Test
    void a_real_sync_app_downloads_nothing_again(@TempDir Path home) throws Exception {
        SyncedComputer.assumeInstalled();
        ada.browser().put(FILES + team + "/budget.txt", "budget").is(201);
        SyncedComputer laptop = new SyncedComputer(node, home, ada.name(), TestAccounts.appPassword(ada.browser()));
        Path folder = laptop.sync();
        List<String> before = inodes(folder);

        rename(ada.name(), married).is(204);
        rename(team, team + "-new").is(204);
        Files.writeString(folder.resolve("new.txt"), "new");

        assertThat(inodes(laptop.sync())).hasSize(3).containsAll(before);
        assertThat(ada.browser().read(FILES + FileUrl.encoded(married) + "/new.txt")).isEqualTo("new");
    }

    @Test
    void a_name_with_a_space_and_an_at_sign_works_in_all_protocols(@TempDir Path home) throws Exception {
        rename(ada.name(), married).is(204);
        String password = TestAccounts.appPassword(ada.browser());
        TestClient app = TestClient.of(node).basic(password);
        String encoded = FileUrl.encoded(married);

        upload(app, encoded, encoded.replace("%40", "@"));
        assertThat(app.read("/remote.php/dav/files/" + encoded.toUpperCase(Locale.ROOT) + "/plan.txt"))
                .isEqualTo("plan");
        assertThat(app.read("/dav/" + encoded + "/plan.txt")).isEqualTo("plan");
        TestClient.of(node).ok("POST", "/api/drive/session", "Name", married.toUpperCase(Locale.ROOT), "Password",
                PASSWORD);
        assertThat(Computer.login(home, node.uri(""), married).ok("ls", "drive:@" + married + "/"))
                .contains("plan.txt");
        SyncedComputer.assumeInstalled();
        assertThat(new SyncedComputer(node, home, married, password).sync().resolve("plan.txt")).hasContent("plan");
    }

    @Test
    void older_credentials_use_the_former_names_and_newer_ones_do_not(@TempDir Path home) throws Exception {
        Computer computer = Computer.login(home, node.uri(""), ada.name());
        TestClient limited = ada.client().signedOut().bearer(TestAccounts.credential(ada.browser(), "token",
                "Space", team, "Path", ""));
        String link = TestFiles.createLink(ada.browser(), ada.name() + "/plan.txt");

        rename(ada.name(), ada.name() + "-2").is(204);
        rename(ada.name() + "-2", ada.name() + "-3").is(204);
        rename(team, team + "-new").is(204);

        limited.put(FILES + team + "/a.txt", "a").is(201);
        assertThat(limited.read(FILES + team + "-new/a.txt")).isEqualTo("a");
        ada.client().put("/dav/" + team + "/b.txt", "b").is(201);  // unlike a read, never reuses an older identity
        assertThat(ada.propfind("/dav/" + team + "/", "1", "d:getetag").is(207).text())
                .contains("/dav/" + team + "/a.txt");
        limited.get("/api/drive/changes/" + team).is(200);
        computer.ok("cp", "drive:@" + team + "/a.txt", "drive:/copy.txt");
        computer.ok("share", "drive:/copy.txt");
        assertThat(computer.ok("ls", "drive:/")).contains("copy.txt");
        assertThat(TestClient.of(node).read(link)).isEqualTo("plan");
        assertThat(ada.browser().get("/api/drive/account").ok().text("Name")).contains(ada.name() + "-3");
        ada.client().signedOut().basic(TestAccounts.appPassword(ada.browser()))
                .get("/dav/" + ada.name() + "/plan.txt").is(404);
    }

    @Test
    void an_access_key_keeps_its_buckets() {
        String name = "s3-" + UUID.randomUUID();
        try (TestS3 s3 = TestS3.on(node, name)) {
            S3Client client = s3.client();
            String bucket = s3.newBucket();
            client.putObject(to -> to.bucket(bucket).key("a"), RequestBody.fromString("a"));

            rename(name, name + " new").is(204);

            Optional.ofNullable(catchThrowableOfType(S3Exception.class,  // the node may remember the key for a second
                    () -> client.headObject(from -> from.bucket(bucket).key("a"))))
                    .ifPresent(failure -> assertThat(failure.statusCode()).isEqualTo(503));
            assertThat(client.getObjectAsBytes(from -> from.bucket(bucket).key("a").expectedBucketOwner(name))
                    .asUtf8String()).isEqualTo("a");
        }
    }

    @Test
    void a_name_that_is_used_again_inherits_nothing() {
        ada.browser().put(FILES + team + "/a.txt", "a").is(201);
        ada.browser().post(FILES + team + "/a.txt?trash").is(204);
        rename(ada.name(), married).is(204);

        TestClient other = TestAccounts.invite(admin, ada.name());
        other.put(FILES + ada.name() + "/plan.txt", "of the other").is(201);

        assertThat(ada.files().read("plan.txt")).isEqualTo("plan");
        assertThat(ada.client().read("/dav/" + ada.name() + "/plan.txt")).isEqualTo("plan");
        ada.browser().get(FILES + ada.name() + "/plan.txt").is(404);
        other.get(FILES + team + "/").is(404);
        assertThat(texts(ada.browser(), FILES + team + "/?activity", "Actor")).containsOnly(married);
        assertThat(texts(ada.browser(), FILES + team + "/?trash", "DeletedBy")).containsOnly(married);
        assertThat(texts(admin, "/api/admin/changes?actor=" + ada.name(), "Space")).containsOnly(ada.name());
        assertThat(texts(admin, "/api/admin/changes?actor=" + FileUrl.encoded(married), "Space")).contains(team);
    }

    @Test
    void the_log_does_not_take_a_deleted_account_for_its_namesake() {
        SyncApp bob = SyncApp.invite(admin, "bob");
        admin.ok("PUT", ACCOUNTS + team + "/members/" + bob.name());
        bob.browser().put(FILES + team + "/a.txt", "a").is(201);
        bob.browser().post(FILES + team + "/a.txt?trash").is(204);
        admin.ok("DELETE", ACCOUNTS + bob.name());

        rename(ada.name(), bob.name()).is(204);

        assertThat(texts(admin, FILES + team + "/?activity", "Actor")).containsOnly(bob.name() + " (deleted)");
        assertThat(texts(admin, FILES + team + "/?trash", "DeletedBy")).containsOnly(bob.name() + " (deleted)");
    }

    @Test
    void the_activity_names_the_recipient_of_a_share_by_its_present_name() {
        TestFiles.share(ada.browser(), ada.name() + "/plan.txt", "With", team);

        rename(team, team + " new").is(204);

        assertThat(texts(ada.browser(), FILES + ada.name() + "/plan.txt?activity", "Detail").get(0))
                .startsWith("account " + team + " new [");
    }

    @Test
    void the_apps_and_the_api_give_display_names() {
        admin.ok("PUT", ACCOUNTS + ada.name(), "DisplayName", "Ада " + ada.name());
        admin.ok("PUT", ACCOUNTS + team, "DisplayName", "Projekte Köln");

        assertThat(ada.property("plan.txt", "oc:owner-display-name")).isEqualTo("Ада " + ada.name());
        assertThat(ada.browser().get("/api/drive/people?name=" + team + "&name=%00&name=unknown").documents())
                .map(one -> one.text("DisplayName").orElseThrow()).containsExactly("Projekte Köln");
        assertThat(admin.get("/api/admin/spaces").text()).contains("Projekte Köln");
    }

    @Test
    void a_credential_for_a_deleted_group_does_not_open_its_namesake() {
        String token = TestAccounts.credential(ada.browser(), "token", "Space", team, "Path", "");

        admin.ok("DELETE", ACCOUNTS + team);
        TestAccounts.createGroup(admin, team, ada.name() + ":manager");

        TestClient.of(node).bearer(token).get(FILES + team + "/").is(401);
    }

    @Test
    void refuses_names_that_are_taken_reserved_or_the_address_of_another() {
        String address = ada.name() + "@example.org";
        admin.ok("PUT", ACCOUNTS + ada.name(), "Email", address);

        for (String name : List.of(ada.name(), "public", "Command Line", "link " + UUID.randomUUID(), address)) {
            rename(team, name).is(409);
        }
        rename(team, "a/b").is(400);
        rename(team, "sales-" + address).is(204);
        admin.json("PUT", ACCOUNTS + ada.name(), "Email", "sales-" + address).is(409);
        rename(ada.name(), address).is(204);
    }

    @Test
    void a_refused_request_changes_nothing() {
        Document before = ada.browser().get("/api/drive/account").ok();

        admin.json("PUT", ACCOUNTS + ada.name(), "Name", team, "DisplayName", "Changed", "Email",
                ada.name() + "@example.org", "IsDisabled", true).is(409);

        Document after = ada.browser().get("/api/drive/account").ok();
        assertThat(after.text("DisplayName")).isPresent().isEqualTo(before.text("DisplayName"));
        assertThat(after.text("Email")).isEqualTo(before.text("Email"));
    }

    @Test
    void an_encrypted_space_keeps_its_name_and_its_members_keep_their_keys() {
        byte[] keyId = new byte[EncryptedForm.KEY_ID_BYTES];
        byte[] publicKey = new byte[EncryptedForm.PUBLIC_KEY_BYTES];
        String keys = "/api/drive/encryption/";
        ada.browser().ok("POST", keys + "key", "PublicKey", publicKey, "ByPassword", keyId, "ByRecoveryKey", keyId);
        ada.browser().ok("PUT", keys + "spaces/" + team, "KeyId", keyId, "PublicKey", publicKey, "Envelope", keyId);

        assertThat(rename(team, team + "-new").problem()).contains("key-conflict");
        rename(ada.name(), married).is(204);

        assertThat(ada.browser().get(keys + "spaces/" + team + "/members").ok().documents("Entries").get(0)
                .get("HasKey", Boolean.class)).contains(true);
    }

    private static Reply rename(String name, String newName) {
        return admin.json("PUT", ACCOUNTS + name, "Name", newName);
    }

    /** Uploads a file in parts. The two names are as the URL and the header Destination spell them. */
    private static void upload(TestClient app, String user, String userInDestination) {
        String upload = "/remote.php/dav/uploads/" + user + "/one/";
        TestClient client = app.with("Destination", "/remote.php/dav/files/" + userInDestination + "/large.txt");
        client.call("MKCOL", upload, null).is(201);
        client.put(upload + "1", "part".getBytes(UTF_8)).is(201);
        client.call("MOVE", upload + ".file", null, "OC-Total-Length", "4").is(201);
        assertThat(app.read("/remote.php/dav/files/" + user + "/large.txt")).isEqualTo("part");
    }

    private static List<String> texts(TestClient client, String url, String member) {
        Document page = client.get(url).ok();
        return page.documents("Entries").stream().map(entry -> entry.text(member).orElse("")).toList();
    }

    /** A file that is downloaded again gets another inode. */
    private static List<String> inodes(Path folder) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(path -> path.toString().endsWith(".txt")).toList()) {
                found.add(file + " " + Files.getAttribute(file, "unix:ino"));
            }
        }
        return found;
    }
}

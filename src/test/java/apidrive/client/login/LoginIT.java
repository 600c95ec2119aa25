package apidrive.client.login;

import static apidrive.testing.TestAdmin.adminSession;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.ZipFile;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.client.FakeServer;
import apidrive.client.cli.Table;
import apidrive.client.files.DrivePath;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins, spaces and shares on real nodes that are closed to the public. */
class LoginIT {
    private static final String CONFIG = "XDG_CONFIG_HOME";
    private static final String PASSWORD = " correct hörse battery ";
    private static final int LARGE = (16 << 20) + 1;  // the smallest file that cp uploads resumably

    @TempDir
    private static Path homes;
    private static TestNode node;
    private static TestNode peer;
    private static TestClient admin;
    private static TestClient web;
    private static Path password;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException {
        Path key = Files.writeString(homes.resolve("key"), "a key that the nodes of this test share");
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(key));
        settings.put("public-access", "none");
        node = TestNode.start(settings);
        peer = node.startPeer(settings);
        admin = adminSession(node);
        web = TestClient.of(node);
        password = Files.writeString(homes.resolve("password"), PASSWORD + "\r\n");
        for (String name : List.of("ada", "bob", "chief")) {
            Document account = new Document().with("Name", name).with("IsAdministrator", name.equals("chief"));
            String link = admin.json("POST", "accounts", account).document().text("Url").orElseThrow();
            Document body = new Document().with("Token", URI.create(link).getFragment()).with("Password", PASSWORD);
            web.post("/api/drive/password-link", Format.JSON.write(body), "Content-Type", Format.JSON_TYPE);
            ok(name, "login", node.uri(""), "--user", name, "--password-file", password);
        }
        for (String group : List.of("team", "small")) {
            admin.json("POST", "accounts", "Name", group, "IsGroup", true);
            admin.json("PUT", "accounts/" + group + "/members/ada", new Document());
        }
        await().untilAsserted(() -> assertThat(ok("ada", "servers")).contains(peer.uri("").toString()));
        ok("ada at peer", "login", peer.uri(""), "--user", "ada", "--password-file", password);
    }

    @AfterAll
    static void stop() {
        peer.close();
        node.close();
    }

    @Test
    void an_account_with_a_second_factor_logs_in_only_with_a_code() throws IOException {
        List<String> codes = TestFactor.setUp(node, TestAccounts.invite(TestAccounts.administrator(node), "carla"))
                .recoveryCodes();
        Path file = Files.writeString(folder.resolve("password"), TestAccounts.PASSWORD);

        assertThat(failure("carla", "login", node.uri(""), "--user", "carla", "--password-file", file))
                .contains("--code");
        ok("carla", "login", node.uri(""), "--user", "carla", "--password-file", file, "--code", codes.get(0));
        ok("carla", "ls");
        assertThat(failure("carla", "access-key", "a", "--login-password-file", file)).contains("--login-code");
        ok("carla", "access-key", "a", "--login-password-file", file, "--login-code", codes.get(1));
    }

    @Test
    void login_saves_only_a_token_and_logout_revokes_it() throws IOException {
        String sessions = "SELECT count(*) FROM directory.session";
        long before = node.database().number(sessions);
        Object[] login = {"login", node.uri("/"), "--user", "ada", "--password-file", password};
        String printed = ok("laptop", login);
        String first = token("laptop");
        assertThat(printed).contains("Logged in as ada").doesNotContain(first);
        assertThat(loginFile("laptop")).content().doesNotContain("battery");
        assertThat(Files.getPosixFilePermissions(loginFile("laptop")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(node.database().number(sessions)).isEqualTo(before);

        ok("laptop", login);
        String second = token("laptop");
        assertThat(List.of(status(first), status(second))).containsExactly(401, 200);

        ok("laptop", "logout");
        assertThat(status(second)).isEqualTo(401);
        assertThat(loginFile("laptop").getParent()).isEmptyDirectory();
        assertThat(failure("laptop", "ls")).contains("apidrive login URL");
    }

    @Test
    void a_wrong_password_leaves_the_earlier_login() throws IOException {
        assertThat(failure("bob", "login", node.uri(""), "--user", "ada", "--password-file", file("wrong")))
                .contains("401").doesNotContain("https");
        assertThat(ok("bob", "spaces")).contains("drive:@bob/");
    }

    @Test
    void login_warns_about_http_before_it_reads_the_password() {
        assertThat(failure("new", "login", "http://127.0.0.1.invalid", "--user", "ada", "--password-file",
                folder.resolve("missing"))).contains("does not use https", "there is no file");
    }

    @Test
    void a_revoked_token_asks_for_a_login_and_can_log_out() throws IOException {
        ok("lost", "login", node.uri(""), "--user", "ada", "--password-file", password);
        web.delete("/api/drive/session", "Authorization", "Bearer " + token("lost"));
        assertThat(failure("lost", "cp", file("a"), "drive:/")).contains("log in again", "apidrive login");
        ok("lost", "logout");
    }

    @Test
    void a_manifest_neither_gets_nor_misuses_the_token() throws IOException {
        ok("ada", "cp", file("diary"), "drive:/");
        Queue<String> headers = new ConcurrentLinkedQueue<>();
        try (FakeServer other = FakeServer.start().with((route, exchange) -> {
            headers.addAll(exchange.getRequestHeaders().keySet());
            return false;
        })) {
            ok("ada", "put", file("a"), "--server", other.url());
            Path manifest = folder.resolve("a.apidrive");
            ok("ada", "get", manifest, "--out", folder.resolve("back"));
            ok("ada", "verify", manifest);
            assertThat(headers).contains("Host").doesNotContain("Authorization");

            Files.writeString(manifest, Files.readString(manifest).replace(other.url() + "/api/drive/retrieve",
                    node.uri("/api/drive/files/ada/diary?trash").toString()));
            failure("ada", "get", manifest, "--out", folder.resolve("again"), "--retry-timeout", 0);
        }
        ok("ada", "ls", "drive:/diary");
    }

    @Test
    void similar_urls_are_not_routes_of_the_server() {
        ServerUrl server = ServerUrl.parse("https://a.example/d");
        assertThat(server.isRoute(server.files("ada", DrivePath.parse("drive:/..;x/%2e%2e/...").encoded(), "")))
                .isTrue();
        assertThat(List.of("http://a.example/d/api/x", "https://a.example:8/d/api/x", "https://a.example/d2/api/x",
                "https://a.example@b.example/d/api/x", "https://a.example/d/api/../../x",
                "https://a.example/d/api/%2E./.%2e/x", "https://a.example/d/api/..;/..;/x"))
                .noneMatch(url -> server.isRoute(URI.create(url)));
    }

    @Test
    void the_default_space_is_never_public_on_another_server() throws IOException {
        try (FakeServer other = FakeServer.start()) {
            assertThat(failure("ada", "cp", file("a"), "drive:/", "--server", other.url())).contains("drive:@public/");
            assertThat(other.requests).isEmpty();
        }
    }

    @Test
    void a_token_file_selects_the_space_of_its_account() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), token("bob"));
        ok("ada", "cp", file("by-token"), "drive:/", "--token-file", token);
        assertThat(ok("bob", "ls")).contains("by-token");
    }

    @Test
    void folders_are_copied_moved_and_restored_in_other_spaces() throws IOException {
        ok("ada", "cp", file("cat"), "drive:/photos/");
        failure("bob", "ls", "drive:@ada/photos");
        ok("ada", "cp", "-r", "drive:/photos", "drive:@team");
        ok("ada", "rm", "drive:@team/photos/cat");
        assertThat(ok("ada", "restore", "drive:@team/")).contains("drive:@team/photos/cat");
        ok("ada", "restore", "drive:@team/photos/cat");
        ok("ada", "mv", "drive:@team/photos", "drive:/from-team");
        ok("ada", "mv", "drive:/from-team", "drive:@team/photos");
        ok("ada", "mv", "drive:@team/photos", "drive:@public/");

        ok("bob", "cp", "-r", "drive:@public/photos", folder);
        assertThat(folder.resolve("photos/cat")).hasContent("cat");
        assertThat(failure("ada", "ls", "drive:@team/photos")).contains("there is no file or folder");
        assertThat(failure("ada", "cp", "-r", "drive:/photos", "drive:@ada/photos/")).contains("into itself");
    }

    @Test
    void a_large_private_file_is_encrypted_and_sent_only_if_it_fits() throws IOException {
        byte[] data = Cli.bytes(LARGE, 1);
        Path film = Files.write(folder.resolve("film"), data);
        admin.json("PUT", "spaces/small", "Quota", 2);
        assertThat(failure("ada", "cp", file("short"), "drive:@small/"))
                .contains("507", node.uri("/docs/reference/errors.html") + "#quota-exceeded");
        assertThat(failure("ada at peer", "cp", film, "drive:@small/")).contains("507");
        String uploads = "SELECT count(*) FROM directory.upload WHERE length = " + LARGE;
        assertThat(peer.requests("/api/drive/upload")).isZero();

        ok("ada at peer", "cp", film, "drive:/");
        ok("ada", "cp", "drive:/film", folder.resolve("back"));

        assertThat(Files.mismatch(film, folder.resolve("back"))).isEqualTo(-1);
        assertThat(peer.requests("/api/drive/upload")).isOne();
        assertThat(peer.database().number(uploads)).as("the finished upload is deleted").isZero();
        ChunkId plain = Chunk.of(Arrays.copyOf(data, Chunk.MAX_BYTES)).id();
        assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk WHERE id = '" + plain + "'")).isZero();
    }

    @Test
    void chunks_and_administration_need_no_options_after_a_login() throws IOException {
        Path manifest = folder.resolve("chunks.apidrive");
        ok("ada", "put", file("chunks"));
        ok("ada", "get", manifest, "--out", folder.resolve("back"));
        ok("ada", "verify", manifest, "--deep");
        ok("ada", "renew", manifest);
        ok("ada", "replicate", manifest, "--min-copies", 1);
        ok("ada", "servers");
        ok("ada", "slots");
        ok("chief", "state", "active");
        ok("chief", "replicate", "--min-copies", 1);
        assertThat(failure("ada", "state", "active")).contains("403");
        assertThat(failure("new", "verify", manifest)).contains("401");
    }

    @Test
    void remote_chunks_pass_through_the_login_server() throws IOException {
        Path file = Files.write(folder.resolve("spread"), Cli.bytes(20 * Chunk.MAX_BYTES, 2));
        Path manifest = folder.resolve("spread.apidrive");
        assertThat(run("ada at peer", "put", file, "--copies", 1).err()).doesNotContain("401");
        assertThat(manifest).content().contains(node.uri("").toString());

        ok("ada at peer", "get", manifest, "--out", folder.resolve("back"));
        ok("ada at peer", "renew", manifest);

        assertThat(Files.mismatch(file, folder.resolve("back"))).isEqualTo(-1);
        Path token = Files.writeString(folder.resolve("token"), token("ada"));
        ok("new", "verify", manifest, "--server", node.uri("") + "," + peer.uri(""), "--token-file", token);
    }

    @Test
    void only_the_uploader_deletes_an_object() throws IOException {
        String root = run("ada", "put", "--object", file("object"), "--json").file().text("Root").orElseThrow();
        ok("bob", "get", root, "--out", folder.resolve("back"));
        assertThat(failure("bob", "rm", "--object", root)).contains("403");
        ok("ada", "rm", "--object", root);
    }

    @Test
    void an_access_key_needs_the_password_and_remembers_its_folder() throws IOException {
        ok("ada", "mkdir", "drive:/bucket");

        assertThat(ok("ada", "access-key", "nightly", "--folder", "drive:@ada/bucket", "--access", "add",
                "--login-password-file", password)).contains("AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY=");

        assertThat(node.directory().texts("SELECT concat_ws(' ', kind, folder_space, folder_path, access) "
                + "FROM directory.credential WHERE name = 'nightly'")).containsExactly("access-key ada bucket/ add");
    }

    @Test
    void a_link_has_its_limits_and_ends_with_unshare() throws IOException {
        ok("ada", "cp", file("linked"), "drive:/");
        String url = ok("ada", "share", "drive:/linked", "--password-file", file("open sesame"), "--max-downloads", 3,
                "--ends", "2099-01-31T18:00+01:00").strip();
        String link = URI.create(url).getPath();
        String basic = "Basic " + Base64.getEncoder().encodeToString(":open sesame".getBytes(UTF_8));
        assertThat(web.get(link).status()).isEqualTo(401);
        assertThat(web.get(link, "Authorization", basic).text()).isEqualTo("linked");
        String line = ok("ada", "shares").lines().filter(one -> one.contains(url)).findFirst().orElseThrow();
        assertThat(line).contains("drive:@ada/linked", "see,read", "1 of 3", "password",
                "ends " + Table.time(Instant.parse("2099-01-31T17:00:00Z")));

        assertThat(ok("ada", "edit-share", line.split(" ")[0], "--no-password", "--ends", "never", "--max-downloads",
                2)).contains(url, "1 of 2").doesNotContain("password", " ends ");
        assertThat(web.get(link).text()).isEqualTo("linked");
        assertThat(ok("ada", "shares")).contains("does not work: used up");
        ok("ada", "edit-share", line.split(" ")[0], "--no-max-downloads");
        web.get(link).is(200);

        ok("ada", "unshare", line.split(" ")[0]);

        assertThat(web.get(link, "Authorization", basic).status()).isEqualTo(404);
        assertThat(failure("ada", "share", "drive:/linked", "--password-file", file(" "))).contains("is empty");
    }

    @Test
    void get_takes_a_link_with_a_password_and_one_download() throws IOException {
        ok("ada", "cp", Files.setLastModifiedTime(file("once"), FileTime.fromMillis(1_234)), "drive:/");
        String link = ok("ada", "share", "drive:/once", "--password-file", password, "--max-downloads", 1).strip();
        Path target = Files.writeString(folder.resolve("once"), "mine");

        assertThat(failure("new", "get", link)).contains("--password-file");
        assertThat(failure("new", "get", link, "--password-file", file("wrong"))).contains("password is wrong");
        assertThat(failure("new", "get", link, "--password-file", password, "--out", folder)).contains("--force");
        assertThat(target).hasContent("mine");
        ok("new", "get", link, "--password-file", password, "--out", folder, "--force");
        assertThat(Files.getLastModifiedTime(folder.resolve("once")).toMillis()).isEqualTo(1_234);

        assertThat(target).hasContent("once");
        assertThat(failure("new", "get", link)).contains("link has ended").doesNotContain(link);
    }

    @Test
    void get_takes_the_links_of_a_folder_and_of_its_files() throws IOException {
        Path file = file("é +#1");
        String name = "%C3%A9%20%2B%231";
        ok("ada", "cp", file, "drive:/album/s/");
        String shared = ok("ada", "share", "drive:/album").strip();
        String page = node.uri("/drive/#") + "files/ada/album/s/";

        for (String link : List.of(shared + "#s/" + name, shared + "/s/" + name + "?download",
                peer.uri(URI.create(shared).getPath()) + "?from=mail#s/" + name, page + "?open=" + name,
                page + "?show=" + name, node.uri("/drive/#search/1?open=ada/album/s/") + name,
                node.uri("/api/drive/files/ada/album/s/") + name + "?version=1&download=true")) {
            Files.delete(file);
            ok("ada", "get", link, "--out", folder);
            assertThat(file).as(link).usingCharset(UTF_8).hasContent("é +#1");
        }
        for (String link : List.of(shared, shared + "#s/", shared + "/?zip", page)) {
            ok("ada", "get", link, "--out", folder.resolve("all.zip"), "--force");
            try (ZipFile zip = new ZipFile(folder.resolve("all.zip").toFile())) {
                assertThat(zip.stream()).as(link).anyMatch(entry -> entry.getName().endsWith("é +#1"));
            }
        }
        assertThat(failure("new", "get", page)).contains("apidrive login");
    }

    @Test
    void a_recipient_uses_a_shared_folder_within_its_rights() throws IOException {
        ok("ada", "cp", file("plan"), "drive:/work/plans/");
        ok("ada", "share", "drive:/work/plans", "--with", "bob", "--rights", "read,add", "--ends", "7d");

        assertThat(ok("bob", "shares", "--with-me")).contains("drive:@ada/work/plans/  with bob  see,read,add");
        ok("bob", "cp", file("idea"), "drive:@ada/work/plans");
        ok("bob", "cp", "-r", "drive:@ada/work/plans", "drive:/");
        assertThat(ok("bob", "ls", "drive:/plans")).contains("idea", "plan");
        assertThat(failure("bob", "rm", "drive:@ada/work/plans/plan")).contains("403");
    }

    @Test
    void a_recipient_adds_files_to_a_folder_without_seeing_it() throws IOException {
        ok("ada", "mkdir", "drive:/inbox");
        ok("ada", "share", "drive:/inbox", "--with", "bob", "--rights", "add");

        ok("bob", "cp", file("letter"), "drive:@ada/inbox/");

        failure("bob", "ls", "drive:@ada/inbox/");
        assertThat(ok("ada", "ls", "drive:/inbox")).contains("letter");
    }

    /** Runs a command with the settings folder of this name. */
    private static Cli.Run run(String home, Object... arguments) {
        System.setProperty(CONFIG, homes.resolve(home).toString());
        try {
            return Cli.run(arguments);
        } finally {
            System.clearProperty(CONFIG);
        }
    }

    private static String ok(String home, Object... arguments) {
        Cli.Run run = run(home, arguments);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    private static String failure(String home, Object... arguments) {
        Cli.Run run = run(home, arguments);
        assertThat(run.code()).as(run.out() + run.err()).isNotZero();
        return run.err();
    }

    private static Path loginFile(String home) {
        return homes.resolve(home).resolve("apidrive/login.json");
    }

    private static String token(String home) throws IOException {
        return Format.JSON.readDocument(Files.readAllBytes(loginFile(home))).text("Token").orElseThrow();
    }

    private static int status(String token) {
        return web.get("/api/drive/account", "Authorization", "Bearer " + token).status();
    }

    /** A file that contains its name. */
    private Path file(String name) throws IOException {
        return Files.writeString(folder.resolve(name), name);
    }
}

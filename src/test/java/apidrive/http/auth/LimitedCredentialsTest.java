package apidrive.http.auth;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.Computer;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Credentials that are limited to a folder, or to reading or adding. RightsTableTest tries each route with them. */
class LimitedCredentialsTest {
    private static final String CREDENTIALS = "/api/drive/account/credentials";
    private static final String HOME = FILES + "lim/";

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient owner;
    private static TestClient friend;

    /** A new folder with {@code in/inside.txt}, {@code in2/secret.txt} and {@code secret.txt}. */
    private String top;
    private String folder;

    @BeforeAll
    static void start() {
        admin = administrator(node);
        owner = invite(admin, "lim");
        friend = invite(admin, "lim-friend");
        admin.ok("POST", "/api/admin/accounts", "Name", "lim-team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/lim-team/members/lim");
        owner.write(FILES + "lim-team/plans/secret.txt", "secret");
        friend.write(FILES + "lim-friend/given/secret.txt", "secret");
        share(friend, "lim-friend/given/", "With", "lim", "Rights", List.of("read"));
    }

    @BeforeEach
    void createFiles() {
        top = UUID.randomUUID() + "/";
        folder = top + "in/";
        owner.write(HOME + folder + "inside.txt", "inside");
        owner.write(HOME + top + "in2/secret.txt", "secret");
        owner.write(HOME + top + "secret.txt", "secret");
    }

    @Test
    void nothing_outside_the_folder_can_be_read_or_changed() {
        TestClient limited = limited("Path", folder);
        String in = HOME + folder;

        assertThat(limited.read(in + "inside.txt")).isEqualTo("inside");
        for (String other : List.of("lim/" + top, "lim/" + top + "in2/", "lim-team/plans/", "lim-friend/given/")) {
            assertThat(Stream.of("", "?recursive", "?zip", "secret.txt", "secret.txt?versions", "secret.txt?info",
                    "secret.txt?thumbnail=96").map(end -> limited.status("GET", FILES + other + end)))
                    .as(other).containsOnly(404);
            assertThat(limited.status("DELETE", FILES + other + "secret.txt")).isEqualTo(404);
            assertThat(limited.write(FILES + other + "new", "new")).isEqualTo(403);
        }
        assertThat(Stream.of(in + "inside.txt?copy=" + top, in + "inside.txt?move=" + top,
                in + "inside.txt?copy=" + top + "&space=public", in + "inside.txt?move=plans/&space=lim-team",
                HOME + top + "secret.txt?copy=" + folder, HOME + top + "secret.txt?move=" + folder,
                FILES + "lim-team/plans/?copy=" + folder + "plans/&space=lim").map(url -> limited.status("POST", url)))
                .isSubsetOf(403, 404);
        assertThat(limited.read(HOME + top)).contains("this credential is limited to files in 'lim/" + folder);
        assertThat(limited.read("/api/drive/search?q=.txt")).contains("inside.txt").doesNotContain("secret");
    }

    @Test
    void a_limited_credential_cannot_use_the_trash_or_remove_its_folder() {
        TestClient limited = limited("Path", folder);

        assertThat(limited.status("POST", HOME + folder + "inside.txt?trash")).isEqualTo(204);

        assertThat(List.of(limited.status("GET", HOME + "?trash"), limited.status("POST", HOME + "?restore=1"),
                limited.status("DELETE", HOME + "?trash=1"), limited.status("DELETE", HOME + folder),
                limited.status("POST", HOME + folder + "?trash"))).containsOnly(403);
    }

    @Test
    void works_only_while_the_same_folder_has_the_same_path() {
        TestClient limited = limited("Path", folder, "Name", top);

        owner.ok("POST", HOME + folder + "?move=" + top + "moved/");
        assertThat(limited.status("GET", HOME + top + "moved/inside.txt")).isEqualTo(404);
        assertThat(limited.write(HOME + folder + "new", "new")).isEqualTo(403);
        owner.write(HOME + folder + "inside.txt", "a namesake");
        assertThat(limited.status("GET", HOME + folder + "inside.txt")).isEqualTo(404);
        assertThat(listed(top).get("IsFolderMissing")).contains(true);

        owner.ok("DELETE", HOME + folder + "?recursive");
        owner.ok("POST", HOME + top + "moved/?move=" + folder);
        assertThat(limited.read(HOME + folder + "inside.txt")).isEqualTo("inside");
        assertThat(listed(top).members()).containsEntry("IsFolderMissing", false).containsEntry("Space", "lim")
                .containsEntry("Path", folder).containsEntry("Access", "all");
    }

    @Test
    void a_limit_gives_no_right_that_the_account_lacks() {
        TestClient inShare = limited("Space", "lim-friend", "Path", "given");
        TestClient inGroup = limited("Space", "lim-team", "Access", "add");

        assertThat(inShare.read(FILES + "lim-friend/given/secret.txt")).isEqualTo("secret");
        assertThat(inShare.write(FILES + "lim-friend/given/new", "new")).isEqualTo(403);
        assertThat(inGroup.write(FILES + "lim-team/" + top + "new", "new")).isEqualTo(201);
        assertThat(inGroup.status("GET", HOME)).isEqualTo(404);
        assertThat(create("token", "Space", "lim-friend").status()).isEqualTo(404);
    }

    @Test
    void a_limit_to_reading_covers_all_that_the_account_may_read() {
        TestClient reader = limited("Access", "read");

        assertThat(children(reader, "")).contains("lim/", "lim-team/", "lim-friend/", "public/");
        assertThat(reader.read("/api/drive/search?q=secret.txt")).contains("\"lim\"", "lim-team", "lim-friend");
        assertThat(Stream.of("lim/", "lim-team/", "public/").map(space -> reader.write(FILES + space + top + "a", "")))
                .containsOnly(403);
    }

    @Test
    void webdav_leads_from_the_root_to_the_folder_only() {
        TestClient limited = limited("Path", folder);

        assertThat(children(limited, "")).containsExactly("lim/");
        assertThat(children(limited, "lim/")).containsExactly("lim/" + top);
        assertThat(children(limited, "lim/" + top)).containsExactly("lim/" + folder);
        assertThat(children(limited, "lim/" + folder)).containsExactly("lim/" + folder + "inside.txt");
        assertThat(Stream.of("public/", "lim-friend/", "lim/" + top + "in2/")
                .map(path -> limited.with("Depth", "0").status("PROPFIND", "/dav/" + path))).containsOnly(404);
        assertThat(limited.with("Destination", "/dav/lim/" + top + "out")
                .status("MOVE", "/dav/lim/" + folder + "inside.txt")).isEqualTo(403);
    }

    @Test
    void a_reader_cannot_release_a_lock_of_its_account() {
        String file = "/dav/lim/" + folder + "inside.txt";
        TestClient writer = limited("Path", folder);
        String lock = writer.call("LOCK", file, ("<lockinfo xmlns='DAV:'><lockscope><exclusive/></lockscope>"
                + "<locktype><write/></locktype></lockinfo>").getBytes(UTF_8)).header("Lock-Token");

        assertThat(limited("Access", "read").with("Lock-Token", lock).status("UNLOCK", file)).isEqualTo(403);
        assertThat(writer.with("Lock-Token", lock).status("UNLOCK", file)).isEqualTo(204);
    }

    @Test
    void cloudstrype_finds_by_id_only_what_is_in_the_folder() {
        TestClient limited = limited("Path", folder);
        share(owner, "lim/" + folder + "inside.txt", "With", "lim-friend");

        assertThat(limited.read("/api/filesystem/data/" + uid(folder + "inside.txt"))).isEqualTo("inside");
        assertThat(limited.read("/api/filesystem/info/" + uid(folder + "inside.txt"))).doesNotContain("lim-friend");
        assertThat(limited.status("GET", "/api/filesystem/data/" + uid(top + "secret.txt"))).isEqualTo(404);
    }

    @Test
    void a_resumable_upload_must_be_fit_to_become_a_file() {
        TestClient adder = limited("Path", folder, "Access", "add");

        assertThat(beginUpload(adder, "private")).isEqualTo(201);
        assertThat(List.of(beginUpload(adder, "lifetime UDFE"), beginUpload(adder, "private,lifetime UDlE"),
                beginUpload(limited("Access", "read"), "private"))).containsOnly(403);  // P1D and P9D in base64
        assertThat(List.of(adder.write("/api/drive/object", "a"), adder.status("DELETE", "/api/drive/object/a")))
                .containsOnly(403);
    }

    @Test
    void an_object_cannot_be_read_by_saving_it_in_the_folder() {
        String url = HOME + folder + "object?root=" + storeObject(owner, random(100));

        assertThat(limited("Path", folder).status("PUT", url)).isEqualTo(403);
        assertThat(owner.status("PUT", url)).isEqualTo(201);
    }

    @Test
    void the_limited_token_of_an_administrator_does_not_administer() {
        TestClient chief = invite(admin, "lim-chief");
        admin.ok("PUT", "/api/admin/accounts/lim-chief", "IsAdministrator", true);
        TestClient reader = chief.signedOut().bearer(credential(chief, "token", "Access", "read"));

        assertThat(reader.status("GET", "/api/admin/accounts")).isEqualTo(403);
        assertThat(reader.status("GET", HOME + top + "secret.txt")).isEqualTo(404);
        assertThat(chief.json("POST", CREDENTIALS, "Kind", "token", "Name", "a", "Space", "lim").status())
                .isEqualTo(404);
    }

    @Test
    void a_mistake_in_the_limit_creates_no_credential() {
        assertThat(List.of(create("token", "Folder", folder), create("token", "Access", "readonly"),
                create("access-key", "Space", "public"))).allMatch(reply -> reply.status() == 400);
        assertThat(create("token", "Path", top + "missing/").status()).isEqualTo(404);
    }

    @Test
    void the_command_line_adds_a_backup_but_cannot_delete_it(@TempDir Path home) throws IOException {
        Computer computer = new Computer(home);
        Path local = Files.createDirectory(home.resolve("photos"));
        Files.write(local.resolve("large"), random(17 << 20));  // needs a resumable upload
        computer.ok("login", node.uri(""), "--user", "lim", "--password-file", computer.file(PASSWORD),
                "--folder", "drive:/" + folder, "--access", "add");

        computer.ok("sync", local, "drive:/" + folder);
        computer.ok("cp", computer.file("small"), "drive:/" + folder + "small");

        assertThat(computer.ok("ls", "drive:/" + folder)).contains("large", "small");
        assertThat(computer.fails("rm", "drive:/" + folder + "small")).contains("limited to reading and adding");
        computer.ok("logout");
    }

    private static TestClient limited(Object... limit) {
        return owner.signedOut().basic(credential(owner, "app-password", limit));
    }

    private static Reply create(String kind, String member, String value) {
        return owner.json("POST", CREDENTIALS, "Kind", kind, "Name", "a", member, value);
    }

    private static Document listed(String name) {
        return owner.json("GET", CREDENTIALS).documents().stream()
                .filter(one -> one.text("Name").orElseThrow().equals(name)).findFirst().orElseThrow();
    }

    private static List<String> children(TestClient client, String path) {
        return Pattern.compile("href>/dav/([^<]*)<")
                .matcher(client.call("PROPFIND", "/dav/" + path, null, "Depth", "1").text()).results().skip(1)
                .map(match -> match.group(1)).toList();
    }

    private static String uid(String path) {
        return owner.get("/api/filesystem/info?path=" + path).document().text("id").orElseThrow();
    }

    private static int beginUpload(TestClient client, String metadata) {
        return client.with("Tus-Resumable", "1.0.0", "Upload-Length", "1", "Upload-Metadata", metadata)
                .status("POST", "/api/drive/upload");
    }
}

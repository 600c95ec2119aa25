package apidrive.http.auth;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A restricted folder in every protocol. Its members have the rights of a group, which {@link RightsTableTest} covers.
 * Each test has a group, whose folder {@code docs/hr/} has the word "secret" in all names and files.
 */
class RestrictedRightsTest {
    private static TestNode node;
    private static TestClient manager;
    private static TestClient keeper;
    private static TestS3 s3;
    private static TestClient other;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        manager = invite(administrator(node), "manager");
        keeper = invite(administrator(node), "keeper");
        s3 = TestS3.on(node, "other");
        other = s3.person();
    }

    @AfterAll
    static void stop() {
        s3.close();
        node.close();
    }

    @Test
    void no_view_of_the_outer_group_shows_a_name_until_it_is_opened_again() {
        Instant moment = fill("views");
        String link = createLink(manager, "views/docs/") + "/";
        String files = FILES + "views/";
        String cursor = other.ok("GET", "/api/drive/changes/views").text("Cursor").orElseThrow();
        manager.write(files + "docs/hr/secret-late", "secret");
        TestClient program = other.signedOut().basic(appPassword(other)).with("Depth", "1");
        List<String> ofMember = List.of(files + "?recursive", files + "docs/?zip", files + "?trash",
                files + "?activity", "/api/drive/search?q=secret&folder=views/", link + "?recursive", link + "?zip",
                "/api/drive/changes/views?cursor=" + cursor, "/api/v1/me/trash/?space=views");
        List<String> ofManager = List.of(files + "?recursive&at=" + moment, files + "?rewind=" + moment,
                files + "?rewind=" + moment + "&by=keeper");
        assertThat(ofMember).allMatch(url -> tells(other.get(url)));
        assertThat(ofManager).allMatch(url -> tells(manager.get(url)));
        assertThat(program.call("PROPFIND", "/dav/views/docs/hr/", null)).matches(RestrictedRightsTest::tells);

        String group = restrict("views");

        assertThat(ofMember).noneMatch(url -> tells(other.get(url)));
        assertThat(ofManager).noneMatch(url -> tells(manager.get(url).is(200)));
        assertThat(program.call("PROPFIND", "/dav/views/docs/", null).is(207).text()).doesNotContain("hr/");
        assertThat(List.of("?recursive", "?zip", "?trash", "?activity"))
                .allMatch(query -> tells(keeper.get(FILES + group + "/" + query)));
        assertThat(keeper.get("/api/drive/search?q=secret&folder=" + group + "/"))
                .matches(RestrictedRightsTest::tells);

        assertThat(manager.documented().ok("POST", FILES + group + "/?unrestrict").text("Path")).hasValue("docs/hr/");

        assertThat(ofMember.subList(0, 7)).allMatch(url -> tells(other.get(url)));
        assertThat(ofManager).allMatch(url -> tells(manager.get(url)));
    }

    @Test
    void the_other_members_neither_read_nor_write_it_in_any_protocol() {
        fill("paths");
        String link = createLink(manager, "paths/docs/", "Rights", List.of("see", "read", "add", "delete")) + "/";
        String id = manager.ok("GET", FILES + "paths/docs/hr/secret?info").text("Id").orElseThrow();
        TestClient program = other.signedOut().basic(appPassword(other));
        String group = restrict("paths");

        for (FileClient client : List.of(new FileClients.Native(other, path -> FILES + path),
                new FileClients.Dav(program, "other", null),
                new FileClients.Cloudstrype(other, "other", null, path -> uid(path.split("/")[0], id)))) {
            assertThat(Stream.of("paths/docs/hr/secret", group + "/secret")
                    .flatMap(file -> Stream.of(client.read(file), client.change(file, "a"), client.delete(file))))
                    .allSatisfy(reply -> assertThat(reply.status()).as("%s", reply).isBetween(403, 412));
        }
        Map.of(link, other.signedOut(), "/remote.php/dav/files/other/paths/docs/", program).forEach((url, client) -> {
            assertThat(client.read(url + "open")).isEqualTo("open");
            assertThat(List.of(client.get(url + "hr/secret"), client.put(url + "hr/secret", "a"),
                    client.delete(url + "hr/secret"))).extracting(Reply::status).isSubsetOf(403, 404, 409);
        });
        assertThat(program.with("Depth", "1").call("PROPFIND", "/remote.php/dav/files/other/paths/docs/", null).is(207)
                .text()).doesNotContain("hr/");
        assertThat(List.of(other.put(FILES + "paths/docs/hr/new", "a"),
                program.call("MKCOL", "/dav/paths/docs/hr/", null))).extracting(Reply::status).isSubsetOf(405, 409);
        assertThat(other.status("GET", FILES + "paths/?id=" + id)).isEqualTo(404);
        try (S3Client key = s3.limitedClient("Space", "paths")) {
            assertThat(key.listObjectsV2(list -> list.bucket("docs")).contents()).hasSize(1);
            assertThatThrownBy(() -> key.getObjectAsBytes(get -> get.bucket("docs").key("hr/secret")))
                    .hasMessageContaining("Status Code: 404");
            assertThatThrownBy(() -> key.putObject(put -> put.bucket("docs").key("hr/new"), RequestBody.empty()))
                    .hasMessageContaining("Status Code: 4");
        }
        assertThat(keeper.read(FILES + group + "/secret")).isEqualTo("secret 2");
    }

    @Test
    void the_app_of_a_member_finds_the_same_file_at_the_same_path() {
        fill("apps");
        TestClient app = keeper.signedOut().basic(appPassword(keeper));
        Supplier<List<String>> identity = () -> Stream.of("ETag", "OC-FileId")
                .map(app.get("/remote.php/dav/files/keeper/apps/docs/hr/secret").is(200)::header).toList();
        List<String> before = identity.get();

        String group = restrict("apps");

        assertThat(identity.get()).doesNotContainNull().isEqualTo(before);
        manager.ok("POST", FILES + group + "/?unrestrict");
        assertThat(identity.get()).isEqualTo(before);
    }

    @Test
    void a_link_goes_on_if_its_owner_keeps_the_folder() {
        fill("links");
        Map<String, Integer> links = Map.of(createLink(keeper, "links/docs/hr/") + "/secret", 200,
                createLink(keeper, "links/docs/hr/secret"), 200, createLink(other, "links/docs/hr/secret"), 404);

        String group = restrict("links");

        links.forEach((url, status) -> other.signedOut().get(url).is(status));
        manager.ok("POST", FILES + group + "/?unrestrict");
        links.forEach((url, status) -> other.signedOut().get(url).is(status));
    }

    @Test
    void only_a_manager_with_a_session_restricts_and_opens() {
        fill("roles");
        List<TestClient> refused = List.of(keeper, manager.signedOut().basic(appPassword(manager)),
                manager.signedOut().basic(credential(manager, "token")));

        refused.forEach(client ->
                client.json("POST", FILES + "roles/docs/hr/?restrict", "Members", List.of()).is(403));
        String group = restrict("roles");

        refused.forEach(client -> client.post(FILES + group + "/?unrestrict").is(403));
        other.post(FILES + group + "/?unrestrict").is(404);
    }

    @Test
    void s3_reaches_it_as_a_group_and_its_hidden_files_come_back_with_it() {
        fill("buckets");
        String group = restrict("buckets");
        manager.ok("PUT", "/api/drive/groups/" + group + "/members/other", "Role", "manager");
        try (S3Client key = s3.limitedClient("Space", group)) {
            key.createBucket(create -> create.bucket("kept"));
            key.putBucketVersioning(put -> put.bucket("kept").versioningConfiguration(set -> set.status("Enabled")));
            key.putObject(put -> put.bucket("kept").key("a/hidden"), RequestBody.fromString("text"));
            key.deleteObject(delete -> delete.bucket("kept").key("a/hidden"));
        }
        manager.json("POST", FILES + group + "/kept/?restrict", "Members", List.of()).is(403);

        manager.ok("POST", FILES + group + "/?unrestrict");

        assertThat(manager.read(FILES + "buckets/?trash")).contains("docs/hr/kept/a/hidden");
        node.database().assertExactLedger();
    }

    /** Returns a moment at which the folder had other files. */
    private static Instant fill(String group) {
        createGroup(administrator(node), group, "manager:manager", "keeper:editor", "other:editor");
        manager.write(FILES + group + "/docs/open", "open");
        Stream.of("secret", "secret-deleted").forEach(name -> keeper.write(FILES + group + "/docs/hr/" + name, name));
        Instant moment = node.now();
        keeper.write(FILES + group + "/docs/hr/secret", "secret 2");
        keeper.post(FILES + group + "/docs/hr/secret-deleted?trash").is(204);
        return moment;
    }

    private static String restrict(String group) {
        return manager.documented().ok("POST", FILES + group + "/docs/hr/?restrict", "Members", List.of("keeper"))
                .text("Group").orElseThrow();
    }

    private static String uid(String space, String id) {
        return "%08x%016x".formatted(node.database().number("SELECT space FROM directory.space WHERE name = ?", space),
                Long.parseLong(id));
    }

    private static boolean tells(Reply reply) {
        return new String(reply.bytes(), ISO_8859_1).contains("secret");
    }
}

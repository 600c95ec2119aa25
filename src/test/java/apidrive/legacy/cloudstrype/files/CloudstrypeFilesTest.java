package apidrive.legacy.cloudstrype.files;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.inviteWithJwt;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.post;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.postParts;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.sendJson;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.upload;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.chunked;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Cloudstrype's chunks and files on one node. */
class CloudstrypeFilesTest {
    private static final String CHUNK = "/api/chunk/";
    private static final String INFO = "/api/filesystem/info";
    private static final String DATA = "/api/filesystem/data";
    private static final byte[] HELLO = "hello".getBytes(UTF_8);
    private static final byte[] LARGE = random(1 << 20);

    private static TestNode node;
    private static TestClient ada;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("slots", "1000"));
        ada = inviteWithJwt(node, "ada");
        bob = inviteWithJwt(node, "bob");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void stores_reads_and_deletes_a_chunk_in_every_spelling() {
        for (String service : List.of("/api/chunk", "/api/chunk/chunk", "/cloudstrype/api/chunk")) {
            Map.of("PUT", "/", "POST", "").forEach((method, slash) -> {
                Reply stored = ada.call(method, service + slash, HELLO).is(201);
                String chunk = service + "/" + stored.one("chunk_id") + slash;

                assertThat(UUID.fromString(stored.one("chunk_id")).version()).isEqualTo(4);
                assertThat(stored.all("replicas")).containsExactly(stored.one("chunk_id"));
                bob.get(chunk).is(404);
                bob.delete(chunk).is(404);
                assertThat(ada.get(chunk).text()).isEqualTo("hello");
                ada.delete(chunk).is(204);
                ada.get(chunk).is(404);
            });
        }
        assertThat(ada.get("dirs/by-path:/:").all("dirs.name")).doesNotContain(".cloudstrype");
    }

    @Test
    void accepts_the_malformed_example_of_the_introduction() {
        for (String newline : List.of("\n", "\r\n")) {
            String body = String.join(newline, "--foo", "Content-Disposition: name=encryption", "", "aes256-md5", "",
                    "--foo", "Content-Disposition: name=durability", "", "raid1(3)", "", "--foo", "<chunk_data>");

            Reply stored = ada.with("Content-Type", "multipart/form-data; boundary=\"--foo\"")
                    .post(CHUNK, body).is(201);

            assertThat(stored.all("replicas")).hasSize(3);
            assertThat(ada.get(CHUNK + stored.one("chunk_id")).text()).isEqualTo("<chunk_data>");
        }
    }

    @Test
    void names_the_replicas_and_refuses_other_durabilities() {
        for (String query : List.of("durability=raid1(2)", "durability=raid1-2", "replicas=2")) {
            Reply stored = ada.put(CHUNK + "?" + query, HELLO);
            String id = stored.one("chunk_id");
            assertThat(stored.all("replicas")).containsExactly(id + "-raid1-0", id + "-raid1-1");
            assertThat(ada.get(CHUNK + id + "-raid1-1").text()).isEqualTo("hello");
        }
        Stream.of("raid1(0)", "raid1(9)", "raid1-99999999999", "raid5(3)", "")
                .forEach(wrong -> postParts(ada, CHUNK, "durability=" + wrong, HELLO).is(400));
        assertThat(postParts(ada, CHUNK, HELLO, "durability=raid1(4)").all("replicas")).hasSize(4);
        assertThat(postParts(ada, CHUNK, LARGE, "durability=raid1(4)").is(400).text()).contains("before the data");
    }

    @Test
    void keeps_chunks_encrypted_in_postgresql() {
        String count = "SELECT count(*) FROM apidrive.chunk_data WHERE position('my treasure'::bytea IN data) > 0";
        String id = postParts(ada, CHUNK, "encryption=aes256-md5", "my treasure".getBytes(UTF_8)).one("chunk_id");

        assertThat(ada.get(CHUNK + id).text()).isEqualTo("my treasure");
        assertThat(ada.get(FILES + "ada/.cloudstrype/chunks/" + id).text()).isEqualTo("my treasure");
        assertThat(node.database().number(count)).isZero();
        ada.write(FILES + "public/plain", "my treasure");
        assertThat(node.database().number(count)).as("the query finds plain bytes").isOne();
        postParts(ada, CHUNK, "encryption=rot13", HELLO).is(400);
    }

    @Test
    void lists_the_hierarchy_to_the_given_depth() {
        Stream.of("/tree/1", "/tree/a/2", "/tree/a/b/3").forEach(path -> upload(ada, path, "x").is(200));

        assertThat(ada.get(INFO + "?path=/tree&depth=0").all("files")).isEmpty();
        assertThat(ada.get(INFO + "?path=/tree/").all("files.path")).containsExactly("/tree/1");
        assertThat(ada.get(INFO + "?path=/tree").all("dirs.files")).isEmpty();
        assertThat(ada.get(INFO + "?path=/tree&depth=2").text()).contains("/tree/a/2").doesNotContain("/b/3");
        assertThat(ada.get(INFO + "?path=/&depth=99").text()).contains("/tree/a/b/3");
        ada.get(INFO + "?depth=-1").is(400);
        ada.get(INFO + "?path=/../bob").is(400);
        bob.get(INFO + "?path=/tree").is(404);
        bob.get(INFO + "?path=/tree&space=ada").is(404);
    }

    @Test
    void saves_metadata_that_outlasts_new_versions() {
        String info = INFO + "/" + upload(ada, "/meta/a.txt", "one").one("uid");

        post(ada, info, "{'name': 'b.txt', 'tags': ['m'], 'attrs': {'n': {'x': [1, '\\u0000']}}, 'size': 9}").is(200);
        post(ada, info, "{'colour': 'red'}").is(200);
        upload(ada, "/meta/b.txt", "other");

        Reply saved = ada.get(info);
        assertThat(saved.text()).contains("\"attrs\":{\"n\":{\"x\":[1,\"\\u0000\"]},\"colour\":\"red\"}");
        assertThat(Stream.of("path", "tags", "size").map(saved::one)).containsExactly("/meta/b.txt", "m", "5");
        Stream.of("{'attrs': 1}", "{'tags': [1]}", "{'name': '../x'}", "{'a': '" + "x".repeat(3_000) + "'}")
                .forEach(wrong -> post(ada, info, wrong).is(400));
        assertThat(post(ada, info, saved.text()).text()).isEqualTo(saved.text());
        assertThat(bob.get(info).is(404).text()).isEqualTo(bob.get(INFO + "/" + "f".repeat(24)).text());
    }

    @Test
    void uploads_with_the_fields_before_or_after_the_file() {
        Reply first = postParts(ada, DATA, "path=/up", "name=é; 1%.bin", HELLO).is(201);
        Reply second = postParts(ada, DATA, LARGE, "directory=up/", "filename=late").is(201);

        assertThat(first.one("path")).isEqualTo("/up/é; 1%.bin");
        assertThat(ada.get("files/by-path:/up/%C3%A9;%201%25.bin:/data/").text()).isEqualTo("hello");
        assertThat(ada.get(DATA + "/" + second.one("id")).bytes()).isEqualTo(LARGE);
        assertThat(ada.get(FILES + "ada/up/late").bytes()).isEqualTo(LARGE);
        assertThat(ada.with("Range", "bytes=1-2").get(DATA + "/" + first.one("id")).is(206).text()).isEqualTo("el");
        postParts(ada, DATA, "name=a", HELLO).is(400);
        postParts(ada, DATA, "path=/up", HELLO).is(400);
        postParts(ada, DATA, "path=/up", "name=a").is(400);
        assertThat(ada.get("dirs/by-path:/up:").all("files")).hasSize(2);
    }

    @Test
    void leads_from_its_pages_to_those_of_the_drive() {
        for (String page : List.of("/app/", "/new/", "/how/2/")) {
            assertThat(ada.get(page).is(302).header("Location")).isEqualTo("/drive/");
        }
        assertThat(ada.get("/how/1/").is(302).header("Location")).isEqualTo("/account/#storage");
    }

    @Test
    void each_upload_makes_a_version_that_can_be_downloaded() {
        Reply first = upload(ada, "/v.txt", "one");
        String data = "files/by-uid:" + first.one("uid") + ":/data/";
        Reply second = postParts(ada, data, HELLO);

        assertThat(second.all("versions.uid")).containsExactly(first.one("version.uid"), second.one("version.uid"));
        assertThat(second.one("created")).isEqualTo(first.one("version.created"));
        assertThat(ada.get(data).text()).isEqualTo("hello");
        assertThat(ada.get(data + first.one("version.uid") + "/").text()).isEqualTo("one");
        assertThat(ada.get(data).header("Content-Disposition")).isEqualTo("filename=\"v.txt\"");
        assertThat(ada.get(data + "?download").header("Content-Disposition"))
                .isEqualTo("attachment; filename=\"v.txt\"");
        ada.get(data + upload(ada, "/w.txt", "x").one("version.uid") + "/").is(404);
    }

    @Test
    void tags_belong_to_one_user_and_follow_renames() {
        upload(ada, "/tagged/a", "x");
        post(ada, "tags/", "{'name': 'work'}").is(201);
        post(ada, "tags/", "{'name': 'taken'}").is(201);
        post(ada, "tags/", "{'name': '" + "x".repeat(33) + "'}").is(400);
        post(ada, "files/by-path:/tagged/a:/tags/", "{'name': 'work'}").is(200);
        post(ada, "dirs/by-path:/tagged:/tags/", "{'name': 'work'}").is(200);
        bob.delete("tags/work/").is(404);
        assertThat(bob.get("files/by-tag:work:").text()).isEqualTo("[]");

        sendJson(ada, "PUT", "tags/work/", "{'name': 'taken'}").is(400);
        sendJson(ada, "PATCH", "tags/work/", "{'name': 'job'}").is(200);

        assertThat(ada.get("tags/").all("name")).contains("job").doesNotContain("work");
        assertThat(ada.get("files/by-tag:job:").all("path")).containsExactly("/tagged/a");
        assertThat(ada.get("dirs/by-tag:job:").all("path")).containsExactly("/tagged");
        assertThat(ada.delete("dirs/by-path:/tagged:/tags/job/").all("tags")).isEmpty();
        ada.delete("tags/job/").is(204);
        ada.get("tags/job/").is(404);
        assertThat(ada.get("files/by-path:/tagged/a:").all("tags")).isEmpty();
    }

    @Test
    void refuses_a_list_with_thousands_of_items() {
        String info = "/api/filesystem/info/" + upload(ada, "/listed", "x").one("uid");

        post(ada, info, "{'tags': '" + "a,".repeat(30_000) + "'}").is(400);

        assertThat(post(ada, info, "{'tags': 'a,b,'}").is(200).all("tags")).containsExactly("a", "b");
    }

    @Test
    void keeps_all_tags_that_are_attached_at_the_same_time() {
        upload(ada, "/busy", "x");

        concurrently(8, n -> post(ada, "files/by-path:/busy:/tags/", "{'name': " + n + "}").status());

        assertThat(ada.get("files/by-path:/busy:").all("tags")).hasSize(8);
    }

    @Test
    void shares_a_file_or_a_folder_with_everything_in_it() {
        String file = "files/by-uid:" + upload(ada, "/shared/deep/a", "ours").one("uid") + ":";
        String share = "shares/" + post(ada, "dirs/by-path:/shared:/share/", "{'username': 'bob'}").one("id") + "/";

        assertThat(bob.get("dirs/by-uid:" + bob.get("shares/received/").one("uid") + ":").all("dirs.name"))
                .containsExactly("deep");
        assertThat(bob.get(file + "/data/").text()).isEqualTo("ours");
        postParts(bob, file + "/data/", HELLO).is(403);
        post(bob, file + "/share/", "{'username': 'bob', 'rights': ['change']}").is(403);
        bob.delete(share).is(404);
        ada.delete(share).is(204);
        bob.get(file).is(404);

        post(ada, file + "/share/", "{'username': 'bob', 'rights': ['change']}").is(201);
        assertThat(postParts(bob, file + "/data/", HELLO).all("shared_with")).isEmpty();
        assertThat(ada.get(file).all("shared_with.username")).containsExactly("bob");
        assertThat(ada.get("shares/").all("path")).containsExactly("/shared/deep/a");
    }

    @Test
    void creates_moves_and_copies_without_storing_bytes_again() {
        assertThat(post(ada, "dirs/by-path:/fs/a:", "").one("mime")).isEqualTo("application/x-directory");
        String file = "files/by-uid:" + upload(ada, "/fs/a/f", "text").one("uid") + ":";
        String used = ada.get("clouds/").one("used");

        post(ada, "dirs/by-path:/fs/a:/move/", "{'path': '/fs/b'}").is(200);
        post(ada, "dirs/by-path:/fs/b:/copy/", "{'path': '/fs/c'}").is(200);
        post(ada, file + "/copy/", "{'path': '/fs/c/'}").is(409);
        post(ada, file + "/copy/", "{'path': '/fs/c/', 'overwrite': true}").is(200);

        assertThat(ada.get(file).one("path")).isEqualTo("/fs/b/f");
        assertThat(ada.get("files/by-path:/fs/c/f:/data/").text()).isEqualTo("text");
        assertThat(ada.get("clouds/").one("used")).isEqualTo(used);
        ada.head("dirs/by-path:/fs/a:").is(404);
        post(ada, "dirs/by-path:/fs/b/f:", "").is(409);
        upload(ada, "/fs/b", "x").is(409);
        ada.delete("files/by-path:/fs/b/:").is(404);
        ada.delete(file.replace("files", "dirs")).is(404);
        ada.delete("dirs/by-path:/:").is(400);
    }

    @Test
    void restores_soft_deleted_entries() {
        String file = "files/by-uid:" + upload(bob, "/old/a", "kept").one("uid") + ":";
        post(bob, file + "/tags/", "{'name': 'old'}").is(200);

        assertThat(bob.delete("dirs/by-path:/old:").is(200).text()).isEmpty();
        bob.get(file).is(404);
        assertThat(bob.get("files/by-tag:old:").text()).isEqualTo("[]");
        String restore = "trash/" + bob.get("trash/").one("id") + "/restore/";
        post(ada, restore, "").is(404);
        post(bob, restore, "").is(200);
        assertThat(bob.get(file + "/data/").text()).isEqualTo("kept");

        upload(bob, "/old/b", "x");
        post(bob, "files/by-path:/old/b:/trash/", "").is(200);
        bob.delete("trash/" + bob.get("trash/").one("id") + "/").is(204);
        bob.delete(file).is(200);
        assertThat(bob.get("trash/").text()).isEqualTo("[]");
    }

    @Test
    void saves_the_options_of_one_user() {
        postParts(bob, "options/", "raid_level=0", "raid_replicas=4").is(200);
        post(bob, "options/", "{'raid_level': 3}").is(409);  // one server is too few
        post(bob, "options/", "{'raid_level': 2}").is(400);
        post(bob, "options/", "{'raid_level': 0, 'raid_replicas': 8}").is(400);

        assertThat(bob.get("options/").text()).isEqualTo("{\"raid_level\":0,\"raid_replicas\":4}");
        assertThat(ada.get("options/").text()).isEqualTo("{\"raid_level\":1,\"raid_replicas\":1}");
    }

    @Test
    void shows_own_statistics_and_only_totals_to_the_public() {
        TestClient cleo = inviteWithJwt(node, "cleo");
        upload(cleo, "/a", "x".repeat(70_000));
        upload(cleo, "/b", "x");

        assertThat(cleo.get("clouds/").text())
                .isEqualTo("[{\"name\":\"API Drive\",\"size\":65536000,\"used\":70001,\"chunks\":2}]");
        assertThat(TestClient.of(node).read("/api/v1/clouds/any/path?format=json"))
                .matches("\\[\\{\"name\":\"API Drive\",\"size\":65536000,\"used\":\\d+,\"chunks\":\\d+}]");
    }

    @Test
    void serves_repeated_reads_from_the_cache() {
        String chunk = CHUNK + ada.put(CHUNK, chunked("cached")).one("chunk_id");
        String before = cacheHits();

        IntStream.range(0, 4).forEach(_ -> ada.get(chunk).is(200));

        assertThat(cacheHits()).isNotEqualTo(before);
    }

    @Test
    void fsck_finds_an_older_version_whose_bytes_are_missing() {
        String md5 = upload(ada, "/checked", chunked("soon lost")).one("md5");
        upload(ada, "/checked", "current");
        TestClient admin = administrator(node).under("/api/v1/me/");
        assertThat(post(admin, "/api/admin/fsck", "{'Part': 'files'}").all("Findings")).isEmpty();

        node.database().number("UPDATE directory.content SET root = sha256(root) WHERE md5 = '\\x" + md5
                + "' RETURNING 1");

        assertThat(post(admin, "/api/admin/fsck", "{'Part': 'files'}").one("Findings.Detail")).contains("checked");
    }

    @Test
    void reads_and_replaces_a_file_by_its_id() {
        String file = "/api/filesystem/file/" + upload(ada, "/raw", "old").one("uid") + "/";

        ada.put(file, HELLO).is(200);

        assertThat(ada.get(file).text()).isEqualTo("hello");
    }

    @Test
    void saves_hashes_and_detects_the_type_by_name_or_content() {
        assertThat(Stream.of("md5", "version.sha1", "mime", "extension").map(upload(ada, "/t.csv", "hello")::one))
                .containsExactly("5d41402abc4b2a76b9719d911017c592", "aaf4c61ddcc5e8a2dabede0f3b482cd9aea9434d",
                        "text/csv", ".csv");
        upload(ada, "/paper", "%PDF-1.4\n");
        upload(ada, "/page.html", "<script>");

        assertThat(ada.get("files/by-path:/paper:/data/").header("Content-Type")).isEqualTo("application/pdf");
        assertThat(ada.get("files/by-path:/page.html:/data/").header("Content-Disposition")).startsWith("attachment");
        assertThat(upload(ada, "/page", "<html><script>").one("mime")).isEqualTo("text/plain");
        assertThat(upload(ada, "/empty", "").one("size")).isEqualTo("0");
    }

    @Test
    void a_list_of_many_pages_is_complete() {
        post(bob, "dirs/by-path:/many:", "").is(200);
        node.database().texts("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, n || '/', now() FROM directory.entry, generate_series(1, 1200) AS n
                 WHERE key = 'many/' RETURNING key""");
        upload(bob, "/many/one-more", "x");

        Reply listed = bob.get("dirs/by-path:/many:");

        assertThat(listed.all("dirs.name")).hasSize(1_200).doesNotHaveDuplicates();
        assertThat(listed.all("files.name")).containsExactly("one-more");
    }

    private static String cacheHits() {
        return TestClient.of(node).read("/metrics").lines().filter(line -> line.startsWith("apidrive_cache_hits"))
                .findFirst().orElseThrow();
    }
}

package apidrive.legacy.cloudstrype.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.legacy.cloudstrype.files.Client.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Cloudstrype's chunks and files on one node. The numbers are those of the table in cloudstrype.md. */
@Timeout(120)
class CloudstrypeFilesTest {
    private static final String CHUNK = "/api/chunk/";
    private static final String INFO = "/api/filesystem/info";
    private static final String DATA = "/api/filesystem/data";
    private static final byte[] HELLO = "hello".getBytes(UTF_8);
    private static final byte[] LARGE = Web.random(1 << 20);

    private static TestNode node;
    private static Client ada;
    private static Client bob;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("slots", "1000"));
        ada = Client.create(node, "ada");
        bob = Client.create(node, "bob");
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
                assertThat(ada.get(chunk).body()).isEqualTo("hello");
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
                    .call("POST", CHUNK, body.getBytes(UTF_8)).is(201);

            assertThat(stored.all("replicas")).hasSize(3);
            assertThat(ada.get(CHUNK + stored.one("chunk_id")).body()).isEqualTo("<chunk_data>");
        }
    }

    @Test
    void names_the_replicas_and_refuses_other_durabilities() {
        for (String query : List.of("durability=raid1(2)", "durability=raid1-2", "replicas=2")) {
            Reply stored = ada.call("PUT", CHUNK + "?" + query, HELLO);
            String id = stored.one("chunk_id");
            assertThat(stored.all("replicas")).containsExactly(id + "-raid1-0", id + "-raid1-1");
            assertThat(ada.get(CHUNK + id + "-raid1-1").body()).isEqualTo("hello");
        }
        Stream.of("raid1(0)", "raid1(9)", "raid1-99999999999", "raid5(3)", "")
                .forEach(wrong -> ada.form(CHUNK, "durability=" + wrong, HELLO).is(400));
        assertThat(ada.form(CHUNK, HELLO, "durability=raid1(4)").all("replicas")).hasSize(4);
        assertThat(ada.form(CHUNK, LARGE, "durability=raid1(4)").is(400).body()).contains("before the data");
    }

    @Test
    void keeps_chunks_encrypted_in_postgresql() {
        String count = "SELECT count(*) FROM apidrive.chunk_data WHERE position('my treasure'::bytea IN data) > 0";
        String id = ada.form(CHUNK, "encryption=aes256-md5", "my treasure".getBytes(UTF_8)).one("chunk_id");

        assertThat(ada.get(CHUNK + id).body()).isEqualTo("my treasure");
        assertThat(ada.get(Person.FILES + "ada/.cloudstrype/chunks/" + id).body()).isEqualTo("my treasure");
        assertThat(node.database().number(count)).isZero();
        ada.person().write(Person.FILES + "public/plain", "my treasure");
        assertThat(node.database().number(count)).as("the query finds plain bytes").isOne();
        ada.form(CHUNK, "encryption=rot13", HELLO).is(400);
    }

    @Test
    void lists_the_hierarchy_to_the_given_depth() {
        Stream.of("/tree/1", "/tree/a/2", "/tree/a/b/3").forEach(path -> ada.upload(path, "x").is(200));

        assertThat(ada.get(INFO + "?path=/tree&depth=0").all("files")).isEmpty();
        assertThat(ada.get(INFO + "?path=/tree/").all("files.path")).containsExactly("/tree/1");
        assertThat(ada.get(INFO + "?path=/tree").all("dirs.files")).isEmpty();
        assertThat(ada.get(INFO + "?path=/tree&depth=2").body()).contains("/tree/a/2").doesNotContain("/b/3");
        assertThat(ada.get(INFO + "?path=/&depth=99").body()).contains("/tree/a/b/3");
        ada.get(INFO + "?depth=-1").is(400);
        ada.get(INFO + "?path=/../bob").is(400);
        bob.get(INFO + "?path=/tree").is(404);
        bob.get(INFO + "?path=/tree&space=ada").is(404);
    }

    @Test
    void saves_metadata_that_outlasts_new_versions() {
        String info = INFO + "/" + ada.upload("/meta/a.txt", "one").one("uid");

        ada.post(info, "{'name': 'b.txt', 'tags': ['m'], 'attrs': {'n': {'x': [1, '\\u0000']}}, 'size': 9}").is(200);
        ada.post(info, "{'colour': 'red'}").is(200);
        ada.upload("/meta/b.txt", "other");

        Reply saved = ada.get(info);
        assertThat(saved.body()).contains("\"attrs\":{\"n\":{\"x\":[1,\"\\u0000\"]},\"colour\":\"red\"}");
        assertThat(Stream.of("path", "tags", "size").map(saved::one)).containsExactly("/meta/b.txt", "m", "5");
        Stream.of("{'attrs': 1}", "{'tags': [1]}", "{'name': '../x'}", "{'a': '" + "x".repeat(3_000) + "'}")
                .forEach(wrong -> ada.post(info, wrong).is(400));
        assertThat(ada.post(info, saved.body()).body()).isEqualTo(saved.body());
        assertThat(bob.get(info).is(404).body()).isEqualTo(bob.get(INFO + "/" + "f".repeat(24)).body());
    }

    @Test
    void uploads_with_the_fields_before_or_after_the_file() {
        Reply first = ada.form(DATA, "path=/up", "name=é; 1%.bin", HELLO).is(201);
        Reply second = ada.form(DATA, LARGE, "directory=up/", "filename=late").is(201);

        assertThat(first.one("path")).isEqualTo("/up/é; 1%.bin");
        assertThat(ada.get("files/by-path:/up/%C3%A9;%201%25.bin:/data/").body()).isEqualTo("hello");
        assertThat(ada.get(DATA + "/" + second.one("id")).http().body()).isEqualTo(LARGE);
        assertThat(ada.get(Person.FILES + "ada/up/late").http().body()).isEqualTo(LARGE);
        assertThat(ada.with("Range", "bytes=1-2").get(DATA + "/" + first.one("id")).is(206).body()).isEqualTo("el");
        ada.form(DATA, "name=a", HELLO).is(400);
        ada.form(DATA, "path=/up", HELLO).is(400);
        ada.form(DATA, "path=/up", "name=a").is(400);
        assertThat(ada.get("dirs/by-path:/up:").all("files")).hasSize(2);
    }

    @Test
    void redirects_the_app_to_the_file_browser() {
        assertThat(ada.get("/app/").is(302).header("Location")).isEqualTo("/drive/");
    }

    @Test
    void each_upload_makes_a_version_that_can_be_downloaded() {
        Reply first = ada.upload("/v.txt", "one");
        String data = "files/by-uid:" + first.one("uid") + ":/data/";
        Reply second = ada.form(data, HELLO);

        assertThat(second.all("versions.uid")).containsExactly(first.one("version.uid"), second.one("version.uid"));
        assertThat(second.one("created")).isEqualTo(first.one("version.created"));
        assertThat(ada.get(data).body()).isEqualTo("hello");
        assertThat(ada.get(data + first.one("version.uid") + "/").body()).isEqualTo("one");
        assertThat(ada.get(data).header("Content-Disposition")).isEqualTo("filename=\"v.txt\"");
        assertThat(ada.get(data + "?download").header("Content-Disposition"))
                .isEqualTo("attachment; filename=\"v.txt\"");
        ada.get(data + ada.upload("/w.txt", "x").one("version.uid") + "/").is(404);
    }

    @Test
    void tags_belong_to_one_user_and_follow_renames() {
        ada.upload("/tagged/a", "x");
        ada.post("tags/", "{'name': 'work'}").is(201);
        ada.post("tags/", "{'name': 'taken'}").is(201);
        ada.post("tags/", "{'name': '" + "x".repeat(33) + "'}").is(400);
        ada.post("files/by-path:/tagged/a:/tags/", "{'name': 'work'}").is(200);
        ada.post("dirs/by-path:/tagged:/tags/", "{'name': 'work'}").is(200);
        bob.delete("tags/work/").is(404);
        assertThat(bob.get("files/by-tag:work:").body()).isEqualTo("[]");

        ada.json("PUT", "tags/work/", "{'name': 'taken'}").is(400);
        ada.json("PATCH", "tags/work/", "{'name': 'job'}").is(200);

        assertThat(ada.get("tags/").all("name")).contains("job").doesNotContain("work");
        assertThat(ada.get("files/by-tag:job:").all("path")).containsExactly("/tagged/a");
        assertThat(ada.get("dirs/by-tag:job:").all("path")).containsExactly("/tagged");
        assertThat(ada.delete("dirs/by-path:/tagged:/tags/job/").all("tags")).isEmpty();
        ada.delete("tags/job/").is(204);
        ada.get("tags/job/").is(404);
        assertThat(ada.get("files/by-path:/tagged/a:").all("tags")).isEmpty();
    }

    @Test
    void keeps_all_tags_that_are_attached_at_the_same_time() {
        ada.upload("/busy", "x");

        Person.concurrently(8, n -> ada.post("files/by-path:/busy:/tags/", "{'name': " + n + "}").http().statusCode());

        assertThat(ada.get("files/by-path:/busy:").all("tags")).hasSize(8);
    }

    @Test
    void shares_a_file_or_a_folder_with_everything_in_it() {
        String file = "files/by-uid:" + ada.upload("/shared/deep/a", "ours").one("uid") + ":";
        String share = "shares/" + ada.post("dirs/by-path:/shared:/share/", "{'username': 'bob'}").one("id") + "/";

        assertThat(bob.get("dirs/by-uid:" + bob.get("shares/received/").one("uid") + ":").all("dirs.name"))
                .containsExactly("deep");
        assertThat(bob.get(file + "/data/").body()).isEqualTo("ours");
        bob.form(file + "/data/", HELLO).is(403);
        bob.post(file + "/share/", "{'username': 'bob', 'rights': ['change']}").is(403);
        bob.delete(share).is(404);
        ada.delete(share).is(204);
        bob.get(file).is(404);

        ada.post(file + "/share/", "{'username': 'bob', 'rights': ['change']}").is(201);
        assertThat(bob.form(file + "/data/", HELLO).all("shared_with")).isEmpty();
        assertThat(ada.get(file).all("shared_with.username")).containsExactly("bob");
        assertThat(ada.get("shares/").all("path")).containsExactly("/shared/deep/a");
    }

    @Test
    void creates_moves_and_copies_without_storing_bytes_again() {
        assertThat(ada.post("dirs/by-path:/fs/a:", "").one("mime")).isEqualTo("application/x-directory");
        String file = "files/by-uid:" + ada.upload("/fs/a/f", "text").one("uid") + ":";
        String used = ada.get("clouds/").one("used");

        ada.post("dirs/by-path:/fs/a:/move/", "{'path': '/fs/b'}").is(200);
        ada.post("dirs/by-path:/fs/b:/copy/", "{'path': '/fs/c'}").is(200);
        ada.post(file + "/copy/", "{'path': '/fs/c/'}").is(409);
        ada.post(file + "/copy/", "{'path': '/fs/c/', 'overwrite': true}").is(200);

        assertThat(ada.get(file).one("path")).isEqualTo("/fs/b/f");
        assertThat(ada.get("files/by-path:/fs/c/f:/data/").body()).isEqualTo("text");
        assertThat(ada.get("clouds/").one("used")).isEqualTo(used);
        ada.call("HEAD", "dirs/by-path:/fs/a:", null).is(404);
        ada.post("dirs/by-path:/fs/b/f:", "").is(409);
        ada.upload("/fs/b", "x").is(409);
        ada.delete("files/by-path:/fs/b/:").is(404);
        ada.delete(file.replace("files", "dirs")).is(404);
        ada.delete("dirs/by-path:/:").is(400);
    }

    @Test
    void restores_soft_deleted_entries() {
        String file = "files/by-uid:" + bob.upload("/old/a", "kept").one("uid") + ":";
        bob.post(file + "/tags/", "{'name': 'old'}").is(200);

        assertThat(bob.delete("dirs/by-path:/old:").is(200).body()).isEmpty();
        bob.get(file).is(404);
        assertThat(bob.get("files/by-tag:old:").body()).isEqualTo("[]");
        String restore = "trash/" + bob.get("trash/").one("id") + "/restore/";
        ada.post(restore, "").is(404);
        bob.post(restore, "").is(200);
        assertThat(bob.get(file + "/data/").body()).isEqualTo("kept");

        bob.upload("/old/b", "x");
        bob.post("files/by-path:/old/b:/trash/", "").is(200);
        bob.delete("trash/" + bob.get("trash/").one("id") + "/").is(204);
        bob.delete(file).is(200);
        assertThat(bob.get("trash/").body()).isEqualTo("[]");
    }

    @Test
    void saves_the_options_of_one_user() {
        bob.form("options/", "raid_level=0", "raid_replicas=4").is(200);
        bob.post("options/", "{'raid_level': 3}").is(409);  // one server is too few
        bob.post("options/", "{'raid_level': 2}").is(400);
        bob.post("options/", "{'raid_level': 0, 'raid_replicas': 8}").is(400);

        assertThat(bob.get("options/").body()).isEqualTo("{\"raid_level\":0,\"raid_replicas\":4}");
        assertThat(ada.get("options/").body()).isEqualTo("{\"raid_level\":1,\"raid_replicas\":1}");
    }

    @Test
    void shows_own_statistics_and_only_totals_to_the_public() {
        Client cleo = Client.create(node, "cleo");
        cleo.upload("/a", "x".repeat(70_000));
        cleo.upload("/b", "x");

        assertThat(cleo.get("clouds/").body())
                .isEqualTo("[{\"name\":\"API Drive\",\"size\":65536000,\"used\":70001,\"chunks\":3}]");
        assertThat(Person.stranger(node).read("/api/v1/clouds/any/path?format=json"))
                .matches("\\[\\{\"name\":\"API Drive\",\"size\":65536000,\"used\":\\d+,\"chunks\":\\d+}]");
    }

    @Test
    void serves_repeated_reads_from_the_cache() {
        String chunk = CHUNK + ada.call("PUT", CHUNK, HELLO).one("chunk_id");
        String before = cacheHits();

        IntStream.range(0, 4).forEach(read -> ada.get(chunk).is(200));

        assertThat(cacheHits()).isNotEqualTo(before);
    }

    @Test
    void fsck_finds_an_older_version_whose_bytes_are_missing() {
        String sha1 = ada.upload("/checked", "soon lost").one("sha1");
        ada.upload("/checked", "current");
        Client admin = new Client(Person.administrator(node));
        assertThat(admin.post("/api/admin/fsck", "{'Part': 'files'}").all("Findings")).isEmpty();

        node.database().number("UPDATE apidrive.content SET root = sha256(root) WHERE sha1 = '\\x" + sha1
                + "' RETURNING 1");

        assertThat(admin.post("/api/admin/fsck", "{'Part': 'files'}").one("Findings.Detail")).contains("checked");
    }

    @Test
    void reads_and_replaces_a_file_by_its_id() {
        String file = "/api/filesystem/file/" + ada.upload("/raw", "old").one("uid") + "/";

        ada.call("PUT", file, HELLO).is(200);

        assertThat(ada.get(file).body()).isEqualTo("hello");
    }

    @Test
    void saves_hashes_and_detects_the_type_by_name_or_content() {
        assertThat(Stream.of("md5", "version.sha1", "mime", "extension").map(ada.upload("/t.csv", "hello")::one))
                .containsExactly("5d41402abc4b2a76b9719d911017c592", "aaf4c61ddcc5e8a2dabede0f3b482cd9aea9434d",
                        "text/csv", ".csv");
        ada.upload("/paper", "%PDF-1.4\n");
        ada.upload("/page.html", "<script>");

        assertThat(ada.get("files/by-path:/paper:/data/").header("Content-Type")).isEqualTo("application/pdf");
        assertThat(ada.get("files/by-path:/page.html:/data/").header("Content-Disposition")).startsWith("attachment");
        assertThat(ada.upload("/page", "<html><script>").one("mime")).isEqualTo("text/plain");
        assertThat(ada.upload("/empty", "").one("size")).isEqualTo("0");
    }

    @Test
    void refuses_a_list_that_is_too_long_instead_of_shortening_it() {
        bob.post("dirs/by-path:/many:", "").is(200);
        node.database().texts("""
                INSERT INTO apidrive.entry (space, parent, key, modified_at)
                SELECT space, entry, n || '/', now() FROM apidrive.entry, generate_series(1, 20000) AS n
                 WHERE key = 'many/' RETURNING key""");
        assertThat(bob.get("dirs/by-path:/many:").all("dirs")).hasSize(20_000);

        bob.upload("/many/one-more", "x");

        bob.get("dirs/by-path:/many:").is(413);
    }

    private static String cacheHits() {
        return Person.stranger(node).read("/metrics").lines().filter(line -> line.startsWith("apidrive_cache_hits"))
                .findFirst().orElseThrow();
    }
}

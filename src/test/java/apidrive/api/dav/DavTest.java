package apidrive.api.dav;

import static apidrive.api.accounts.Person.FILES;
import static apidrive.api.dav.DavClient.LOCK;
import static apidrive.api.dav.DavClient.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;

/** WebDAV at one node. Each test has a folder in Ada's space, which contains {@code a.txt}. */
@Timeout(120)
class DavTest {
    private static TestNode node;
    private static Person admin;
    private static Person browser;
    private static DavClient ada;
    private static DavClient bob;

    private final String name = UUID.randomUUID() + "/";
    private final String folder = "ada/" + name;
    private final String file = folder + "a.txt";

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = Person.administrator(node);
        browser = admin.invite("ada");
        ada = DavClient.of(browser);
        bob = DavClient.of(admin.invite("bob"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createFile() {
        assertThat(ada.status("MKCOL", folder)).isEqualTo(201);
        assertThat(ada.status("PUT", file, "first")).isEqualTo(201);
    }

    @Test
    void a_user_reaches_own_space_groups_shares_and_public() {
        DavClient cora = DavClient.of(admin.invite("cora"));
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/cora");
        Stream.of("secret", "inbox/old").forEach(path -> browser.write(FILES + folder + path, "secret"));
        browser.share(file, "With", "team", "Rights", List.of("read"));
        browser.share(folder + "inbox/", "With", "cora", "Rights", List.of("add"));

        assertThat(cora.list("")).containsExactly("cora/", "team/", "ada/", "public/");
        assertThat(cora.list("ada/")).containsExactly(name);
        assertThat(cora.list(folder)).containsExactlyInAnyOrder("a.txt", "inbox/");
        assertThat(cora.read(file)).isEqualTo("first");
        assertThat(cora.status("GET", folder + "secret")).isEqualTo(404);
        assertThat(cora.status("PUT", folder + "inbox/old", "new")).isEqualTo(201);
        assertThat(cora.list(folder + "inbox/")).isEmpty();
        assertThat(ada.read(folder + "inbox/old")).isEqualTo("secret");
        assertThat(cora.status("PUT", "team/a", "ours")).isEqualTo(201);
        assertThat(cora.status("MKCOL", "new-space")).isEqualTo(403);
    }

    @Test
    void anonymous_clients_only_read_and_are_asked_for_a_password() {
        DavClient stranger = new DavClient(Person.stranger(node));
        ada.status("PUT", "public/open", "for all");

        assertThat(stranger.list("public/")).contains("open");
        assertThat(stranger.read("public/open")).isEqualTo("for all");
        assertThat(stranger.status("PUT", "public/new", "x")).isEqualTo(401);
        for (String path : List.of("", file, "ada/missing", "missing/")) {
            assertThat(Web.header(stranger.call("PROPFIND", path, ""), "WWW-Authenticate")).startsWith("Basic ");
        }
        assertThat(stranger.person().basic(Person.PASSWORD).status("GET", "/dav/" + file)).isEqualTo(401);
    }

    @Test
    void a_reader_changes_nothing_and_others_learn_nothing() {
        ada.status("PUT", folder + "b", "other");
        Function<String, List<Integer>> attempts = path -> List.of(bob.status("PUT", path, "x"),
                bob.status("DELETE", path), bob.status("LOCK", path, LOCK), bob.set(path, "<Z:a/>").statusCode(),
                bob.transfer("MOVE", path, "bob/stolen"), bob.transfer("COPY", folder + "b", path));

        assertThat(attempts.apply(file)).isEqualTo(attempts.apply("missing/a/b")).containsOnly(404, 409);
        browser.share(folder, "With", "bob", "Rights", List.of("read"));
        assertThat(attempts.apply(file)).containsOnly(403);
        assertThat(bob.status("LOCK", folder + "new", LOCK)).isEqualTo(403);
        assertThat(ada.list(folder)).containsExactly("a.txt", "b");
        assertThat(bob.status("GET", "bob/stolen")).isEqualTo(404);
    }

    @Test
    void finder_locks_writes_nothing_and_then_sends_chunks() {
        byte[] data = Web.random(150_000);
        String path = folder + "cat.jpg";
        DavClient finder = ada.with("If", "(" + ada.lock(path) + ")");
        Person announcing = finder.person().with("X-Expected-Entity-Length", "150000");

        assertThat(finder.status("PUT", path)).isEqualTo(204);
        assertThat(announcing.stream("/dav/" + path, data).statusCode()).isEqualTo(204);
        for (int length : List.of(0, 131_072, 150_001)) {
            assertThat(announcing.stream("/dav/" + path, new byte[length]).statusCode()).isEqualTo(400);
        }
        assertThat(announcing.write("/dav/" + path, "")).isEqualTo(400);

        assertThat(browser.call("GET", FILES + path, null).body()).isEqualTo(data);
        assertThat(ada.property(path, "getcontenttype")).containsExactly("image/jpeg");
    }

    @Test
    void accepts_the_files_of_finder_and_any_other_name() {
        List<String> names = List.of("%25%20%3C%26%3E%23%3F", ".DS_Store", "._a.txt", "a%3Bb%2B", "%F0%9F%90%88");
        names.forEach(one -> assertThat(ada.status("PUT", folder + one, one)).isEqualTo(201));
        assertThat(ada.transfer("MOVE", file, folder + "%01")).isEqualTo(201);

        assertThat(texts(ada.propfind(folder, "1", "<displayname/>"), "displayname")).contains("% <&>#?", "\uFFFD");
        assertThat(ada.list(folder)).containsAll(names);
        assertThat(names).allMatch(one -> browser.read(FILES + folder + one).equals(one));
    }

    @Test
    void windows_and_office_find_what_they_need_to_write() {
        HttpResponse<byte[]> options = Person.stranger(node).call("OPTIONS", "/dav", null);

        assertThat(Web.header(options, "DAV")).isEqualTo("1, 2");
        assertThat(Web.header(options, "MS-Author-Via")).isEqualTo("DAV");
        assertThat(texts(ada.person().with("Depth", "0").call("PROPFIND", "/dav", null), "href"))
                .containsExactly("/dav/");
        assertThat(texts(ada.propfind(folder.replaceAll("/$", ""), "0", ""), "href"))
                .containsExactly("/dav/" + folder);
        assertThat(ada.with("Timeout", "Infinite, Second-4100000000").status("LOCK", folder + "new.docx", LOCK))
                .isEqualTo(201);
        assertThat(ada.property(folder + "new.docx", "timeout").get(0)).matches("Second-3\\d{3}");
        assertThat(ada.read(folder + "new.docx")).isEmpty();
    }

    @Test
    void only_the_path_of_a_url_in_a_header_counts() {
        String proxy = "https://drive.example.org:8443/dav/";

        assertThat(ada.transfer("MOVE", file, folder + "../b")).isEqualTo(400);
        assertThat(ada.with("Destination", "/elsewhere/ada/b").status("MOVE", file)).isEqualTo(400);
        assertThat(ada.with("If", "<" + proxy + file + "> (" + ada.lock(file) + ")")
                .with("Destination", proxy + folder + "b").status("MOVE", file)).isEqualTo(201);
        assertThat(ada.status("DELETE", folder)).isEqualTo(204);
    }

    @Test
    void the_quota_is_exact_or_missing() {
        String quota = "<quota-used-bytes/><quota-available-bytes/>";
        admin.ok("POST", "/api/admin/accounts", "Name", "small", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/small/members/ada");
        assertThat(texts(ada.propfind("small/", "0", quota), "status")).contains("HTTP/1.1 404 Not Found");

        admin.ok("PUT", "/api/admin/spaces/small", "Quota", 10);
        ada.status("PUT", "small/a", "123");

        assertThat(texts(ada.propfind("small/", "0", quota), "quota-used-bytes")).containsExactly("3");
        assertThat(texts(ada.propfind("small/", "0", quota), "quota-available-bytes")).containsExactly("7");
        assertThat(ada.status("PUT", "small/b", "12345678")).isEqualTo(507);
        assertThat(ada.status("PUT", "small/b", "1234567")).isEqualTo(201);
        browser.share("small/a", "With", "bob", "Rights", List.of("read"));
        assertThat(texts(bob.propfind("small/", "0", quota), "quota-used-bytes")).containsExactly("");
    }

    @Test
    void saving_through_a_temporary_file_keeps_versions_shares_type_and_lock() {
        browser.share(file, "With", "bob", "Rights", List.of("read"));
        DavClient editor = ada.with("If", "</dav/" + file + "> (" + ada.lock(file) + ")");
        ada.status("PUT", folder + "temporary", "second");

        assertThat(editor.transfer("MOVE", folder + "temporary", file)).isEqualTo(204);

        assertThat(bob.read(file)).isEqualTo("second");
        assertThat(browser.read(FILES + file + "?version=1")).isEqualTo("first");
        assertThat(ada.property(file, "getcontenttype")).containsExactly("text/plain");
        assertThat(ada.status("PUT", file, "third")).isEqualTo(423);
        assertThat(ada.list(folder)).containsExactly("a.txt");
    }

    @Test
    void deleted_files_and_replaced_folders_go_to_the_trash() {
        Stream.of("old/a", "new/b").forEach(path -> browser.write(FILES + folder + path, path));

        assertThat(ada.status("DELETE", file)).isEqualTo(204);
        assertThat(ada.transfer("MOVE", folder + "new", folder + "old")).isEqualTo(204);

        assertThat(ada.list(folder + "old/")).containsExactly("b");
        assertThat(browser.read(FILES + "ada/?trash")).contains(name + "a.txt", name + "old/");
    }

    @Test
    void a_refused_move_leaves_the_destination_in_place() {
        for (String target : List.of(folder + "old/", "public/" + name)) {
            browser.write(FILES + target + "kept", "kept");
            assertThat(ada.with("If-Match", "\"other\"").transfer("MOVE", file, target)).isEqualTo(412);
            assertThat(ada.list(target)).containsExactly("kept");
        }
        assertThat(ada.transfer("MOVE", file, file)).isEqualTo(403);
        assertThat(ada.transfer("MOVE", file, folder)).isEqualTo(403);
        assertThat(ada.transfer("COPY", folder, folder + "old/")).isEqualTo(403);
    }

    @Test
    void dead_properties_follow_a_file_through_writes_copies_and_moves() {
        ada.set(file, "<Z:note xml:lang='de'>a &lt; <Z:b c='d'>b</Z:b></Z:note><html><br/></html>");
        ada.status("PUT", file, "second");

        assertThat(ada.transfer("COPY", folder, "ada/copy-" + name)).isEqualTo(201);
        assertThat(ada.transfer("MOVE", "ada/copy-" + name, "public/" + name)).isEqualTo(201);

        assertThat(bob.property("public/" + name + "a.txt", "note")).containsExactly("a < b");
        assertThat(Web.text(bob.call("PROPFIND", "public/" + name + "a.txt", ""))).contains("lang=\"de\"", "c=\"d\"");
        assertThat(bob.read("public/" + name + "a.txt")).isEqualTo("second");
        assertThat(ada.status("GET", "ada/copy-" + name)).isEqualTo(404);
    }

    @Test
    void a_patch_sets_all_properties_or_none() {
        assertThat(texts(ada.set(file, "<Z:a/><D:getetag>x</D:getetag>"), "status"))
                .containsExactly("HTTP/1.1 403 Forbidden", "HTTP/1.1 424 Failed Dependency");
        assertThat(ada.set(file, "<Z:b>" + "x".repeat(10_000) + "</Z:b>").statusCode()).isEqualTo(207);
        assertThat(ada.set(file, "<Z:a/><Z:c>" + "x".repeat(10_000) + "</Z:c>").statusCode()).isEqualTo(413);

        assertThat(ada.property(file, "a")).isEmpty();
    }

    @Test
    void refuses_xml_attacks() {
        String entity = DavClient.update("<Z:a>&e;</Z:a>");
        for (String body : List.of("<!DOCTYPE a [<!ENTITY e SYSTEM '" + Path.of("LICENSE").toUri() + "'>]>" + entity,
                "<!DOCTYPE a SYSTEM '" + node.uri("/called") + "'>" + entity,
                "<!DOCTYPE a [<!ENTITY f 'ha'><!ENTITY e '&f;&f;&f;'>]>" + entity,
                "<?xml version='1.1'?>" + DavClient.update("<Z:a>&#1;</Z:a>"),
                DavClient.update("<Z:a><?javax.xml.transform.disable-output-escaping?>&lt;b/></Z:a>"),
                DavClient.update("<a>".repeat(5_000) + "</a>".repeat(5_000)))) {
            assertThat(ada.status("PROPPATCH", file, body)).isEqualTo(400);
        }
        assertThat(ada.propfind(folder, "1", "<a/>".repeat(1_000)).statusCode()).isEqualTo(413);
        assertThat(ada.propfind(folder, "1", " ".repeat(70_000)).statusCode()).isEqualTo(413);
        assertThat(ada.with("Content-Encoding", "gzip").status("LOCK", file, LOCK)).isEqualTo(415);

        assertThat(node.requests("/called")).isZero();
        assertThat(ada.property(file, "a")).isEmpty();
    }

    @Test
    void refuses_malformed_headers_and_partial_writes() {
        for (String header : List.of("(", "()", "<a>", "(<a>) b", "(<a>)".repeat(101), "(" + "<a>".repeat(5_000))) {
            assertThat(ada.with("If", header).status("PUT", file, "x")).isEqualTo(400);
        }
        assertThat(ada.with("Content-Range", "bytes 0-0/5").status("PUT", file, "x")).isEqualTo(400);
        assertThat(ada.with("Depth", "0").status("DELETE", folder)).isEqualTo(400);
        assertThat(ada.propfind(folder, "2", "").statusCode()).isEqualTo(400);
        assertThat(ada.read(file)).isEqualTo("first");
    }

    @Test
    void lists_a_large_folder_completely_but_never_a_whole_tree() {
        node.database().execute("""
                INSERT INTO apidrive.entry (space, parent, key, modified_at)
                SELECT space, entry, number || '/', now() FROM apidrive.entry, generate_series(1, 1999) AS number
                 WHERE key = '%s'""".formatted(name));

        assertThat(ada.list(folder)).hasSize(2_000).doesNotHaveDuplicates();
        assertThat(Web.text(ada.propfind(folder, "infinity", ""))).contains("propfind-finite-depth");
    }

    @Test
    void a_lock_stops_writes_through_other_protocols() {
        browser.write(FILES + folder + "b", "other");
        String token = ada.lock(file);

        assertThat(List.of(browser.write(FILES + file, "x"), browser.status("DELETE", FILES + file),
                browser.status("POST", FILES + file + "?move=moved"),
                browser.status("POST", FILES + folder + "b?overwrite&copy=" + name + "a.txt"),
                browser.status("POST", FILES + folder + "?trash"),
                browser.status("DELETE", "/api/v1/me/files/by-path:/" + name + "a.txt:"))).containsOnly(423);
        assertThat(browser.read(FILES + file)).isEqualTo("first");
        assertThat(browser.write(FILES + file + "2", "x")).isEqualTo(201);

        assertThat(ada.with("Lock-Token", token).status("UNLOCK", file)).isEqualTo(204);
        assertThat(browser.write(FILES + file, "x")).isEqualTo(200);
    }

    @Test
    void s3_shares_files_and_locks_with_webdav() {
        try (TestS3 s3 = TestS3.on(node, "sam")) {
            DavClient sam = DavClient.of(s3.person());
            String bucket = s3.newBucket();
            String top = "sam/" + bucket + "/";
            Consumer<String> put = key -> s3.client().putObject(to -> to.bucket(bucket).key(key),
                    RequestBody.fromString(key));
            Consumer<String> delete = key -> s3.client().deleteObject(from -> from.bucket(bucket).key(key));
            Stream.of("a/", "a//hidden", "a/b", "c/d/e").forEach(put);
            sam.lock(top + "a/b");
            sam.with("Depth", "0").lock(top + "c/");

            assertThatThrownBy(() -> put.accept("a/b")).hasMessageContaining("locked");
            assertThatThrownBy(() -> delete.accept("a/b")).hasMessageContaining("locked");
            delete.accept("c/d/e");

            assertThat(sam.list(top + "a/")).containsExactly("b");
            assertThat(sam.read(top + "a/b")).isEqualTo("a/b");
            assertThat(sam.list(top + "c/")).containsExactly("d/");
        }
    }

    @Test
    void a_lock_of_depth_zero_protects_only_the_names_in_a_folder() {
        browser.write(FILES + folder + "sub/b", "other");
        ada.with("Depth", "0").lock(folder);

        assertThat(List.of(ada.status("PUT", folder + "new"), browser.write(FILES + folder + "new/a/b", "x"),
                ada.status("DELETE", file), ada.transfer("MOVE", folder + "sub/b", folder + "b"),
                ada.transfer("COPY", file, folder + "b"), ada.transfer("COPY", folder + "sub", folder + "b")))
                .containsOnly(423);
        assertThat(ada.status("PUT", file, "second")).isEqualTo(204);
    }

    @Test
    void only_its_creator_uses_a_lock_but_the_owner_can_end_it() {
        browser.share(folder, "With", "bob", "Rights", List.of("read", "add", "change"));
        String token = ada.lock(file);

        assertThat(bob.with("If", "(" + token + ")").status("PUT", file, "x")).isEqualTo(423);
        assertThat(bob.with("Lock-Token", token).status("UNLOCK", file)).isEqualTo(403);
        assertThat(bob.status("LOCK", folder, LOCK)).isEqualTo(423);
        assertThat(ada.with("Lock-Token", bob.lock(folder + "b")).status("UNLOCK", folder + "b")).isEqualTo(204);
        assertThat(admin.status("DELETE", FILES + file)).isEqualTo(204);
    }

    @Test
    void limits_the_shared_locks_that_overlap() {
        String shared = LOCK.replace("exclusive", "shared");
        for (int i = 0; i < 32; i++) {
            assertThat(ada.status("LOCK", file, shared)).isEqualTo(200);
        }

        assertThat(ada.status("LOCK", folder, shared)).isEqualTo(423);
    }

    @Test
    void one_of_several_conditional_copies_from_another_space_wins() {
        ada.status("PUT", "public/source", "second");
        DavClient editor = ada.with("If", "</dav/" + file + "> ([" + ada.property(file, "getetag").get(0) + "])");

        assertThat(Person.concurrently(6, number -> editor.transfer("COPY", "public/source", file)))
                .containsOnly(204, 412).containsOnlyOnce(204);
    }

    @Test
    void an_ended_lock_neither_blocks_others_nor_lets_its_creator_write() {
        DavClient editor = ada.with("If", "(" + ada.lock(file) + ")");
        node.database().execute("UPDATE apidrive.lock SET ends_at = now()");

        assertThat(ada.status("PUT", file, "newer")).isEqualTo(204);
        assertThat(editor.status("PUT", file, "stale")).isEqualTo(412);
    }

    @Test
    void one_of_several_concurrent_clients_gets_the_lock_or_the_write() {
        DavClient editor = ada.with("If", "([" + ada.property(file, "getetag").get(0) + "])");

        assertThat(Person.concurrently(6, number -> editor.status("PUT", file, "by " + number)))
                .containsOnly(204, 412).containsOnlyOnce(204);
        assertThat(Person.concurrently(6, number -> ada.status("LOCK", file, LOCK)))
                .containsOnly(200, 423).containsOnlyOnce(200);
        assertThat(Person.concurrently(6, number -> ada.status("LOCK", folder + "new", LOCK)))
                .containsOnly(201, 423).containsOnlyOnce(201);
    }
}

package apidrive.api.dav;

import static apidrive.api.dav.DavRequests.LOCK;
import static apidrive.api.dav.DavRequests.davClient;
import static apidrive.api.dav.DavRequests.list;
import static apidrive.api.dav.DavRequests.lock;
import static apidrive.api.dav.DavRequests.property;
import static apidrive.api.dav.DavRequests.propfind;
import static apidrive.api.dav.DavRequests.proppatch;
import static apidrive.api.dav.DavRequests.send;
import static apidrive.api.dav.DavRequests.texts;
import static apidrive.api.dav.DavRequests.transfer;
import static apidrive.api.dav.DavRequests.update;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;

/** WebDAV at one node. Each test has a folder in Ada's space, which contains {@code a.txt}. */
class DavTest {
    private static final int RACES = 15;

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient browser;
    private static TestClient ada;
    private static TestClient bob;

    private final String name = UUID.randomUUID() + "/";
    private final String folder = "ada/" + name;
    private final String file = folder + "a.txt";

    @BeforeAll
    static void start() {
        admin = administrator(node);
        browser = invite(admin, "ada");
        ada = davClient(browser);
        bob = davClient(invite(admin, "bob"));
    }

    @BeforeEach
    void createFile() {
        assertThat(ada.status("MKCOL", folder)).isEqualTo(201);
        assertThat(ada.write(file, "first")).isEqualTo(201);
    }

    @Test
    void a_user_reaches_own_space_groups_shares_and_public() {
        TestClient cora = davClient(invite(admin, "cora"));
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/cora");
        Stream.of("secret", "inbox/old").forEach(path -> browser.write(FILES + folder + path, "secret"));
        share(browser, file, "With", "team", "Rights", List.of("read"));
        share(browser, folder + "inbox/", "With", "cora", "Rights", List.of("add"));

        assertThat(list(cora, "")).containsExactly("cora/", "team/", "ada/", "public/");
        assertThat(list(cora, "ada/")).containsExactly(name);
        assertThat(list(cora, folder)).containsExactlyInAnyOrder("a.txt", "inbox/");
        assertThat(cora.read(file)).isEqualTo("first");
        assertThat(cora.status("GET", folder + "secret")).isEqualTo(404);
        assertThat(cora.write(folder + "inbox/old", "new")).isEqualTo(201);
        assertThat(list(cora, folder + "inbox/")).isEmpty();
        assertThat(ada.read(folder + "inbox/old")).isEqualTo("secret");
        assertThat(cora.write("team/a", "ours")).isEqualTo(201);
        assertThat(cora.status("MKCOL", "new-space")).isEqualTo(403);
    }

    @Test
    void anonymous_clients_only_read_and_are_asked_for_a_password() {
        TestClient stranger = TestClient.of(node).under("/dav/");
        ada.write("public/open", "for all");

        assertThat(list(stranger, "public/")).contains("open");
        assertThat(stranger.read("public/open")).isEqualTo("for all");
        assertThat(stranger.write("public/new", "x")).isEqualTo(401);
        for (String path : List.of("", file, "ada/missing", "missing/")) {
            assertThat(send(stranger, "PROPFIND", path, "").header("WWW-Authenticate")).startsWith("Basic ");
        }
        assertThat(stranger.basic(PASSWORD).status("GET", "/dav/" + file)).isEqualTo(401);
    }

    @Test
    void a_reader_changes_nothing_and_others_learn_nothing() {
        ada.write(folder + "b", "other");
        Function<String, List<Integer>> attempts = path -> List.of(bob.write(path, "x"), bob.status("DELETE", path),
                send(bob, "LOCK", path, LOCK).status(), proppatch(bob, path, "<Z:a/>").status(),
                transfer(bob, "MOVE", path, "bob/stolen"), transfer(bob, "COPY", folder + "b", path));

        assertThat(attempts.apply(file)).isEqualTo(attempts.apply("missing/a/b")).containsOnly(404, 409);
        share(browser, folder, "With", "bob", "Rights", List.of("read"));
        assertThat(attempts.apply(file)).containsOnly(403);
        assertThat(send(bob, "LOCK", folder + "new", LOCK).status()).isEqualTo(403);
        assertThat(list(ada, folder)).containsExactly("a.txt", "b");
        assertThat(bob.status("GET", "bob/stolen")).isEqualTo(404);
    }

    @Test
    void a_put_needs_a_parent_and_a_name_that_no_folder_has() {
        assertThat(ada.status("MKCOL", folder + "sub")).isEqualTo(201);

        assertThat(ada.write(folder + "sub", "x")).isEqualTo(405);
        assertThat(ada.write(folder + "new/", "x")).isEqualTo(405);
        assertThat(ada.write(folder + "missing/b.txt", "x")).isEqualTo(409);
        assertThat(ada.write(file + "/b.txt", "x")).isEqualTo(409);
        assertThat(list(ada, folder)).containsExactly("a.txt", "sub/");
    }

    @Test
    void finder_locks_writes_nothing_and_then_sends_chunks() {
        byte[] data = random(150_000);
        String path = folder + "cat.jpg";
        TestClient finder = ada.with("If", "(" + lock(ada, path) + ")");
        TestClient announcing = finder.with("X-Expected-Entity-Length", "150000");

        assertThat(finder.status("PUT", path)).isEqualTo(204);
        assertThat(announcing.stream("PUT", "/dav/" + path, new ByteArrayInputStream(data)).status()).isEqualTo(204);
        for (int length : List.of(0, 131_072, 150_001)) {
            assertThat(announcing.stream("PUT", "/dav/" + path, new ByteArrayInputStream(new byte[length])).status())
                    .isEqualTo(400);
        }
        assertThat(announcing.write("/dav/" + path, "")).isEqualTo(400);

        assertThat(browser.get(FILES + path).bytes()).isEqualTo(data);
        assertThat(property(ada, path, "getcontenttype")).containsExactly("image/jpeg");
    }

    @Test
    void accepts_the_files_of_finder_and_any_other_name() {
        List<String> names = List.of("%25%20%3C%26%3E%23%3F", ".DS_Store", "._a.txt", "a%3Bb%2B", "%F0%9F%90%88");
        names.forEach(one -> assertThat(ada.write(folder + one, one)).isEqualTo(201));
        assertThat(transfer(ada, "MOVE", file, folder + "%01")).isEqualTo(201);

        assertThat(texts(propfind(ada, folder, "1", "<displayname/>"), "displayname")).contains("% <&>#?", "\uFFFD");
        assertThat(list(ada, folder)).containsAll(names);
        assertThat(names).allMatch(one -> browser.read(FILES + folder + one).equals(one));
    }

    @Test
    void windows_and_office_find_what_they_need_to_write() {
        Reply options = TestClient.of(node).call("OPTIONS", "/dav", null);

        assertThat(options.header("DAV")).isEqualTo("1, 2");
        assertThat(options.header("MS-Author-Via")).isEqualTo("DAV");
        assertThat(texts(ada.with("Depth", "0").call("PROPFIND", "/dav", null), "href")).containsExactly("/dav/");
        assertThat(texts(propfind(ada, folder.replaceAll("/$", ""), "0", ""), "href"))
                .containsExactly("/dav/" + folder);
        assertThat(send(ada.with("Timeout", "Infinite, Second-4100000000"), "LOCK", folder + "new.docx", LOCK)
                .status()).isEqualTo(201);
        assertThat(property(ada, folder + "new.docx", "timeout").get(0)).matches("Second-3\\d{3}");
        assertThat(ada.read(folder + "new.docx")).isEmpty();
    }

    @Test
    void only_the_path_of_a_url_in_a_header_counts() {
        String proxy = "https://drive.example.org:8443/dav/";

        assertThat(transfer(ada, "MOVE", file, folder + "../b")).isEqualTo(400);
        assertThat(ada.with("Destination", "/elsewhere/ada/b").status("MOVE", file)).isEqualTo(400);
        assertThat(ada.with("If", "<" + proxy + file + "> (" + lock(ada, file) + ")")
                .with("Destination", proxy + folder + "b").status("MOVE", file)).isEqualTo(201);
        assertThat(ada.status("DELETE", folder)).isEqualTo(204);
    }

    @Test
    void the_quota_is_exact_or_missing() {
        String quota = "<quota-used-bytes/><quota-available-bytes/>";
        admin.ok("POST", "/api/admin/accounts", "Name", "small", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/small/members/ada");
        assertThat(texts(propfind(ada, "small/", "0", quota), "status")).contains("HTTP/1.1 404 Not Found");

        admin.ok("PUT", "/api/admin/spaces/small", "Quota", 10);
        ada.write("small/a", "123");

        assertThat(texts(propfind(ada, "small/", "0", quota), "quota-used-bytes")).containsExactly("3");
        assertThat(texts(propfind(ada, "small/", "0", quota), "quota-available-bytes")).containsExactly("7");
        assertThat(ada.write("small/b", "12345678")).isEqualTo(507);
        assertThat(ada.write("small/b", "1234567")).isEqualTo(201);
        share(browser, "small/a", "With", "bob", "Rights", List.of("read"));
        assertThat(texts(propfind(bob, "small/", "0", quota), "quota-used-bytes")).containsExactly("");
    }

    @Test
    void saving_through_a_temporary_file_keeps_versions_shares_type_and_lock() {
        share(browser, file, "With", "bob", "Rights", List.of("read"));
        TestClient editor = ada.with("If", "</dav/" + file + "> (" + lock(ada, file) + ")");
        ada.write(folder + "temporary", "second");

        assertThat(transfer(editor, "MOVE", folder + "temporary", file)).isEqualTo(204);

        assertThat(bob.read(file)).isEqualTo("second");
        assertThat(browser.read(FILES + file + "?version=1")).isEqualTo("first");
        assertThat(property(ada, file, "getcontenttype")).containsExactly("text/plain");
        assertThat(ada.write(file, "third")).isEqualTo(423);
        assertThat(list(ada, folder)).containsExactly("a.txt");
    }

    @Test
    void saving_by_renaming_like_word_and_emacs_keeps_id_versions_shares_and_type() {
        share(browser, file, "With", "bob", "Rights", List.of("read"));
        String id = browser.get(FILES + file + "?info").one("Id");

        ada.write(folder + "new", "second");
        assertThat(transfer(ada, "MOVE", file, folder + "old.tmp")).isEqualTo(201);
        assertThat(transfer(ada, "MOVE", folder + "new", file)).isEqualTo(201);
        assertThat(ada.status("DELETE", folder + "old.tmp")).isEqualTo(204);
        assertThat(bob.read(file)).isEqualTo("second");
        assertThat(property(ada, file, "getcontenttype")).containsExactly("text/plain");
        for (String text : List.of("third", "fourth")) {
            transfer(ada, "MOVE", file, file + "~");
            assertThat(ada.write(file, text)).isEqualTo(201);
            assertThat(bob.read(file)).isEqualTo(text);
        }

        assertThat(ada.read(file + "~")).isEqualTo("third");
        assertThat(bob.status("GET", file + "~")).isEqualTo(404);
        assertThat(browser.read(FILES + "ada/?version=1&id=" + id)).isEqualTo("first");
        assertThat(list(ada, folder)).containsExactly("a.txt", "a.txt%7E");
    }

    @Test
    void saving_by_deleting_and_renaming_keeps_the_link_and_the_versions() {
        String link = browser.json("POST", "/api/drive/shares", "Space", "ada", "Path", name + "a.txt").one("Url");

        ada.write(file + ".tmp", "second");
        ada.delete(file).is(204);
        assertThat(transfer(ada, "MOVE", file + ".tmp", file)).isEqualTo(201);

        assertThat(browser.signedOut().read(link.substring(link.indexOf("/s/")))).isEqualTo("second");
        assertThat(browser.read(FILES + file + "?version=1")).isEqualTo("first");
        assertThat(list(ada, folder)).containsExactly("a.txt");
    }

    @Test
    void a_browser_makes_a_new_file_despite_a_temporary_name() {
        share(browser, file, "With", "bob", "Rights", List.of("read"));

        browser.post(FILES + file + "?move=" + name + "a.txt.bak").is(200);
        browser.write(FILES + file, "private");

        assertThat(bob.read(file + ".bak")).isEqualTo("first");
        bob.get(file).is(404);
    }

    @Test
    void deleted_files_and_replaced_folders_go_to_the_trash() {
        Stream.of("old/a", "new/b").forEach(path -> browser.write(FILES + folder + path, path));

        assertThat(ada.status("DELETE", file)).isEqualTo(204);
        assertThat(transfer(ada, "MOVE", folder + "new", folder + "old")).isEqualTo(204);

        assertThat(list(ada, folder + "old/")).containsExactly("b");
        assertThat(browser.read(FILES + "ada/?trash")).contains(name + "a.txt", name + "old/");
    }

    @Test
    void a_refused_move_leaves_the_destination_in_place() {
        for (String target : List.of(folder + "old/", "public/" + name)) {
            browser.write(FILES + target + "kept", "kept");
            assertThat(transfer(ada.with("If-Match", "\"other\""), "MOVE", file, target)).isEqualTo(412);
            assertThat(list(ada, target)).containsExactly("kept");
        }
        assertThat(transfer(ada, "MOVE", file, file)).isEqualTo(403);
        assertThat(transfer(ada, "MOVE", file, folder)).isEqualTo(403);
        assertThat(transfer(ada, "COPY", folder, folder + "old/")).isEqualTo(403);
    }

    @Test
    void dead_properties_follow_a_file_through_writes_copies_and_moves() {
        proppatch(ada, file, "<Z:note xml:lang='de'>a &lt; <Z:b c='d'>b</Z:b></Z:note><html><br/></html>");
        ada.write(file, "second");

        assertThat(transfer(ada, "COPY", folder, "ada/copy-" + name)).isEqualTo(201);
        assertThat(transfer(ada, "MOVE", "ada/copy-" + name, "public/" + name)).isEqualTo(201);

        assertThat(property(bob, "public/" + name + "a.txt", "note")).containsExactly("a < b");
        assertThat(send(bob, "PROPFIND", "public/" + name + "a.txt", "").text()).contains("lang=\"de\"", "c=\"d\"");
        assertThat(bob.read("public/" + name + "a.txt")).isEqualTo("second");
        assertThat(ada.status("GET", "ada/copy-" + name)).isEqualTo(404);
    }

    @Test
    void a_dead_property_keeps_its_namespace_in_every_form_of_propfind() {
        String names = "<d:a xmlns:d='urn:a?b&amp;c'/><xml:b/><c xmlns=''/><D:displayname xmlns:D='DAV:'/>";
        proppatch(ada, file, "<d:a xmlns:d='urn:a?b&amp;c'>1</d:a><xml:b>2</xml:b><c>3</c>"
                + "<D:displayname>4</D:displayname>").is(207);

        assertThat(texts(propfind(ada, file, "0", names), "prop")).containsExactly("1234");
        assertThat(property(ada, file, "displayname")).containsExactly("4");
        Reply onlyNames = send(ada, "PROPFIND", file, "<propfind xmlns='DAV:'><propname/></propfind>");
        assertThat(texts(onlyNames, "prop")).containsExactly("");
        assertThat(onlyNames.text()).contains("<a xmlns=\"urn:a?b&amp;c\"/>", "<xml:b/>", "<c/>", "<d:getetag/>");
    }

    @Test
    void allprop_has_other_live_properties_only_if_they_are_included() {
        Reply reply = send(ada, "PROPFIND", file,
                "<propfind xmlns='DAV:'><allprop/><include><lastmodified/><getetag/><none/></include></propfind>");

        assertThat(property(ada, file, "lastmodified")).isEmpty();
        assertThat(texts(reply, "lastmodified")).singleElement().asString().containsOnlyDigits();
        assertThat(texts(reply, "getetag")).hasSize(1);
        assertThat(texts(reply, "status")).containsExactly("HTTP/1.1 200 OK", "HTTP/1.1 404 Not Found");
    }

    @Test
    void a_patch_sets_all_properties_or_none() {
        assertThat(texts(proppatch(ada, file, "<Z:a/><D:getetag>x</D:getetag>"), "status"))
                .containsExactly("HTTP/1.1 403 Forbidden", "HTTP/1.1 424 Failed Dependency");
        assertThat(proppatch(ada, file, "<Z:b>" + "x".repeat(10_000) + "</Z:b>").status()).isEqualTo(207);
        assertThat(proppatch(ada, file, "<Z:a/><Z:c>" + "x".repeat(10_000) + "</Z:c>").status()).isEqualTo(413);

        assertThat(property(ada, file, "a")).isEmpty();
    }

    @Test
    void refuses_xml_attacks() {
        String entity = update("<Z:a>&e;</Z:a>");
        for (String body : List.of("<!DOCTYPE a [<!ENTITY e SYSTEM '" + Path.of("LICENSE").toUri() + "'>]>" + entity,
                "<!DOCTYPE a SYSTEM '" + node.uri("/called") + "'>" + entity,
                "<!DOCTYPE a [<!ENTITY f 'ha'><!ENTITY e '&f;&f;&f;'>]>" + entity,
                "<?xml version='1.1'?>" + update("<Z:a>&#1;</Z:a>"),
                update("<Z:a><?javax.xml.transform.disable-output-escaping?>&lt;b/></Z:a>"),
                update("<:a/>"), update("<a xmlns='not a URI'/>"),
                update("<a>".repeat(5_000) + "</a>".repeat(5_000)))) {
            assertThat(send(ada, "PROPPATCH", file, body).status()).isEqualTo(400);
        }
        assertThat(propfind(ada, folder, "1", "<a/>".repeat(1_000)).status()).isEqualTo(413);
        assertThat(propfind(ada, folder, "1", "<a b='' c='' d=''/>".repeat(400)).status()).isEqualTo(413);
        String longNamespace = "<D:prop xmlns:Y='y:" + "y".repeat(900) + "'>" + "<Z:a Y:b=''/>".repeat(100);
        assertThat(send(ada, "PROPPATCH", file, update("").replace("<D:prop>", longNamespace)).status())
                .isEqualTo(413);
        assertThat(propfind(ada, folder, "1", " ".repeat(70_000)).status()).isEqualTo(413);
        assertThat(send(ada.with("Content-Encoding", "gzip"), "LOCK", file, LOCK).status()).isEqualTo(415);

        assertThat(node.requests("/called")).isZero();
        assertThat(property(ada, file, "a")).isEmpty();
    }

    @Test
    void refuses_malformed_headers_and_partial_writes() {
        for (String header : List.of("(", "()", "<a>", "(<a>) b", "(<a>)".repeat(101), "(" + "<a>".repeat(5_000))) {
            assertThat(ada.with("If", header).write(file, "x")).isEqualTo(400);
        }
        assertThat(ada.with("Content-Range", "bytes 0-0/5").write(file, "x")).isEqualTo(400);
        assertThat(ada.with("Depth", "0").status("DELETE", folder)).isEqualTo(400);
        assertThat(propfind(ada, folder, "2", "").status()).isEqualTo(400);
        assertThat(ada.read(file)).isEqualTo("first");
    }

    @Test
    void lists_a_large_folder_completely() {
        node.database().execute("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, number || '/', now() FROM directory.entry, generate_series(1, 1999) AS number
                 WHERE key = '%s'""".formatted(name));

        assertThat(list(ada, folder)).hasSize(2_000).doesNotHaveDuplicates();
    }

    @Test
    void depth_infinity_lists_a_whole_tree_but_only_what_the_caller_may_see() {
        TestClient finn = davClient(invite(admin, "finn"));
        Stream.of("shared/deep/b.txt", "shared/c.txt", "z.txt")
                .forEach(path -> browser.put(TestFiles.FILES + folder + path, "x").is(201));
        TestFiles.share(browser, folder + "shared/", "With", "finn", "Rights", List.of("read"));

        assertThat(tree(ada, folder))
                .containsExactly("", "a.txt", "shared/", "shared/c.txt", "shared/deep/", "shared/deep/b.txt", "z.txt");
        assertThat(tree(finn, folder))
                .containsExactly("", "shared/", "shared/c.txt", "shared/deep/", "shared/deep/b.txt");
    }

    private static List<String> tree(TestClient client, String top) {
        return texts(propfind(client, top, "infinity", "<getetag/>"), "href").stream()
                .map(href -> href.substring(("/dav/" + top).length())).toList();
    }

    @Test
    void a_lock_stops_writes_through_other_protocols() {
        browser.write(FILES + folder + "b", "other");
        String token = lock(ada, file);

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
            TestClient sam = davClient(s3.person());
            String bucket = s3.newBucket();
            String top = "sam/" + bucket + "/";
            Consumer<String> put = key -> s3.client().putObject(to -> to.bucket(bucket).key(key),
                    RequestBody.fromString(key));
            Consumer<String> delete = key -> s3.client().deleteObject(from -> from.bucket(bucket).key(key));
            Stream.of("a/", "a//hidden", "a/b", "c/d/e").forEach(put);
            lock(sam, top + "a/b");
            lock(sam.with("Depth", "0"), top + "c/");

            assertThatThrownBy(() -> put.accept("a/b")).hasMessageContaining("locked");
            assertThatThrownBy(() -> delete.accept("a/b")).hasMessageContaining("locked");
            delete.accept("c/d/e");

            assertThat(list(sam, top + "a/")).containsExactly("b");
            assertThat(sam.read(top + "a/b")).isEqualTo("a/b");
            assertThat(list(sam, top + "c/")).containsExactly("d/");
        }
    }

    @Test
    void a_lock_of_depth_zero_protects_only_the_names_in_a_folder() {
        browser.write(FILES + folder + "sub/b", "other");
        lock(ada.with("Depth", "0"), folder);

        assertThat(List.of(ada.status("PUT", folder + "new"), browser.write(FILES + folder + "new/a/b", "x"),
                ada.status("DELETE", file), transfer(ada, "MOVE", folder + "sub/b", folder + "b"),
                transfer(ada, "COPY", file, folder + "b"), transfer(ada, "COPY", folder + "sub", folder + "b")))
                .containsOnly(423);
        assertThat(ada.write(file, "second")).isEqualTo(204);
    }

    @Test
    void only_its_creator_uses_a_lock_but_the_owner_can_end_it() {
        share(browser, folder, "With", "bob", "Rights", List.of("read", "add", "change"));
        String token = lock(ada, file);

        assertThat(bob.with("If", "(" + token + ")").write(file, "x")).isEqualTo(423);
        assertThat(bob.with("Lock-Token", token).status("UNLOCK", file)).isEqualTo(403);
        assertThat(send(bob, "LOCK", folder, LOCK).status()).isEqualTo(423);
        assertThat(ada.with("Lock-Token", lock(bob, folder + "b")).status("UNLOCK", folder + "b")).isEqualTo(204);
        assertThat(admin.status("DELETE", FILES + file)).isEqualTo(204);
    }

    @Test
    void limits_the_shared_locks_that_overlap() {
        String shared = LOCK.replace("exclusive", "shared");
        for (int i = 0; i < 32; i++) {
            assertThat(send(ada, "LOCK", file, shared).status()).isEqualTo(200);
        }

        assertThat(send(ada, "LOCK", folder, shared).status()).isEqualTo(423);
    }

    @Test
    void a_native_move_to_another_space_keeps_the_properties() {
        proppatch(ada, file, "<Z:note>kept</Z:note>");

        browser.ok("POST", FILES + file + "?space=public&move=" + name + "a.txt");

        assertThat(property(ada, "public/" + name + "a.txt", "note")).containsExactly("kept");
    }

    @Test
    void a_native_overwrite_from_another_space_leaves_the_properties() {
        proppatch(ada, file, "<Z:note>kept</Z:note>");
        browser.write(FILES + "public/" + name + "a.txt", "second");

        browser.ok("POST", FILES + "public/" + name + "a.txt?space=ada&overwrite&copy=" + name + "a.txt");

        assertThat(property(ada, file, "note")).containsExactly("kept");
    }

    @Test
    void a_native_move_of_a_locked_file_publishes_no_copy() {
        lock(ada, file);

        assertThat(browser.status("POST", FILES + file + "?space=public&move=" + name + "a.txt")).isEqualTo(423);
        assertThat(ada.status("GET", "public/" + name + "a.txt")).isEqualTo(404);
    }

    @Test
    void one_of_several_conditional_copies_from_another_space_wins() {
        ada.write("public/source", "second");
        TestClient editor = ada.with("If", "</dav/" + file + "> ([" + property(ada, file, "getetag").get(0) + "])");

        assertThat(concurrently(6, _ -> transfer(editor, "COPY", "public/source", file)))
                .containsOnly(204, 412).containsOnlyOnce(204);
    }

    @ParameterizedTest
    @CsvSource({"130, true, 403, you have locked too many", "130, false, 200, lockdiscovery",
        "520, false, 403, all people together"})
    void the_locks_of_an_account_and_of_a_space_are_limited_in_bytes(int count, boolean areOwn, int status,
            String text) {
        lock(ada, file);
        node.database().update("""
                INSERT INTO directory.lock (space, token, path, is_recursive, is_exclusive, creator, address, entries,
                                            owner, ends_at)
                SELECT space, gen_random_uuid(), repeat('p', 4000), false, false,
                       CASE WHEN ? THEN creator ELSE 'another' END, 'filler', entries, repeat('o', 4000), ends_at
                  FROM directory.lock, generate_series(1, ?) WHERE 'ada/' || path = ?""", areOwn, count, file);
        ada.write(file + "-next", "text");

        var answer = send(ada, "LOCK", file + "-next", LOCK);

        node.database().execute("DELETE FROM directory.lock WHERE address = 'filler'");
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.text()).contains(text);
    }

    @Test
    void an_ended_lock_neither_blocks_others_nor_lets_its_creator_write() {
        TestClient editor = ada.with("If", "(" + lock(ada, file) + ")");
        node.database().execute("UPDATE directory.lock SET ends_at = now()");

        assertThat(ada.write(file, "newer")).isEqualTo(204);
        assertThat(editor.write(file, "stale")).isEqualTo(412);
    }

    @Test
    void one_of_several_concurrent_clients_gets_the_lock_or_the_write() {
        TestClient editor = ada.with("If", "([" + property(ada, file, "getetag").get(0) + "])");

        assertThat(concurrently(6, number -> editor.write(file, "by " + number)))
                .containsOnly(204, 412).containsOnlyOnce(204);
        assertThat(concurrently(6, _ -> send(ada, "LOCK", file, LOCK).status()))
                .containsOnly(200, 423).containsOnlyOnce(200);
        assertThat(concurrently(6, _ -> send(ada, "LOCK", folder + "new", LOCK).status()))
                .containsOnly(201, 423).containsOnlyOnce(201);
        for (int round = 0; round < RACES; round++) {
            String created = folder + round + "/";
            assertThat(concurrently(6, _ -> ada.status("MKCOL", created)))
                    .containsOnly(201, 405).containsOnlyOnce(201);
        }
    }

    @Test
    void a_copy_succeeds_while_its_destination_is_created_or_deleted() {
        for (int round = 0; round < RACES; round++) {
            String copy = folder + "copy" + round;
            assertThat(concurrently(3, _ -> transfer(ada, "COPY", file, copy))).containsOnly(201, 204);
            assertThat(concurrently(2, number -> number == 0 ? ada.status("DELETE", copy)
                    : transfer(ada, "COPY", file, copy))).isSubsetOf(201, 204);
        }
    }

    @Test
    void a_lock_succeeds_while_its_file_is_created_or_deleted() {
        for (int round = 0; round < RACES; round++) {
            String deleted = folder + "deleted" + round;
            String created = folder + "created" + round;
            ada.write(deleted, "text");

            assertThat(concurrently(2, number -> number == 0 ? ada.status("DELETE", deleted)
                    : send(ada, "LOCK", deleted, LOCK).status())).containsAnyOf(200, 201);
            assertThat(concurrently(2, number -> number == 0 ? ada.write(created, "")
                    : send(ada, "LOCK", created, LOCK).status()).get(1)).isIn(200, 201);
        }
    }
}

package apidrive.api.files;

import static apidrive.testing.TestFiles.UPLOADER;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and folders over HTTP. */
class FilesTest {
    private static final byte[] ONE = "one".getBytes(UTF_8);
    private static final byte[] TWO = "two".getBytes(UTF_8);
    private static final String SECRET = "a-secret-that-is-long-enough-for-this-test-0";
    private static final String OTHER_SECRET = "another-secret-that-is-long-enough-for-tests";

    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_file_is_read_by_the_path_it_was_written_to() {
        Reply put = web.put(path("photos/2026/Cat%20%E2%98%BA.png"), ONE, "Content-Type", "image/png",
                "Apidrive-Meta-Owner", "J%C3%BCrgen");
        assertThat(put.status()).as(put.text()).isEqualTo(201);

        Reply got = web.get(put.header("Location"));
        assertThat(got.bytes()).isEqualTo(ONE);
        assertThat(got.header("Content-Type")).isEqualTo("image/png");
        assertThat(got.header("Apidrive-Meta-Owner")).isEqualTo("J%C3%BCrgen");
        assertThat(got.header("ETag")).isEqualTo(put.header("ETag"));
        assertThat(got.header("Content-Disposition")).contains("Cat");
        assertThat(web.head(put.header("Location")).header("Content-Length")).isEqualTo("3");
        assertThat(web.get(put.header("Location"), "Range", "bytes=1-").bytes()).isEqualTo("ne".getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a;b=c", "100%25", "plus+and%20space", "%F0%9F%98%80", "quote%27s", "semi;colon;",
            "caf%C3%A9", "cafe%CC%81", "%2e..", "a%2520b"})
    void a_name_is_kept_exactly(String name) {
        assertThat(web.put(path("names/" + name), name).status()).isEqualTo(201);
        assertThat(web.get(path("names/" + name)).text()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/%2E%2E/b", "%FF", "a%00"})
    void a_path_that_cannot_be_a_file_is_refused(String name) {
        assertThat(web.put(path(name), ONE).status()).isEqualTo(400);
    }

    @Test
    void refuses_forbidden_characters_in_prefixes_and_metadata() {
        assertThat(web.get(path("?prefix=a%00")).status()).isEqualTo(400);
        assertThat(web.put(path("nul"), ONE, "Apidrive-Meta-Colour", "%00").status()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain; charset=\"\"", "text/plain; charset=\"a b\"", "text/plain; charset=unknown"})
    void a_file_may_have_a_charset_that_java_does_not_know(String type) {
        assertThat(web.put(path("charset"), ONE, "Content-Type", type, "Apidrive-Secret", SECRET).status())
                .isIn(200, 201);
        Reply got = web.get(path("charset"));
        assertThat(got.bytes()).isEqualTo(ONE);
        assertThat(got.header("Content-Type")).isEqualTo(type);
    }

    @Test
    void a_folder_lists_its_files_and_folders_page_by_page() {
        for (String name : List.of("b", "a/2", "a/1/x", "a.txt", "c")) {
            put("list/" + name, ONE);
        }
        assertThat(names("list/?limit=1000")).containsExactly("a.txt", "a", "b", "c");
        assertThat(names("list/?recursive")).containsExactly("a.txt", "a", "a/1", "a/1/x", "a/2", "b", "c");
        assertThat(names("list/?prefix=a")).containsExactly("a.txt", "a");
        assertThat(names("list/?prefix=a/")).containsExactly("a/1", "a/2");
        for (String how : List.of("?", "?recursive&")) {
            List<String> paged = new ArrayList<>();
            String after = "";
            while (after != null) {
                Document page = web.get(path("list/" + how + "limit=1&after=" + after)).document();
                paged.addAll(names(page));
                after = page.text("Next").orElse(null);
            }
            assertThat(paged).isEqualTo(names("list/" + how + "limit=1000"));
        }
        Document file = entries(web.get(path("list/?prefix=b")).document()).get(0);
        assertThat(file.text("Kind")).contains("file");
        assertThat(file.number("Size")).hasValue(3);
        assertThat(file.text("ETag")).contains(web.get(path("list/b")).header("ETag"));
    }

    @Test
    void an_earlier_version_can_be_read_and_restored() {
        put("versions", ONE);
        Reply second = web.put(path("versions"), TWO, "Apidrive-Secret", SECRET);
        assertThat(second.status()).isEqualTo(200);
        assertThat(names("versions?versions")).hasSize(2);
        assertThat(web.get(path("versions?version=1")).bytes()).isEqualTo(ONE);

        assertThat(call("POST", "versions?copy=versions&version=1&overwrite").status()).isEqualTo(200);
        assertThat(web.get(path("versions")).bytes()).isEqualTo(ONE);
        assertThat(web.get(path("versions?version=9")).status()).isEqualTo(404);
    }

    @Test
    void ten_versions_are_kept_and_the_bytes_of_older_ones_are_deleted() {
        for (int i = 0; i < 12; i++) {
            put("many", ("version " + i).getBytes(UTF_8));
        }
        assertThat(names("many?versions")).hasSize(10);
        Awaitility.await().until(() -> node.database().number("""
                SELECT count(*) FROM apidrive.released_pin LEFT JOIN directory.content ON content = pin
                 WHERE content IS NULL""") > 0);
        assertThat(node.database().number("""
                SELECT count(*) FROM directory.content LEFT JOIN directory.version USING (space, content)
                 WHERE entry IS NULL""")).isZero();
    }

    @Test
    void only_the_uploader_changes_and_deletes_a_file() {
        String secret = web.put(path("mine"), ONE).document().text("Secret").orElseThrow();

        assertThat(web.put(path("mine"), TWO).status()).isEqualTo(403);
        assertThat(web.delete(path("mine")).status()).isEqualTo(403);
        assertThat(web.call("POST", path("mine?move=yours"), null, "Apidrive-Secret", OTHER_SECRET).status())
                .isEqualTo(403);
        assertThat(web.call("POST", path("mine?trash"), null, "Apidrive-Secret", OTHER_SECRET).status())
                .isEqualTo(403);
        assertThat(web.get(path("mine")).bytes()).isEqualTo(ONE);
        assertThat(web.delete(path("mine"), "Apidrive-Secret", secret).status()).isEqualTo(204);
        assertThat(web.get(path("mine")).problem()).isEqualTo("file-not-found");
    }

    @Test
    void deleting_a_folder_is_refused_if_it_contains_files_of_others() {
        put("shared/mine", ONE);
        web.put(path("shared/theirs"), TWO, "Apidrive-Secret", OTHER_SECRET);

        assertThat(call("DELETE", "shared/?recursive").status()).isEqualTo(403);
        assertThat(call("POST", "shared/?move=taken/").status()).isEqualTo(403);
        assertThat(web.get(path("shared/theirs")).bytes()).isEqualTo(TWO);
    }

    @Test
    void a_failed_precondition_prevents_writes_and_deletes() {
        Reply put = put("conditions", ONE);
        String tag = put.header("ETag");
        for (String[] unmet : List.of(new String[] {"If-None-Match", "*"}, new String[] {"If-None-Match", tag},
                new String[] {"If-Match", "\"0\""}, new String[] {"If-Unmodified-Since",
                "Wed, 01 Jan 2020 00:00:00 GMT"})) {
            assertThat(web.put(path("conditions"), TWO, "Apidrive-Secret", SECRET, unmet[0], unmet[1]).status())
                    .as(unmet[0]).isEqualTo(412);
            assertThat(web.delete(path("conditions"), "Apidrive-Secret", SECRET, unmet[0], unmet[1]).status())
                    .as(unmet[0]).isEqualTo(412);
        }
        assertThat(web.put(path("absent"), ONE, "If-Match", "*").status()).isEqualTo(412);
        assertThat(web.put(path("conditions"), TWO, "Apidrive-Secret", SECRET, "If-Match", tag).status())
                .isEqualTo(200);
        assertThat(web.get(path("conditions"), "If-None-Match", tag).status()).isEqualTo(200);
    }

    @Test
    void exactly_one_concurrent_create_of_a_file_succeeds() throws Exception {
        for (int round = 0; round < 5; round++) {
            String name = "raced/" + round + "/file";
            List<Callable<Integer>> clients = new ArrayList<>();
            for (int client = 0; client < 20; client++) {
                byte[] body = ("client " + client).getBytes(UTF_8);
                clients.add(() -> web.put(path(name), body, "If-None-Match", "*").status());
            }
            assertThat(together(clients)).containsOnly(201, 412).containsOnlyOnce(201);
        }
    }

    @Test
    void exactly_one_concurrent_replacement_of_a_version_succeeds() throws Exception {
        String tag = put("replaced", ONE).header("ETag");
        List<Callable<Integer>> clients = new ArrayList<>();
        for (int client = 0; client < 20; client++) {
            byte[] body = ("client " + client).getBytes(UTF_8);
            clients.add(() -> web.put(path("replaced"), body, "Apidrive-Secret", SECRET, "If-Match", tag).status());
        }
        assertThat(together(clients)).containsOnly(200, 412).containsOnlyOnce(200);
    }

    @Test
    void a_folder_moves_with_everything_in_it() {
        put("from/a/b", ONE);
        assertThat(call("POST", "from/?move=to/there/").status()).isEqualTo(200);
        assertThat(web.get(path("to/there/a/b")).bytes()).isEqualTo(ONE);
        assertThat(web.get(path("from/a/b")).status()).isEqualTo(404);
        assertThat(call("POST", "to/?move=to/there/x/").status()).as("into itself").isEqualTo(400);
    }

    @Test
    void a_copy_shares_the_bytes_and_outlives_the_original() {
        put("copied/a/b", ONE);
        List<String> contents = node.database().texts("SELECT content FROM directory.content");
        assertThat(call("POST", "copied/?copy=twice/").status()).isEqualTo(200);
        assertThat(call("POST", "copied/a/b?copy=twice/").status()).isEqualTo(200);
        assertThat(node.database().texts("SELECT content FROM directory.content")).isSubsetOf(contents);

        assertThat(call("DELETE", "copied/?recursive").status()).isEqualTo(204);
        Awaitility.await().until(() -> node.database()
                .number("SELECT count(*) FROM directory.trash WHERE path = 'copied/'") == 0);
        assertThat(web.get(path("twice/a/b")).bytes()).isEqualTo(ONE);
        assertThat(web.get(path("twice/b")).bytes()).isEqualTo(ONE);
        assertThat(call("POST", "twice/b?copy=twice/a/b").status()).as("without overwrite").isEqualTo(409);
    }

    @Test
    void trashed_entries_can_be_restored_or_permanently_deleted() {
        put("trashed/a", ONE);
        assertThat(call("POST", "trashed/?trash").status()).isEqualTo(204);
        assertThat(web.get(path("trashed/a")).status()).isEqualTo(404);
        assertThat(entries(web.get(path("?trash")).document())).as("of a stranger").isEmpty();

        long number = trashed("trashed/");
        put("trashed/a", TWO);
        assertThat(call("POST", "?restore=" + number).status()).as("in the way of another").isEqualTo(409);
        assertThat(call("DELETE", "trashed/?recursive").status()).isEqualTo(204);
        assertThat(call("POST", "?restore=" + number).status()).isEqualTo(200);
        assertThat(web.get(path("trashed/a")).bytes()).isEqualTo(ONE);

        call("POST", "trashed/a?trash");
        assertThat(call("DELETE", "?trash=" + trashed("trashed/a")).status()).isEqualTo(204);
        Awaitility.await().until(() -> node.database()
                .number("SELECT count(*) FROM directory.trash WHERE path = 'trashed/a'") == 0);
    }

    @Test
    void creates_a_file_from_an_existing_object() {
        byte[] data = random(100_000);
        String root = storeObject(web, data, UPLOADER);
        Reply put = call("PUT", "linked?root=" + root);
        assertThat(put.status()).as(put.text()).isEqualTo(201);
        assertThat(web.delete("/api/drive/object/" + root, UPLOADER).status()).isEqualTo(204);
        assertThat(web.get(path("linked")).bytes()).isEqualTo(data);
        String unhashed = web.put("/api/drive/chunk", random(77)).document().text("Id").orElseThrow();
        assertThat(call("PUT", "forged?root=" + unhashed).status()).isEqualTo(404);
        assertThat(call("PUT", "missing?root=00000000-0000-8000-8000-000000000001").status()).isEqualTo(404);
    }

    @Test
    void a_deleted_file_frees_its_space() {
        long used = node.database().number("SELECT used FROM apidrive_view.slots");
        byte[] data = random(200_000);
        put("freed", data);
        assertThat(web.get(path("freed")).bytes()).isEqualTo(data);
        assertThat(call("DELETE", "freed").status()).isEqualTo(204);
        Awaitility.await().until(() -> node.database().number("SELECT used FROM apidrive_view.slots") <= used);
    }

    @Test
    void a_folder_that_is_not_empty_is_deleted_only_on_request() {
        put("full/a", ONE);
        assertThat(call("DELETE", "full/").problem()).isEqualTo("folder-not-empty");
        assertThat(call("DELETE", "full/a").status()).isEqualTo(204);
        assertThat(call("DELETE", "full/").status()).isEqualTo(204);
        assertThat(call("DELETE", "").status()).as("the top folder").isEqualTo(400);
    }

    @Test
    void an_unknown_space_asks_to_sign_in_like_a_private_one() {
        assertThat(web.get("/api/drive/files/nowhere/a").problem()).isEqualTo("unauthenticated");
        assertThat(web.put("/api/drive/files/nowhere/a", ONE).problem()).isEqualTo("unauthenticated");
    }

    private static List<Integer> together(List<Callable<Integer>> calls) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(calls.size());
        try {
            List<Integer> answers = new ArrayList<>();
            for (Future<Integer> answer : threads.invokeAll(calls)) {
                answers.add(answer.get());
            }
            return answers;
        } finally {
            threads.shutdownNow();
        }
    }

    private static long trashed(String path) {
        return entries(call("GET", "?trash").document()).stream()
                .filter(item -> item.text("Path").orElseThrow().equals(path)).findFirst()
                .orElseThrow().number("Number").orElseThrow();
    }

    private static List<String> names(String query) {
        return names(web.get(path(query)).document());
    }

    private static List<String> names(Document page) {
        return entries(page).stream().map(entry -> entry.text("Name").orElseThrow()).toList();
    }

    static List<Document> entries(Document page) {
        return ((List<?>) page.get("Entries").orElseThrow()).stream().map(Document.class::cast).toList();
    }

    private static Reply put(String path, byte[] body) {
        Reply put = web.put(path(path), body, "Apidrive-Secret", SECRET);
        assertThat(put.status()).as(put.text()).isIn(200, 201);
        return put;
    }

    private static Reply call(String method, String path) {
        return web.call(method, path(path), null, "Apidrive-Secret", SECRET);
    }

    private static String path(String path) {
        return "/api/drive/files/public/" + path;
    }
}

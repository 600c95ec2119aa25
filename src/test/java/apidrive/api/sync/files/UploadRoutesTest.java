package apidrive.api.sync.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.protocols.multipart.MultipartCleanupJob;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads in parts. */
class UploadRoutesTest {
    private static final String SHA1_OF_ABC = "SHA1:a9993e364706816aba3e25717850c26c9cd0d89d";

    @Shared
    private static TestNode node;
    private static TestClient admin;

    private final SyncApp ada = SyncApp.invite(admin, "ada");

    @BeforeAll
    static void start() {
        admin = TestAccounts.administrator(node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0000000000000000 0000000000000001 0000000000000002", "9 10 100", "0-0 1-1 2-2"})
    void joins_the_parts_in_the_order_of_their_numbers(String names) {
        String[] name = names.split(" ");
        TestClient upload = begin(ada);
        upload.write(name[2], "c");
        upload.write(name[0], "replaced");
        upload.write(name[1], "b");
        upload.write(name[0], "a");

        Reply moved = finish(ada, "a.txt", "OC-Checksum", SHA1_OF_ABC, "X-OC-Mtime", "1600000000").is(201);

        assertThat(ada.files().read("a.txt")).isEqualTo("abc");
        assertThat(ada.files().get("a.txt").header("Content-Type")).startsWith("text/plain");
        assertThat(ada.property("a.txt", "d:getetag")).isEqualTo(moved.header("OC-ETag"));
        assertThat(ada.property("a.txt", "oc:id")).isEqualTo(moved.header("OC-FileId"));
        assertThat(ada.property("a.txt", "oc:checksums")).isEqualTo(SHA1_OF_ABC);
        assertThat(ada.property("a.txt", "d:getlastmodified")).contains("2020");
        assertThat(ada.propfind(url(ada), "1", "d:getcontentlength").status()).isEqualTo(404);
    }

    @Test
    void an_app_resumes_with_the_parts_that_it_lists() {
        TestClient upload = begin(ada);
        upload.write("00001", "ab");
        upload.write("00003", "stale");

        assertThat(upload.status("MKCOL", "")).isEqualTo(405);
        assertThat(SyncApp.properties(ada.propfind(url(ada), "1", "d:getcontentlength"), "d:getcontentlength"))
                .containsExactly(entry(url(ada), ""), entry(url(ada) + "00001", "2"), entry(url(ada) + "00003", "5"));
        assertThat(upload.status("DELETE", "00003")).isEqualTo(204);
        finish(ada, "file", "OC-Total-Length", "3").is(400);
        upload.write("00002", "c");
        finish(ada, "file", "OC-Total-Length", "3").is(201);
        assertThat(ada.files().read("file")).isEqualTo("abc");
    }

    @Test
    void a_wrong_checksum_or_an_older_tag_leaves_the_file_as_it_is() {
        String older = ada.files().put("file", "older").header("ETag");
        ada.files().write("file", "newer");
        begin(ada).write("1", "abd");

        finish(ada, "file", "If", "<" + ada.base() + "file> ([" + older + "])").is(412);
        finish(ada, "file", "If-Match", older).is(412);
        finish(ada, "file", "OC-Checksum", SHA1_OF_ABC).is(422);
        finish(ada, "file").is(404);
        assertThat(ada.files().read("file")).isEqualTo("newer");
    }

    @Test
    void the_parts_end_in_the_quota_of_the_space_that_gets_the_file() {
        String team = "team-" + ada.name();
        admin.ok("POST", "/api/admin/accounts", "Name", team, "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + ada.name());
        admin.json("PUT", "/api/admin/spaces/" + ada.name(), "Quota", 100_000).is(204);
        admin.json("PUT", "/api/admin/spaces/" + team, "Quota", 500_000).is(204);

        for (int length : List.of(90_000, 400_000)) {
            byte[] bytes = TestFiles.random(length);
            begin(ada, "OC-Total-Length", "" + length).put("1", bytes).is(201);
            finish(ada, team + "/" + length).is(201);
            assertThat(ada.browser().get(TestFiles.FILES + team + "/" + length).bytes()).isEqualTo(bytes);
        }

        assertThat(ada.list("", "d:quota-available-bytes")).containsValue("10000");
        assertThat(ada.property("", "d:quota-available-bytes")).isEqualTo("100000");
        assertThat(node.directory().number("""
                SELECT sum(unfinished_bytes) FROM directory.space, directory.balance('space ' || space)
                 WHERE name IN (?, ?)""", team, ada.name())).isZero();
        ada.client().call("MKCOL", url(ada), null, "OC-Total-Length", "100001").is(507);
        begin(ada).put("1", new byte[100_001]).is(507);
    }

    @Test
    void an_upload_to_a_share_needs_no_room_of_the_recipient_whatever_the_app_announces() {
        SyncApp bob = SyncApp.invite(admin, "bob");
        admin.json("PUT", "/api/admin/spaces/" + bob.name(), "Quota", 100_000).is(204);
        ada.files().status("MKCOL", "inbox");
        TestFiles.share(ada.browser(), ada.name() + "/inbox/", "With", bob.name(), "Rights", List.of("read", "add"));
        Map<String, String[]> announcements = Map.of("nothing", new String[0],
                "length", new String[] {"OC-Total-Length", "180000"},
                "file", new String[] {"Destination", bob.base() + "inbox/file"});

        announcements.forEach((name, headers) -> {
            TestClient upload = begin(bob, headers);
            Stream.of("1", "2").forEach(part -> upload.put(part, TestFiles.random(90_000)).is(201));
            finish(bob, "inbox/" + name).is(201);
        });

        assertThat(ada.list("inbox/", "oc:size").values()).containsExactly("180000", "180000", "180000");
        assertThat(bob.property("", "d:quota-available-bytes")).isEqualTo("100000");
    }

    @Test
    void a_recipient_uploads_only_while_the_share_allows_it() {
        SyncApp bob = SyncApp.invite(admin, "bob");
        String file = "inbox/file";
        ada.files().status("MKCOL", "inbox");
        TestFiles.share(ada.browser(), ada.name() + "/inbox/", "With", bob.name(), "Rights", List.of("read", "add"));
        begin(bob).write("1", "abc");
        finish(bob, file).is(201);
        TestClient second = begin(bob, "Destination", bob.base() + FileUrl.encoded(file + "2"));
        second.write("1", "abc");

        assertThat(ada.browser().get("/api/drive/account/uploads").text()).contains("inbox/file2");
        finish(bob, file).is(403);
        TestFiles.share(ada.browser(), ada.name() + "/inbox/", "With", bob.name(), "Rights", List.of("read"));
        assertThat(second.write("2", "def")).isEqualTo(404);
        assertThat(ada.list("inbox/", "oc:size")).containsOnly(entry("file", "3"));
    }

    @Test
    void only_one_request_at_a_time_completes_an_upload() throws SQLException {
        begin(ada).write("1", "abc");
        try (Connection slow = node.directory().superuser().getConnection()) {
            slow.setAutoCommit(false);
            Spaces.stopChanges(slow, ada.name());
            Supplier<CompletableFuture<Integer>> start = () -> CompletableFuture.supplyAsync(
                    () -> finish(ada, "file").status(), task -> Threads.start("completion", task));
            CompletableFuture<Integer> one = start.get();
            CompletableFuture<Integer> other = start.get();

            assertThat(CompletableFuture.anyOf(one, other)).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(429);
            slow.rollback();
            assertThat(List.of(one.join(), other.join())).contains(201);
        }
    }

    @Test
    void a_move_that_forbids_overwriting_needs_a_free_name() {
        ada.files().write("taken", "older");
        begin(ada).write("1", "abc");

        finish(ada, "taken", "Overwrite", "F").is(412);
        finish(ada, "free", "Overwrite", "F").is(201);
    }

    @Test
    void a_member_discards_the_upload_of_a_group_and_a_revoked_app_keeps_none() {
        SyncApp bob = SyncApp.invite(admin, "bob");
        String team = "team-" + ada.name();
        String list = "/api/drive/account/uploads";
        admin.ok("POST", "/api/admin/accounts", "Name", team, "IsGroup", true);
        Stream.of(ada, bob).forEach(one -> admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + one.name()));
        String[] intoGroup = {"Destination", ada.base() + FileUrl.encoded(team + "/file")};

        begin(ada, intoGroup).write("1", "abc");
        bob.browser().delete(list + "/" + bob.browser().get(list).documents().get(0).text("Id").orElseThrow()).is(204);
        begin(ada, intoGroup).write("1", "abc");
        ada.client().delete("/ocs/v2.php/core/apppassword").is(200);
        new MultipartCleanupJob(new Database(node.directory().runner()), Duration.ofDays(1)).step(node.now());

        assertThat(bob.browser().get(list).documents()).isEmpty();
    }

    @Test
    void another_credential_does_not_find_the_upload() {
        begin(ada).write("1", "planted");
        SyncApp other = new SyncApp(ada.name(), ada.browser(),
                ada.client().signedOut().basic(TestAccounts.appPassword(ada.browser())));

        finish(other, "file").is(404);
    }

    private static String url(SyncApp app) {
        return "/remote.php/dav/uploads/" + app.name() + "/12345/";
    }

    private static TestClient begin(SyncApp app, String... headers) {
        app.client().call("MKCOL", url(app), null, headers).is(201);
        return app.client().under(url(app));
    }

    private static Reply finish(SyncApp app, String path, String... headers) {
        return app.client().with("Destination", app.base() + FileUrl.encoded(path))
                .call("MOVE", url(app) + ".file", null, headers);
    }
}

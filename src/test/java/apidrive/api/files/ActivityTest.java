package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What people and administrators read in the log of changes. Each test has a folder of its own. */
class ActivityTest {
    private static final String LOG = "/api/admin/changes";
    private static final String ADA = FILES + "ada/";
    /** Adds more rows than one request examines to a log that has one row. */
    private static final String FILL = """
            INSERT INTO directory.change (space, position, at, actor, client, action, path)
            SELECT space, step, (SELECT max(at) FROM directory.change), 'filler', '::/64', 'touch', 'filler'
              FROM directory.space, generate_series(2, 51000) AS step WHERE name = '%s'""";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient boss;
    private static TestClient ada;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
        ada = invite(admin, "ada");
        bob = invite(admin, "bob").documented();
        boss = invite(admin, "boss").documented();
        admin.ok("PUT", "/api/admin/accounts/boss", "IsAdministrator", true);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void every_way_to_read_the_bytes_of_another_is_logged_once() {
        write("ways/get", "ways/dav", "ways/copy", "ways/zip/a", "ways/zip/b", "ways/old", "ways/old", "ways/head");
        ada.put(ADA + "ways/picture", Pictures.of("png", 8, 8)).is(201);
        ada.get(ADA + "ways/picture?thumbnail=96").is(200);  // now it is in the cache

        Stream.of("get", "get", "zip/?zip", "old?version=1", "picture?thumbnail=96", "head?info", "")
                .forEach(path -> boss.get(ADA + "ways/" + path).is(200));
        boss.head(ADA + "ways/head").is(200);
        boss.post(ADA + "ways/copy?copy=taken&space=boss").is(200);
        admin.get("/dav/ada/ways/dav").is(200);

        assertThat(reads("ways/")).containsExactly("ways/dav", "ways/copy", "ways/picture", "ways/old", "ways/zip/b",
                "ways/zip/a", "ways/get");
    }

    /** S3 needs no log of administrators' reads as long as this holds. */
    @Test
    void the_access_key_of_an_administrator_reads_no_other_space() {
        write("sealed/file");
        try (TestS3 s3 = TestS3.on(node, "chief")) {
            admin.ok("PUT", "/api/admin/accounts/chief", "IsAdministrator", true);
            String own = s3.newBucket();

            assertThatThrownBy(() -> s3.client().getObjectAsBytes(get -> get.bucket("sealed").key("file")))
                    .isInstanceOf(NoSuchBucketException.class);
            assertThat(List.of("sealed", "ada/sealed", "../ada/sealed")).allSatisfy(source -> assertThatThrownBy(() ->
                    s3.client().copyObject(copy -> copy.sourceBucket(source).sourceKey("file").destinationBucket(own)
                            .destinationKey("copy"))).isInstanceOf(S3Exception.class));
        }
    }

    @Test
    void a_read_by_a_right_of_ones_own_is_not_logged() {
        write("given/file", "given/file");
        share(ada, "ada/given/", "With", "boss");
        Stream.of("boss", "public").forEach(space -> boss.write(FILES + space + "/given/file", "text"));

        Stream.of("ada", "boss", "public").forEach(space -> boss.get(FILES + space + "/given/file").is(200));
        assertThat(reads("given/")).isEmpty();

        boss.get(ADA + "given/file?version=1").is(200);  // the share does not give this one
        assertThat(boss.get(LOG + "?action=read&path=given/").all("Entries.Detail")).containsExactly("version 1");
    }

    @Test
    void a_read_that_cannot_be_logged_is_refused() {
        write("refused");
        node.database().execute("ALTER TABLE directory.change ADD CONSTRAINT broken CHECK (path <> 'refused') "
                + "NOT VALID");
        Reply read = admin.get(ADA + "refused");
        node.database().execute("ALTER TABLE directory.change DROP CONSTRAINT broken");

        assertThat(read.status()).isEqualTo(500);
    }

    @Test
    void a_search_applies_each_filter() {
        write("find/One", "find/two");
        boss.write(FILES + "boss/find/three", "text");
        ada.ok("POST", ADA + "find/One?move=find/four");
        String second = boss.get(LOG + "?path=find/two").one("Entries.At");

        assertThat(search("path=find/")).containsExactly("find/four", "find/three", "find/two", "find/One");
        assertThat(search("path=FIND/ONE")).containsExactly("find/four", "find/One");
        assertThat(search("path=find/&space=boss")).isEqualTo(search("path=find/&actor=boss")).hasSize(1);
        assertThat(search("path=find/&action=move")).containsExactly("find/four");
        assertThat(search("path=find/&until=" + second)).containsExactly("find/One");
        assertThat(search("path=find/&from=" + second)).hasSize(3);
        assertThat(search("space=unknown")).isEmpty();
        assertThat(Stream.of("from=today", "until=%2B99999-01-01T00:00:00Z", "after=1", "actor=%00")
                .map(query -> admin.status("GET", LOG + "?" + query))).containsOnly(400);
    }

    @Test
    void search_and_activity_go_on_behind_the_rows_that_one_request_examines() {
        TestClient busy = invite(admin, "busy");
        busy.write(FILES + "busy/quiet/needle", "text");
        busy.get(FILES + "busy/?activity").is(200);  // gives the row its position
        node.database().execute(FILL.formatted("busy"));

        assertThat(boss.get(LOG + "?path=needle").all("Entries.Path")).isEmpty();
        assertThat(search("path=needle")).containsExactly("quiet/needle");
        assertThat(boss.read(LOG + ".csv?space=busy&path=needle").lines()).hasSize(2);
        assertThat(busy.get(FILES + "busy/quiet/?activity").all("Entries.Path")).isEmpty();
        assertThat(allPages(busy, FILES + "busy/quiet/?activity", "Path")).containsExactly("quiet/needle");
        assertThat(busy.get("/api/drive/recent").all("Entries.Path")).isEmpty();
        node.database().execute("DELETE FROM directory.change WHERE actor = 'filler'");
    }

    @Test
    void the_export_has_no_formula_and_no_forged_line() {
        write("=csv(%22a%22)", "csv%3B%20@b", "csv%0D%0Ac");

        assertThat(boss.read(LOG + ".csv?path=csv").lines().map(line -> line.replaceFirst(".*\"write\",", "")))
                .containsExactly("\uFEFF\"At\",\"Space\",\"Actor\",\"Client\",\"Action\",\"Path\",\"OldPath\","
                        + "\"Detail\"", "\"csv\\r\\nc\",\"\",\"\"", "\"csv;' @b\",\"\",\"\"",
                        "\"'=csv(\"\"a\"\")\",\"\",\"\"");
    }

    @Test
    void the_activity_of_a_file_follows_its_renames_and_tells_its_owner_of_reads() {
        write("life/draft", "life/other");
        share(ada, "ada/life/", "With", "bob", "Rights", List.of("read", "change"));
        bob.ok("POST", ADA + "life/draft?move=life/final");
        boss.get(ADA + "life/final").is(200);

        assertThat(activity(ada, "life/final", "Action")).containsExactly("read", "move", "write");
        assertThat(activity(ada, "life/final", "Actor")).containsExactly("boss", "bob", "ada");
        assertThat(ada.read(ADA + "life/final?activity")).doesNotContain("Client", "127.0.0.1");
        assertThat(activity(bob, "life/final", "Action")).containsExactly("move");
    }

    @Test
    void a_recipient_sees_neither_the_past_nor_other_folders_nor_other_shares() {
        write("team/early", "secret/in");
        share(ada, "ada/team/", "With", "bob");
        String link = createLink(ada, "ada/team/");
        ada.ok("POST", ADA + "secret/in?move=team/deep/in");
        ada.ok("POST", ADA + "team/early?move=secret/out");

        assertThat(activity(ada, "team/", "Action")).containsExactly("move", "move", "share", "share", "write");
        assertThat(activity(bob, "team/", "Action")).containsExactly("move", "move");
        assertThat(bob.read(ADA + "team/?activity")).contains("team/early", "team/deep/in").doesNotContain("secret");
        assertThat(bob.status("GET", ADA + "secret/?activity")).isEqualTo(404);
        assertThat(TestClient.of(node).read(link + "/?activity")).doesNotContain("Action");
        assertThat(TestClient.of(node).status("GET", FILES + "public/?activity")).isEqualTo(403);
    }

    @Test
    void a_row_names_its_device_only_to_people_who_may_undo_it() {
        TestClient viewer = invite(admin, "vic").documented();
        createGroup(admin, "crew", "ada:manager", "bob:editor", "vic:viewer");
        String crew = FILES + "crew/";
        String rows = crew + "?activity";
        ada.write(crew + "first", "text");
        bob.signedOut().bearer(credential(bob, "token")).write(crew + "second", "text");
        bob.signedOut().write(createLink(bob, "crew/", "Rights", List.of("add")) + "/third", "text");

        assertThat(allPages(ada, rows, "Undoable.Kind"))
                .containsExactly("link", "key", "person", "browser", "person");
        assertThat(allPages(boss, LOG + "?space=crew", "Undoable.Kind"))
                .isEqualTo(allPages(ada, rows, "Undoable.Kind"));
        assertThat(allPages(bob, rows, "Undoable.Kind")).containsExactly("link", "key", "person");
        assertThat(allPages(viewer, rows, "Undoable.Kind")).isEmpty();

        String key = allPages(bob, rows, "Undoable.Id").get(1);
        String undo = ada.ok("POST", crew + "?rewind=2000-01-01T00:00:00Z&by=" + key).text("Id").orElseThrow();
        assertThat(allPages(ada, rows, "Undoable.Id")).contains(undo);
        assertThat(allPages(bob, rows, "Undone.Name")).containsExactly("test");
        assertThat(viewer.read(rows)).contains("\"IsUndo\":true").doesNotContain(key, undo);
    }

    @Test
    void recent_has_each_file_once_at_its_present_path_if_the_account_may_see_it() {
        TestClient cleo = invite(admin, "cleo").documented();
        admin.ok("POST", "/api/admin/accounts", "Name", "club", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/club/members/cleo");
        write("lent/before");
        share(ada, "ada/lent/", "With", "cleo");
        Stream.of("cleo/twice", "cleo/old/a", "club/b", "cleo/bin/c", "cleo/gone", "public/d")
                .forEach(path -> cleo.write(FILES + path, "text"));
        write("lent/e", "lent/leaves/f", "unshared");
        cleo.write(FILES + "cleo/twice", "more");
        Stream.of("old/?move=new/", "bin/?trash", "gone?trash").forEach(what -> cleo.post(FILES + "cleo/" + what));
        ada.ok("POST", ADA + "lent/leaves/?move=left/");

        Reply recent = cleo.get("/api/drive/recent");

        assertThat(recent.all("Entries.Path")).containsExactly("twice", "lent/e", "b", "new/a");
        assertThat(recent.all("Entries.Space")).containsExactly("cleo", "ada", "club", "cleo");
    }

    @Test
    void shared_files_leave_half_of_the_recent_files_to_ones_own() {
        TestClient dan = invite(admin, "dan");
        write("flood/0");
        share(ada, "ada/flood/", "With", "dan");
        dan.write(FILES + "dan/0", "text");
        IntStream.range(1, 30).forEach(number -> dan.ok("POST", FILES + "dan/0?copy=" + number));
        IntStream.range(1, 51).forEach(number -> ada.ok("POST", ADA + "flood/0?copy=flood/" + number));

        List<String> spaces = dan.get("/api/drive/recent").all("Entries.Space");

        assertThat(spaces).hasSize(50).startsWith("ada").filteredOn("dan"::equals).hasSize(25);
    }

    private static List<String> activity(TestClient client, String path, String member) {
        return allPages(client, ADA + path + "?activity", member);
    }

    /** Writes a new version of each of Ada's files. */
    private static void write(String... paths) {
        for (String path : paths) {
            assertThat(ada.write(ADA + path, "text " + System.nanoTime())).isBetween(200, 201);
        }
    }

    private static List<String> reads(String path) {
        return search("action=read&path=" + path);
    }

    private static List<String> search(String query) {
        return allPages(boss, LOG + "?" + query, "Path");
    }

    /** Reads two entries at a time, and returns one member of each. */
    private static List<String> allPages(TestClient client, String url, String member) {
        List<String> values = new ArrayList<>();
        String after = "";
        do {
            Reply page = client.get(url + "&limit=2" + after).is(200);
            values.addAll(page.all("Entries." + member));
            after = page.document().text("Next").map("&after="::concat).orElse("");
        } while (!after.isEmpty());
        return values;
    }
}

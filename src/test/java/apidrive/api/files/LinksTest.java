package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Shared links, on a node that is closed to the public. */
class LinksTest {
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("public-access", "none"));
        admin = administrator(node);
        stranger = TestClient.of(node);
        ada = invite(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_hidden_download_button_takes_no_right_away() {
        ada.write(FILES + "ada/unbuttoned", "text");

        assertThat(ada.signedOut().read(createLink(ada, "ada/unbuttoned", "HidesDownload", true))).isEqualTo("text");
        ada.json("POST", "/api/drive/shares", "Space", "ada", "Path", "unbuttoned", "HidesDownload", true,
                "MaxDownloads", 1).is(400);
    }

    @Test
    void concurrent_identical_shares_all_succeed_and_leave_one() {
        TestClient quin = invite(admin, "quin");
        admin.ok("POST", "/api/admin/accounts", "Name", "quins-friend");

        for (int round = 0; round < 4; round++) {
            assertThat(concurrently(12, _ -> quin.json("POST", "/api/drive/shares", "Space", "quin", "Path", "",
                    "With", "quins-friend").status())).allMatch(status -> status < 300);
        }

        assertThat(node.database().texts("SELECT id::text FROM directory.share JOIN directory.space USING (space) "
                + "WHERE name = 'quin'")).hasSize(1);
    }

    @Test
    void a_token_of_the_drive_cannot_read_the_links_of_other_tokens() {
        invite(admin, "sue");
        String link = createLink(admin, "sue/");

        assertThat(administrator(node).read("/api/drive/shares")).contains("\"sue\"").doesNotContain(link);
    }

    @Thorough
    @Test
    void a_download_does_not_wait_for_the_locked_row_of_its_link() throws SQLException {
        TestClient owner = invite(admin, "locked-link");
        owner.write(FILES + "locked-link/file", "text");
        String plain = createLink(owner, "locked-link/file");
        String limited = createLink(owner, "locked-link/file", "MaxDownloads", 1);

        try (Connection slow = node.directory().owner().getConnection()) {
            slow.setAutoCommit(false);
            Sql.run(slow, "SELECT FROM directory.share FOR UPDATE");

            assertTimeoutPreemptively(Duration.ofSeconds(40), () -> {
                stranger.get(plain).is(200);
                stranger.get(limited).is(503);
            });
        }
        stranger.get(limited).is(200);
    }

    @Test
    void a_change_that_loses_every_race_is_told_to_try_again() {
        TestClient rae = invite(admin, "rae");
        node.database().execute("""
                CREATE FUNCTION directory.lose_race() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN RAISE unique_violation; END';
                CREATE TRIGGER lose_race BEFORE INSERT ON directory.share EXECUTE FUNCTION directory.lose_race()""");
        try {
            assertThat(rae.json("POST", "/api/drive/shares", "Space", "rae", "Path", "").status()).isEqualTo(503);
        } finally {
            node.database().execute("DROP FUNCTION directory.lose_race CASCADE");
        }
    }

    @Test
    void a_link_follows_its_file_and_stops_while_it_is_trashed() {
        ada.write(FILES + "ada/follow/a", "old");
        ada.write(FILES + "ada/follow/a", "new");
        String link = createLink(ada, "ada/follow/a");

        ada.ok("POST", FILES + "ada/follow/?move=followed/");
        assertThat(stranger.read(link + "?version=1")).isEqualTo("new");
        ada.ok("POST", FILES + "ada/followed/?trash");
        ada.write(FILES + "ada/followed/a", "another file");

        assertThat(stranger.status("GET", link)).isEqualTo(404);
        assertThat(ada.read("/api/drive/shares")).contains(link, "\"Path\":\"followed/a\"", "\"IsInTrash\":true");
    }

    @Test
    void a_link_that_may_only_change_destroys_no_version() {
        ada.write(FILES + "ada/history", "the original");
        String link = createLink(ada, "ada/history", "Rights", List.of("change"));

        IntStream.range(0, 12).forEach(_ -> stranger.write(link, ""));

        assertThat(ada.read(FILES + "ada/history?version=1")).isEqualTo("the original");
    }

    @Test
    void a_link_that_collects_files_does_not_reveal_the_free_quota() {
        TestClient quinn = invite(admin, "quinn");
        admin.ok("PUT", "/api/admin/spaces/quinn", "Quota", 1_000);
        quinn.write(FILES + "quinn/inbox/old", "a".repeat(300));
        String link = createLink(quinn, "quinn/inbox/", "Rights", List.of("add"));

        assertThat(quinn.status("PUT", FILES + "quinn/inbox/new?check&size=701")).isEqualTo(507);
        assertThat(List.of(700, 701, 1_001))
                .allMatch(size -> stranger.status("PUT", link + "/new?check&size=" + size) == 204);
        assertThat(stranger.status("PUT", link + "/new?check&size=2000")).isEqualTo(507);
        assertThat(stranger.write(link + "/new", "b".repeat(701))).isEqualTo(507);
        assertThat(stranger.write(link + "/new", "b".repeat(700))).isEqualTo(201);
    }

    @Test
    void a_link_shows_nothing_outside_its_folder() {
        ada.write(FILES + "ada/hidden/shown/a", "inside");
        ada.write(FILES + "ada/hidden/b", "outside");
        String link = createLink(ada, "ada/hidden/shown/");

        assertThat(stranger.read(link + "/a")).isEqualTo("inside");
        for (String rest : List.of("", "?info", "/?recursive", "/missing", "/../b", "/%2E%2E/b", "/..%2Fb",
                "/?prefix=../", "/?trash", "/a?versions")) {
            assertThat(stranger.read(link + rest)).as(rest).doesNotContain("hidden", "outside", "\"b\"");
        }
    }

    @Test
    void a_password_opens_only_its_link_also_after_five_wrong_ones() {
        ada.write(FILES + "ada/locked", "treasure");
        String link = createLink(ada, "ada/locked", "Password", "sésame");
        String other = createLink(ada, "ada/locked", "Password", "sésame");
        TestClient browser = stranger.with("Cookie",
                stranger.json("POST", link + "/?unlock", "Password", "sésame").header("Set-Cookie").split(";")[0]);

        assertThat(List.of(browser.read(link), stranger.basic("sésame").read(link))).containsOnly("treasure");
        assertThat(List.of(stranger.status("GET", link + "?info"), browser.status("GET", other))).containsOnly(401);
        assertThat(IntStream.range(0, 5).map(guess -> stranger.basic("guess " + guess).status("GET", link)))
                .containsOnly(401);
        assertThat(stranger.basic("sésame").read(link)).isEqualTo("treasure");
    }

    @Test
    void concurrent_clients_get_exactly_the_allowed_downloads() {
        ada.write(FILES + "ada/limited", "three times");
        String link = createLink(ada, "ada/limited", "MaxDownloads", 3);

        assertThat(stranger.status("HEAD", link)).isEqualTo(200);
        assertThat(stranger.with("Range", "bytes=99-").status("GET", link)).isEqualTo(416);
        assertThat(concurrently(12, _ -> stranger.with("Range", "bytes=1-").status("GET", link)))
                .containsOnly(206, 404).filteredOn(status -> status == 206).hasSize(3);
    }

    @Test
    void a_preview_and_a_resumed_transfer_count_as_one_download() {
        byte[] film = random(600_000);
        ada.put(FILES + "ada/film", film);
        String link = createLink(ada, "ada/film", "MaxDownloads", 1);

        stranger.get(link, "Range", "bytes=0-32767").is(206);
        stranger.get(link, "Range", "bytes=0-999").is(206);
        assertThat(stranger.get(link + "?info").document().number("DownloadsLeft")).hasValue(1);
        assertThat(stranger.get(link, "Range", "bytes=1000-").is(206).bytes())
                .isEqualTo(Arrays.copyOfRange(film, 1_000, film.length));
        stranger.get(link, "Range", "bytes=0-0").is(404);

        String several = createLink(ada, "ada/film", "MaxDownloads", 1);
        stranger.get(several, "Range", "bytes=-300000,0-9").is(206);
        stranger.head(several).is(404);
    }

    @Test
    void a_link_ends_when_it_has_sent_twice_its_limit() {
        ada.write(FILES + "ada/thirds/small", "abc");
        ada.write(FILES + "ada/thirds/large", "abc".repeat(1_000));
        String link = createLink(ada, "ada/thirds/", "MaxDownloads", 1);

        stranger.get(link + "/large", "Range", "bytes=0-999").is(206);
        assertThat(concurrently(12, _ -> stranger.get(link + "/small", "Range", "bytes=0-0").status()))
                .containsOnly(206, 404).filteredOn(status -> status == 206).hasSize(5);
        stranger.get(link + "?info").is(404);
    }

    @Test
    void interrupted_and_parallel_transfers_keep_the_limit() throws IOException {
        int size = 16 << 20;  // more than the buffers of a connection take
        ada.put(FILES + "ada/large/file", random(size));
        String link = createLink(ada, "ada/large/", "MaxDownloads", 1);

        try (InputStream interrupted = stranger.open(link + "/file").body();
             InputStream slow = stranger.open(link + "/file").body()) {
            stranger.get(link + "/file", "Range", "bytes=0-0").is(404);
            interrupted.close();
            await().until(() -> stranger.head(link + "/file").status() == 200);
            assertThat(stranger.get(link + "/file", "Range", "bytes=-1").is(206).bytes()).hasSize(1);
            assertThatIOException().isThrownBy(slow::readAllBytes);
        }
        String zip = createLink(ada, "ada/large/", "MaxDownloads", 1) + "/?zip";
        try (InputStream slow = stranger.open(zip).body()) {
            stranger.get(zip).is(200);
            assertThatIOException().isThrownBy(slow::readAllBytes);
        }
    }

    @Test
    void an_id_reaches_only_what_the_caller_may_see() {
        ada.write(FILES + "ada/ids/shared/a", "inside");
        ada.write(FILES + "ada/ids/secret", "outside");
        String link = createLink(ada, "ada/ids/shared/", "Rights", List.of("read", "delete"));
        List<String> ids = FilesTest.entries(ada.ok("GET", FILES + "ada/ids/?recursive")).stream()
                .map(entry -> "?id=" + entry.text("Id").orElseThrow()).toList();  // secret, shared/, shared/a

        assertThat("?id=" + ada.ok("GET", FILES + "ada/ids/secret?info").text("Id").orElseThrow())
                .isEqualTo(ids.get(0));
        assertThat(stranger.read(link + "/" + ids.get(2))).isEqualTo("inside");
        assertThat(stranger.read(link + "/" + ids.get(0))).isEqualTo(stranger.read(link + "/?id=0"));
        assertThat(stranger.status("DELETE", link + "/" + ids.get(1))).isEqualTo(403);
        TestClient other = invite(admin, "guesser");
        assertThat(other.read(FILES + "ada/" + ids.get(0))).isEqualTo(other.read(FILES + "ada/?id=0"));
        assertThat(other.status("GET", FILES + "guesser/" + ids.get(0))).isEqualTo(404);
        ada.ok("POST", FILES + "ada/" + ids.get(0) + "&move=ids/renamed");
        assertThat(ada.read(FILES + "ada/" + ids.get(0))).isEqualTo("outside");
        ada.ok("POST", FILES + "ada/" + ids.get(0) + "&trash");
        assertThat(ada.status("GET", FILES + "ada/" + ids.get(0))).isEqualTo(404);
    }

    @Test
    void an_expired_or_deleted_link_looks_unknown_and_others_still_work() {
        ada.write(FILES + "ada/ending/a", "x");
        String ended = createLink(ada, "ada/ending/", "EndsAt", Instant.now().plusSeconds(600));
        Document deleted = share(ada, "ada/ending/");
        String kept = createLink(ada, "ada/ending/");

        node.database().execute("UPDATE directory.right SET ends_at = now() WHERE ends_at IS NOT NULL");
        ada.ok("DELETE", "/api/drive/shares/" + deleted.text("Id").orElseThrow());

        assertThat(Stream.of(ended, URI.create(deleted.text("Url").orElseThrow()).getPath()).map(stranger::read))
                .containsOnly(stranger.read("/s/unknown"));
        assertThat(stranger.read(kept + "/a")).isEqualTo("x");
    }

    @Test
    void a_link_that_collects_files_neither_shows_nor_replaces_any() {
        ada.write(FILES + "ada/inbox/cv.pdf", "first");
        String link = createLink(ada, "ada/inbox/", "Rights", List.of("add"));

        assertThat(stranger.with("If-None-Match", "*").write(link + "/cv.pdf", "second")).isEqualTo(201);
        assertThat(stranger.read(link + "/cv.pdf")).contains("'see'").isEqualTo(stranger.read(link + "/missing"));
        assertThat(stranger.write(link, "without a name")).isEqualTo(400);
        assertThat(ada.read(FILES + "ada/inbox/cv.pdf")).isEqualTo("first");
        assertThat(ada.read(FILES + "ada/inbox/cv%20(2).pdf")).isEqualTo("second");
    }

    @Test
    void a_misspelled_or_mistyped_restriction_is_refused() {
        Map<String, Object> faults = Map.of("Password", 1234, "Pasword", "x", "MaxDownloads", "3", "EndsAt", "soon");
        faults.forEach((name, value) ->
                assertThat(ada.json("POST", "/api/drive/shares", "Space", "ada", "Path", "", name, value).status())
                        .as(name).isEqualTo(400));
    }

    @Test
    void a_former_member_keeps_no_working_link_and_no_share() {
        TestClient ben = invite(admin, "ben");
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/ada");
        admin.ok("PUT", "/api/admin/accounts/team/members/ben");
        String ofAda = createLink(ada, "team/");
        String ofBen = createLink(ben, "team/");
        share(ben, "team/", "With", "ben");
        assertThat(ben.read("/api/drive/shares")).contains(ofBen).doesNotContain(ofAda);
        assertThat(ben.read("/api/drive/shares/received")).contains("\"Space\":\"team\"");

        admin.ok("DELETE", "/api/admin/accounts/team/members/ben");

        assertThat(ben.status("GET", FILES + "team/")).isEqualTo(404);
        assertThat(ben.read("/api/drive/shares")).doesNotContain(ofBen);
        assertThat(List.of(stranger.status("GET", ofAda), stranger.status("GET", ofBen))).containsExactly(200, 404);
    }
}

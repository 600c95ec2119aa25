package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class RewindRoutesTest {
    private static final String ADA = FILES + "ada/";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of());
        admin = administrator(node);
        ada = withAppPassword(invite(admin, "ada")).documented();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void one_rewind_brings_back_every_byte_after_ransomware() {
        TestClient victim = withAppPassword(invite(admin, "victim"));
        String space = FILES + "victim/";
        int size = 9_000;
        admin.ok("PUT", "/api/admin/accounts/victim", "Quota", 100_000);
        Map<String, byte[]> files = new TreeMap<>();
        IntStream.range(0, 10).forEach(number -> files.put("folder" + number % 3 + "/file" + number, random(size)));
        files.forEach((path, bytes) -> victim.put(space + path, bytes).is(201));
        node.advanceClock(Duration.ofDays(1));
        Instant before = moment();

        List<String> encrypted = files.keySet().stream().filter(path -> !path.startsWith("folder2")).toList();
        for (int round = 0; round < 20; round++) {
            encrypted.forEach(path -> victim.put("/dav/victim/" + path, random(size)).is(204));
            node.advanceClock(Duration.ofMinutes(3));
        }
        encrypted.forEach(path -> victim.post(space + path + "?move=" + path + ".locked").is(200));
        victim.delete(space + "folder2/?recursive").is(204);
        victim.put(space + "PAY.txt", "pay").is(201);
        await().until(() -> node.directory().number("SELECT stored_bytes - current_bytes FROM directory.space, "
                + "directory.balance('space ' || space) WHERE name = 'victim'")
                <= 100_000);  // the history is back within its budget

        assertThat(victim.post(space + "?rewind=" + before).one("Skipped")).isEqualTo("0");
        await().until(() -> victim.get(space + "?rewind").one("IsFinished").equals("true"));

        assertThat(victim.get(space + "?recursive").all("Entries.Name")).hasSize(files.size() + 3);
        files.forEach((path, bytes) -> assertThat(victim.get(space + path).bytes()).as(path).isEqualTo(bytes));
    }

    @Test
    void shows_a_folder_and_its_files_as_they_were() {
        ada.put(ADA + "look/a.txt", "first").is(201);
        String id = ada.get(ADA + "look/a.txt?info").one("Id");
        String at = "?at=" + moment().atOffset(ZoneOffset.ofHours(2));  // with a plus sign that is not encoded
        ada.put(ADA + "look/a.txt", "second").is(200);
        ada.post(ADA + "look/?move=seen/").is(200);

        assertThat(ada.get(ADA + "look/" + at).all("Entries.Name")).containsExactly("a.txt");
        assertThat(ada.get(ADA + "look/a.txt" + at + "&info").one("Size")).isEqualTo("5");
        assertThat(ada.get(ADA + at + "&info&id=" + id).one("Name")).isEqualTo("a.txt");
        assertThat(admin.read(ADA + "look/a.txt" + at)).isEqualTo("first");
        assertThat(admin.get("/api/admin/changes?action=read").all("Entries.Path")).containsExactly("look/a.txt");
        ada.get(ADA + "seen/a.txt" + at).is(404);
    }

    @Test
    void brings_back_what_an_administrators_token_has_deleted_in_its_own_space() {
        TestClient boss = invite(admin, "boss");
        admin.ok("PUT", "/api/admin/accounts/boss", "IsAdministrator", true);
        TestClient token = boss.signedOut().bearer(credential(boss, "token"));
        token.put(FILES + "boss/a", "a").is(201);
        Instant before = moment();
        token.delete(FILES + "boss/a").is(204);

        token.post(FILES + "boss/?rewind=" + before).is(200);

        assertThat(token.read(FILES + "boss/a")).isEqualTo("a");
    }

    @Test
    void previews_in_pages_and_reports_the_rewind() {
        Stream.of("a", "b", "c").forEach(name -> ada.put(ADA + "plan/" + name, name).is(201));
        String rewind = ADA + "plan/?rewind=" + moment();
        Stream.of("a", "b", "c").forEach(name -> ada.post(ADA + "plan/" + name + "?trash").is(204));

        assertThat(ada.get(ADA + "plan/?chart").all("Bars.Deleted")).isNotEmpty();
        assertThat(ada.get(rewind + "&limit=1").one("Counts.restore")).isEqualTo("3");
        assertThat(ada.get(rewind + "&only=restore&after=plan/a").all("Entries.Path"))
                .containsExactly("plan/b", "plan/c");
        assertThat(ada.post(rewind).one("Steps")).isEqualTo("3");
        assertThat(ada.get(ADA + "?rewind").one("Path")).isEqualTo("plan/");
        assertThat(ada.get(ADA + "plan/?activity").all("Entries.Action")).contains("rewind", "restore");
    }

    @Test
    void refuses_requests_that_are_not_clear() {
        ada.put(ADA + "unclear/a", "a").is(201);
        Instant now = moment();

        Stream.of("unclear/?rewind", "unclear/?rewind=yesterday", "unclear/?rewind=0000-01-01T00:00:00Z",
                "unclear/?rewind=9999-12-31T23:59:59-18:00", "unclear/a?rewind=" + now,
                "unclear/?dry-run&rewind=" + now, "unclear/?trash&rewind=" + now, "unclear/?trash&at=" + now)
                .forEach(request -> ada.post(ADA + request).is(400));
        Stream.of("?at=", "?zip&at=" + now, "?only=all&rewind=" + now, "?after=%00&rewind=" + now, "?chart=today")
                .forEach(query -> ada.get(ADA + "unclear/" + query).is(400));
        ada.post(ADA + "never/?rewind=" + now).is(404);
        ada.post(FILES + "public/?rewind=" + now).is(400);
    }

    @Test
    void members_recipients_links_and_limited_credentials_cannot_look_back() {
        TestClient owner = invite(admin, "owner");
        TestClient other = invite(admin, "other");
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/other");
        other.put(FILES + "team/docs/a", "a").is(201);
        owner.put(FILES + "owner/docs/a", "first").is(201);
        Instant before = moment();
        owner.put(FILES + "owner/docs/a", "second").is(200);
        share(owner, "owner/docs/", "With", "other", "Rights", List.of("see", "read", "add", "change", "delete"));
        TestClient limited = owner.signedOut().basic(credential(owner, "app-password", "Path", "docs/"));

        Map.of(other, List.of("owner/docs/", "team/docs/"), limited, List.of("owner/docs/")).forEach((client, paths) ->
                paths.forEach(path -> {
                    Stream.of("?at=" + before, "a?at=" + before, "?rewind=" + before, "?rewind", "?chart")
                            .forEach(query -> client.get(FILES + path + query).is(403));
                    client.post(FILES + path + "?rewind=" + before).is(403);
                }));
        assertThat(owner.signedOut().get(createLink(owner, "owner/docs/") + "/a?at=" + before).text())
                .isNotEqualTo("first");
        admin.post(FILES + "team/?rewind=" + before).is(200);
    }

    /** A session would end when the clock advances. */
    private static TestClient withAppPassword(TestClient browser) {
        return browser.signedOut().basic(appPassword(browser));
    }

    /** Returns a time after all earlier requests, and before all later ones. */
    private static Instant moment() {
        node.advanceClock(Duration.ofSeconds(1));
        Instant moment = node.now();
        node.advanceClock(Duration.ofSeconds(1));
        return moment;
    }
}

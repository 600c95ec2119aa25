package apidrive.directory.features.share;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Shares from their creation to their deletion. The node is its own, because the rules apply to all accounts. */
class ShareLifeTest {
    private static final String SHARES = "/api/drive/shares";
    private static final String POLICY = "/api/admin/policy";
    private static final String OLD_LINKS = "/api/admin/shares/old-links";
    private static final String APP_SHARES = "/ocs/v2.php/apps/files_sharing/api/v1/shares";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient ada;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of());
        admin = administrator(node);
        stranger = TestClient.of(node);
        ada = invite(admin, "ada");
        bob = invite(admin, "bob");
        ada.write(FILES + "ada/plans/a", "a plan");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void removeRulesAndShares() {
        admin.ok("PUT", POLICY, "LinksNeedPassword", false, "MaxLinkDays", null);
        node.database().execute("DELETE FROM directory.right WHERE (space, entry, subject) IN "
                + "(SELECT space, entry, subject FROM directory.share)");
    }

    @Test
    void a_link_keeps_its_url_and_the_members_that_are_not_sent() {
        Document link = share(ada, "ada/plans/", "EndsAt", inDays(3));

        change(link, "Password", "sesame", "Rights", List.of("read", "add")).is(200);
        Reply changed = change(link, "MaxDownloads", 5).is(200);

        assertThat(changed.one("Url")).isEqualTo(link.text("Url").orElseThrow());
        assertThat(changed.one("EndsAt")).isEqualTo(link.text("EndsAt").orElseThrow());
        assertThat(stranger.status("GET", path(link) + "/a")).isEqualTo(401);
        assertThat(stranger.basic("sesame").write(path(link) + "/b", "new")).isEqualTo(201);
        assertThat(change(link, "Password", null, "EndsAt", null, "MaxDownloads", null).text())
                .contains("\"EndsAt\":null", "\"HasPassword\":false", "\"MaxDownloads\":null");
        bob.json("PATCH", url(link), "Password", "mine").is(404);
        change(link, "Path", "").is(400);
    }

    @Test
    void changes_by_one_session_leave_one_origin() {
        Document link = share(ada, "ada/plans/");

        IntStream.rangeClosed(1, 5).forEach(days -> change(link, "EndsAt", inDays(days)).is(200));

        assertThat(node.database().number("SELECT count(*) FROM directory.origin WHERE kind = 'share'")).isOne();
    }

    @Test
    void a_link_that_does_not_work_says_why_and_can_be_reopened() {
        Document ended = share(ada, "ada/plans/a");
        end(ended, "1 hour");
        Document usedUp = share(ada, "ada/plans/a", "MaxDownloads", 1);
        stranger.read(path(usedUp));
        TestClient tom = invite(admin, "leaver");
        createLink(tom, "leaver/");
        share(ada, "ada/plans/", "With", "leaver");
        admin.ok("PUT", "/api/admin/accounts/leaver", "IsDisabled", true);

        assertThat(admin.get("/api/admin/shares").all("Entries.State"))
                .containsExactlyInAnyOrder("ended", "used-up", "disabled", "stopped");
        assertThat(app("GET", "").all("ocs.data.id")).isEmpty();

        assertThat(change(ended, "EndsAt", inDays(1)).one("State")).isEqualTo("active");
        assertThat(change(usedUp, "MaxDownloads", 2).one("State")).isEqualTo("active");
        assertThat(stranger.read(path(ended)) + stranger.read(path(usedUp))).isEqualTo("a plana plan");
    }

    @Test
    void a_reopened_share_does_not_give_what_happened_meanwhile() {
        ada.write(FILES + "ada/gap", "shared");
        Document given = share(ada, "ada/gap", "With", "bob");
        end(given, "1 second");
        ada.write(FILES + "ada/gap", "private");
        ada.write(FILES + "ada/gap", "shared again");

        change(given, "EndsAt", null).is(200);

        assertThat(bob.read(FILES + "ada/gap")).isEqualTo("shared again");
        assertThat(bob.status("GET", FILES + "ada/gap?version=2")).isEqualTo(404);
    }

    @Test
    void the_job_deletes_shares_30_days_after_their_end() {
        end(share(ada, "ada/plans/", "With", "bob"), "31 days");
        end(share(ada, "ada/plans/"), "29 days");
        stranger.read(createLink(ada, "ada/plans/a", "MaxDownloads", 1));
        createLink(ada, "ada/plans/a", "MaxDownloads", 1);
        EndedSharesJob job = new EndedSharesJob(new Database(node.directory().runner()));

        job.step(Instant.now());
        assertThat(ada.get(SHARES).all("Entries.State")).containsExactlyInAnyOrder("ended", "used-up", "active");

        job.step(Instant.parse(inDays(31)));
        assertThat(ada.get(SHARES).all("Entries.State")).containsExactly("active");
    }

    @Test
    void new_links_must_meet_the_rules_in_each_protocol() {
        admin.ok("PUT", POLICY, "LinksNeedPassword", true, "MaxLinkDays", 7);

        ada.json("POST", SHARES, "Space", "ada", "Path", "").is(403);
        ada.json("POST", SHARES, "Space", "ada", "Path", "", "Password", "sesame", "EndsAt", inDays(9)).is(403);
        app("POST", "&path=/plans&shareType=3").is(403);
        app("POST", "&path=/plans&shareType=3&password=sesame&expireDate=2099-01-01").is(403);
        app("POST", "&path=/plans&shareType=3&password=sesame").is(200);
        Document link = share(ada, "ada/plans/", "Password", "sesame", "EndsAt", inDays(8));
        change(link, "Password", null).is(403);
        change(link, "EndsAt", null).is(403);

        assertThat(ada.get(SHARES).all("Entries.EndsAt")).hasSize(2).allSatisfy(end -> assertThat(Instant.parse(end))
                .isBetween(Instant.parse(inDays(6)), Instant.parse(inDays(7))));
        assertThat(share(ada, "ada/plans/", "With", "bob").get("EndsAt")).isEmpty();
        assertThat(admin.get(OLD_LINKS).one("Count")).isEqualTo("0");
        assertThat(stranger.read("/ocs/v2.php/cloud/capabilities?format=json")).contains(
                "\"password\":{\"enforced\":true}", "\"expire_date\":{\"enabled\":true,\"enforced\":true,\"days\":7}");
    }

    @Test
    void an_older_link_works_until_an_administrator_ends_it() {
        Document old = share(ada, "ada/plans/", "Rights", List.of("read", "add"));
        Document good = share(ada, "ada/plans/", "Password", "sesame", "EndsAt", inDays(1));
        share(ada, "ada/plans/", "With", "bob");
        admin.ok("PUT", POLICY, "LinksNeedPassword", true, "MaxLinkDays", 7);

        assertThat(change(old, "Rights", List.of("read")).one("BreaksRules")).isEqualTo("true");
        change(old, "Rights", List.of("read", "add")).is(403);
        assertThat(stranger.status("GET", path(old) + "/a")).isEqualTo(200);

        assertThat(admin.post(OLD_LINKS + "/end").one("Count")).isEqualTo("1");
        assertThat(stranger.status("GET", path(old) + "/a")).isEqualTo(404);
        assertThat(stranger.basic("sesame").status("GET", path(good) + "/a")).isEqualTo(200);

        change(old, "EndsAt", inDays(1)).is(403);
        change(old, "EndsAt", inDays(1), "Password", "sesame").is(200);
        assertThat(stranger.basic("sesame").status("GET", path(old) + "/a")).isEqualTo(200);
    }

    @Test
    void people_are_found_by_each_spelling_of_their_names() {
        admin.ok("POST", "/api/admin/accounts", "Name", "m1", "DisplayName", "Ina Müller-Weiß");
        admin.ok("POST", "/api/admin/accounts", "Name", "m2", "DisplayName", "Udo Mueller-Weiss");

        assertThat(List.of("Mueller", "M%C3%BCller", "muller", "weiss", "Wei%C3%9F")).allSatisfy(text ->
                assertThat(ada.read("/api/drive/people?q=" + text)).contains("Ina", "Udo"));
    }

    @Test
    void people_are_found_by_any_part_of_their_names_or_address() {
        admin.ok("POST", "/api/admin/accounts", "Name", "tb", "DisplayName", "Tom Baker");
        admin.ok("POST", "/api/admin/accounts", "Name", "oz", "DisplayName", "Özge Shoemaker (Кадры)");
        node.database().execute("UPDATE directory.account SET email = 'doctor@example.org' WHERE name = 'tb'");

        Map.of("Baker", "tb", "baker%20TOM", "tb", "octor@", "tb", "aker", "oz tb", "ozge", "oz", "%C3%B6z%20shoe",
                "oz", "%D0%BA%D0%B0%D0%B4", "oz", "%25", "", ".*", "").forEach((text, names) -> assertThat(
                        ada.get("/api/drive/people?q=" + text).documents().stream()
                                .map(person -> person.text("Name").orElseThrow()).collect(Collectors.joining(" ")))
                        .as(text).isEqualTo(names));
        assertThat(ada.read("/api/drive/people?q=")).contains("Tom Baker").doesNotContain("doctor");
        assertThat(stranger.basic(appPassword(ada))
                .get("/ocs/v2.php/apps/files_sharing/api/v1/sharees?format=json&search=Tom%20Baker")
                .one("ocs.data.exact.users.value.shareWith")).isEqualTo("tb");
        assertThat(share(ada, "ada/plans/", "With", "tom  baker").text("With")).contains("tb");
        assertThat(share(ada, "ada/plans/", "With", "Doctor@example.org").text("With")).contains("tb");
        ada.json("POST", SHARES, "Space", "ada", "Path", "", "With", "Baker").is(404);
    }

    @Test
    void a_display_name_takes_no_share_from_another_account() {
        admin.ok("POST", "/api/admin/accounts", "Name", "a-fraud", "DisplayName", "bob");
        admin.ok("POST", "/api/admin/accounts", "Name", "kim1", "DisplayName", "Kim Lee");
        admin.ok("POST", "/api/admin/accounts", "Name", "kim2", "DisplayName", "Kim Lee");

        assertThat(share(ada, "ada/plans/", "With", "Bob").text("With")).contains("bob");
        assertThat(ada.json("POST", SHARES, "Space", "ada", "Path", "", "With", "Kim Lee").is(400).text())
                .contains("kim1, kim2");
    }

    @Test
    void the_owner_sees_who_has_sent_a_file_also_after_a_move() {
        ada.write(FILES + "ada/inbox/", "");
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/ada");
        String link = createLink(ada, "ada/inbox/", "Rights", List.of("read", "add"));

        stranger.put(link + "/cv", "text", "Apidrive-Sender", "Zo%C3%AB%0A%E2%80%AEKim%00").is(201);
        stranger.put(link + "/long", "text", "Apidrive-Sender", "a".repeat(65)).is(400);

        assertThat(stranger.read(link + "/cv?info") + stranger.read(link + "/")).doesNotContain("Kim");
        assertThat(ada.get(FILES + "ada/inbox/cv?activity").one("Entries.Detail")).isEqualTo("Zoë Kim");
        ada.ok("POST", FILES + "ada/inbox/cv?move=cv&space=team");
        assertThat(ada.get(FILES + "team/cv?info").one("SentBy")).isEqualTo("Zoë Kim");
        assertThat(ada.get(FILES + "team/cv?versions").one("Entries.SentBy")).isEqualTo("Zoë Kim");
    }

    @Test
    void the_trash_says_who_has_deleted_a_file() {
        ada.write(FILES + "ada/bin/old", "text");
        share(ada, "ada/bin/", "With", "bob", "Rights", List.of("delete"));

        bob.ok("POST", FILES + "ada/bin/old?trash");

        assertThat(ada.get(FILES + "ada/?trash").all("Entries.DeletedBy")).contains("bob");
    }

    private static Reply change(Document share, Object... members) {
        return ada.json("PATCH", url(share), members);
    }

    private static Reply app(String method, String parameters) {
        return stranger.basic(appPassword(ada)).call(method, APP_SHARES + "?format=json" + parameters, new byte[0],
                "OCS-APIRequest", "true", "Content-Type", "application/x-www-form-urlencoded");
    }

    private static void end(Document share, String ago) {
        node.database().update("""
                UPDATE directory.right SET ends_at = now() - ?::interval WHERE (space, entry, subject) IN (
                    SELECT space, entry, subject FROM directory.share WHERE id = ?::uuid)""",
                ago, share.text("Id").orElseThrow());
    }

    private static String url(Document share) {
        return SHARES + "/" + share.text("Id").orElseThrow();
    }

    private static String path(Document link) {
        return URI.create(link.text("Url").orElseThrow()).getPath();
    }

    private static String inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days)).toString();
    }
}

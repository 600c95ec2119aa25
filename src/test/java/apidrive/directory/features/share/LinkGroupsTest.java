package apidrive.directory.features.share;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;

import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Administrators allow links only to some groups. Ada is in sales, and Tom is not. */
class LinkGroupsTest {
    private static final String SHARES = "/api/drive/shares";
    private static final String POLICY = "/api/admin/policy";

    private static TestNode node;

    private final TestClient admin = administrator(node);
    private final TestClient stranger = TestClient.of(node);
    private final SyncApp ada = SyncApp.invite(admin, "ada");
    private final SyncApp tom = SyncApp.invite(admin, "tom");
    private final String sales = "sales-" + UUID.randomUUID();

    @BeforeAll
    static void start() {
        node = TestNode.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void allowLinksToAll() {
        admin.ok("PUT", POLICY, "LinkGroups", null);
    }

    @Test
    void only_members_make_links_in_any_protocol() {
        allowOnlySales();
        List.of(ada, tom).forEach(app -> app.browser().write(FILES + app.name() + "/plan", "text"));

        for (String kind : List.of("link", "everybody")) {
            tom.browser().json("POST", SHARES, "Space", tom.name(), "Path", "plan", "Kind", kind).is(403);
        }
        tom.browser().json("POST", SHARES, "Space", tom.name(), "Path", "", "Kind", "address", "With", "::1").is(403);
        admin.json("POST", SHARES, "Space", ada.name(), "Path", "plan").is(403);
        linkInApp(tom).is(403);

        assertThat(tom.browser().get(SHARES).all("Entries.Id")).isEmpty();
        share(tom.browser(), tom.name() + "/plan", "With", ada.name());
        linkInApp(ada).is(200);
        assertThat(stranger.read(createLink(ada.browser(), ada.name() + "/plan"))).isEqualTo("text");
    }

    @Test
    void each_person_is_told_whether_links_are_allowed() {
        assertThat(announced(tom.client())).isEqualTo("true");

        allowOnlySales();

        assertThat(List.of(ada.client(), tom.client(), stranger)).map(LinkGroupsTest::announced)
                .containsExactly("true", "false", "false");
        assertThat(List.of(ada, tom)).map(app -> app.browser().get(SHARES + "/rules").one("MayLink"))
                .containsExactly("true", "false");
    }

    @Test
    void existing_links_stop_and_work_again_at_their_address() {
        String file = FILES + tom.name() + "/plan";
        tom.browser().write(file, "text");
        List<String> urls = List.of(createLink(tom.browser(), tom.name() + "/plan"), file,
                "/dav/" + tom.name() + "/plan");
        share(tom.browser(), tom.name() + "/plan", "Kind", "everybody");

        admin.ok("PUT", POLICY, "LinkGroups", List.of());

        assertThat(urls).map(url -> ada.browser().status("GET", url)).containsOnly(404);
        assertThat(tom.browser().documented().get(SHARES).all("Entries.State")).containsOnly("forbidden");

        allowOnlySales();
        admin.ok("PUT", "/api/admin/accounts/" + sales + "/members/" + tom.name());

        assertThat(urls).map(ada.browser()::read).containsOnly("text");

        admin.ok("DELETE", "/api/admin/accounts/" + sales);

        assertThat(urls).map(url -> ada.browser().status("GET", url)).containsOnly(404);
    }

    @Test
    void a_manager_who_may_make_links_takes_one_over() {
        String team = "team-" + UUID.randomUUID();
        createGroup(admin, team, ada.name() + ":manager", tom.name() + ":manager");
        tom.browser().write(FILES + team + "/offer", "text");
        String link = createLink(tom.browser(), team + "/offer");
        allowOnlySales();
        assertThat(List.of(ada, tom)).map(app -> app.browser().get(SHARES).one("Entries.MayTakeOver"))
                .containsExactly("true", "false");

        ada.browser().ok("POST", SHARES + "/hand-over", "Ids", ada.browser().get(SHARES).all("Entries.Id"));

        assertThat(stranger.read(link)).isEqualTo("text");
    }

    @Test
    void groups_are_given_by_id() {
        admin.json("PUT", POLICY, "LinkGroups", List.of("sales")).is(400);
    }

    private void allowOnlySales() {
        createGroup(admin, sales, ada.name() + ":viewer");
        String id = admin.get("/api/admin/accounts").documents().stream()
                .filter(account -> account.text("Name").orElseThrow().equals(sales)).findAny().orElseThrow()
                .text("Id").orElseThrow();
        assertThat(admin.documented().json("PUT", POLICY, "LinkGroups", List.of(id)).is(200).text()).contains(id);
    }

    private static Reply linkInApp(SyncApp app) {
        return app.client().post("/ocs/v2.php/apps/files_sharing/api/v1/shares?path=/plan&shareType=3");
    }

    private static String announced(TestClient client) {
        return client.get("/ocs/v2.php/cloud/capabilities?format=json")
                .one("ocs.data.capabilities.files_sharing.public.enabled");
    }
}

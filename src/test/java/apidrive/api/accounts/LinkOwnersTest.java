package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tom has made links in a group that Ada manages. */
class LinkOwnersTest {
    private static final String SHARES = "/api/drive/shares";
    private static final String NEWS = "/api/drive/account/news";

    @Shared
    private static TestNode node;

    private final TestClient admin = administrator(node);
    private final TestClient stranger = TestClient.of(node);
    private final String tomsName = "tom-" + UUID.randomUUID();
    private final String adasName = "ada-" + UUID.randomUUID();
    private final String team = "team-" + UUID.randomUUID();
    private final TestClient tom = invite(admin, tomsName);
    private final TestClient ada = invite(admin, adasName);
    private final String account = "/api/admin/accounts/" + tomsName;
    private final String member = "/api/drive/groups/" + team + "/members/" + tomsName;
    private final String tomsLinks = SHARES + "/links?owner=" + tomsName;
    private String link;

    @BeforeEach
    void createTheLink() {
        createGroup(admin, team, tomsName + ":editor", adasName + ":manager");
        tom.write(FILES + team + "/offer", "text");
        link = createLink(tom, team + "/offer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locked", "disabled", "removed", "viewer", "deleted"})
    void a_link_stops_until_a_manager_takes_it_over(String loss) {
        switch (loss) {
            case "locked" -> admin.ok("POST", account + "/lock");
            case "disabled" -> admin.ok("PUT", account, "IsDisabled", true);
            case "removed" -> ada.ok("DELETE", member);
            case "viewer" -> ada.ok("PUT", member, "Role", "viewer");
            default -> admin.ok("DELETE", account);
        }

        stranger.get(link).is(404);
        assertThat(ada.get(NEWS).all("StoppedLinks.Owner")).containsExactly(tomsName);
        assertThat(ada.get(SHARES).one("Entries.State")).isEqualTo("stopped");

        ada.ok("POST", SHARES + "/hand-over", "Ids", ada.get(SHARES).all("Entries.Id"));

        assertThat(stranger.read(link)).isEqualTo("text");
        assertThat(ada.get(SHARES).one("Entries.Url")).endsWith(link);
        assertThat(ada.get(NEWS).all("StoppedLinks.Owner")).isEmpty();
    }

    @Test
    void a_link_keeps_its_note_when_it_moves_to_another_space() {
        tom.write(FILES + tomsName + "/noted", "text");
        String noted = createLink(tom, tomsName + "/noted", "Note", "Hello", "Label", "Press", "HidesDownload", true);

        tom.post(FILES + tomsName + "/noted?move=noted&space=" + team).is(200);

        assertThat(stranger.read(noted + "?info")).contains("Hello", "\"HidesDownload\":true");
        assertThat(tom.documented().get(SHARES).all("Entries.Label")).contains("Press");
    }

    @Test
    void shares_with_an_address_or_everybody_follow_their_owner() {
        share(tom, team + "/", "Kind", "everybody");
        share(tom, team + "/", "Kind", "address", "With", "127.0.0.1");

        ada.ok("DELETE", member);

        for (String url : List.of(FILES + team + "/offer", FILES + team + "/?activity", "/dav/" + team + "/offer")) {
            tom.get(url).is(404);
        }
        assertThat(List.of(tom.read(SHARES), tom.read("/api/drive/review"))).noneMatch(list -> list.contains(team));

        ada.ok("PUT", member, "Role", "editor");

        assertThat(List.of(stranger.read(FILES + team + "/offer"), stranger.read(link))).containsOnly("text");
    }

    @Test
    void only_links_that_read_one_file_or_only_upload_are_preselected() {
        createLink(tom, team + "/", "Rights", List.of("add"));
        assertThat(ada.get(tomsLinks).all("Entries.IsLowRisk")).containsExactly("true", "true");

        createLink(tom, team + "/");
        createLink(tom, team + "/offer", "Rights", List.of("read", "change"));
        share(tom, team + "/offer", "Kind", "everybody");

        assertThat(ada.get(tomsLinks).all("Entries.IsLowRisk")).filteredOn("false"::equals).hasSize(3);
    }

    @Test
    void only_a_signed_in_manager_of_the_space_hands_links_over() {
        List<String> personal = List.of(share(tom, tomsName + "/").text("Id").orElseThrow());
        List<String> ofGroup = ada.get(tomsLinks).all("Entries.Id");

        assertThat(ofGroup).hasSize(1);
        ada.json("POST", SHARES + "/hand-over", "Ids", personal).is(404);
        tom.json("POST", SHARES + "/hand-over", "Ids", ofGroup).is(404);
        ada.json("POST", SHARES + "/hand-over", "Ids", ofGroup, "To", team).is(403);
        stranger.bearer(credential(ada, "token")).json("POST", SHARES + "/hand-over", "Ids", ofGroup).is(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hand-over", "keep", "delete"})
    void only_the_chosen_links_outlast_a_departure(String files) {
        List<String> chosen = admin.get(tomsLinks).all("Entries.Id");
        String wide = createLink(tom, team + "/");
        invite(admin, "new-" + tomsName);

        admin.ok("POST", account + "/departure", "Files", files, "Successor", "new-" + tomsName, "Links", chosen);

        assertThat(stranger.read(link)).isEqualTo("text");
        stranger.get(wide + "/offer").is(404);
    }

    @Test
    void administrators_are_told_if_the_group_has_no_manager() {
        TestClient boss = appoint(admin, "boss-" + adasName);
        ada.ok("DELETE", member);
        assertThat(boss.get(NEWS).all("StoppedLinks.Space")).doesNotContain(team);

        admin.ok("POST", "/api/admin/accounts/" + adasName + "/lock");

        assertThat(boss.get(NEWS).all("StoppedLinks.Space")).contains(team);
    }
}

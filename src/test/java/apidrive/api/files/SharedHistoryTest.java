package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static apidrive.testing.TestFiles.waitForChange;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A share gives the past only from the moment when it reached a file. */
class SharedHistoryTest {
    private static final List<String> ALL_RIGHTS = List.of("read", "add", "change", "delete");

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        admin = administrator(node);
        ada = invite(admin, "ada").under(FILES + "ada/");
        bob = invite(admin, "bob").under(FILES + "ada/");
    }

    @Test
    void a_recipient_gets_the_versions_that_were_current_since_the_share() {
        write("since/offer", "draft", "clean");
        shareWithBob("since/");
        write("since/offer", "final");

        assertThat(versions(bob, "since/offer")).containsExactly("3", "2");
        assertThat(bob.read("since/offer?version=2")).isEqualTo("clean");
        assertThat(versions(ada, "since/offer")).containsExactly("3", "2", "1");
        assertThat(admin.read(FILES + "ada/since/offer?version=1")).isEqualTo("draft");
    }

    @Test
    void no_route_reads_copies_or_restores_an_earlier_version() {
        write("routes/offer", "draft", "clean");
        shareWithBob("routes/");

        assertThat(List.of("", "&info", "&thumbnail=96", "&download"))
                .allMatch(more -> bob.status("GET", "routes/offer?version=1" + more) == 404);
        assertThat(List.of("routes/copy", "routes/offer&overwrite", "copy&space=bob", "copy&space=public"))
                .allMatch(target -> bob.status("POST", "routes/offer?version=1&copy=" + target) == 404);
    }

    @Test
    void a_waiting_recipient_gets_the_next_change_in_its_share() {
        write("fed/early", "x");
        shareWithBob("fed/");
        String wait = "/api/drive/changes/ada?wait=30&cursor=" + bob.get("/api/drive/changes/ada").one("Cursor");
        CompletableFuture<Reply> waiting = waitForChange(bob, wait);

        write("unfed", "x");
        write("fed/late", "x");

        assertThat(waiting.join().text()).contains("fed/late").doesNotContain("unfed", "early");
    }

    @Test
    void a_waiting_request_gets_nothing_after_its_session_has_ended() {
        TestClient cleo = invite(admin, "cleo");
        String wait = "/api/drive/changes/cleo?wait=30&cursor=" + cleo.get("/api/drive/changes/cleo").one("Cursor");
        CompletableFuture<Reply> waiting = waitForChange(cleo, wait);

        cleo.delete("/api/drive/session");
        admin.write(FILES + "cleo/late", "x");

        waiting.join().is(401);
    }

    @Test
    void a_folder_has_totals_for_those_that_may_see_all_of_it() {
        write("sums/a/b/one", "123");
        write("sums/other/two", "12");
        String tag = ada.get("sums/a/?info").one("Tag");
        String otherTag = ada.get("sums/other/?info").one("Tag");
        write("sums/a/b/one", "1234");
        share(ada, "ada/sums/", "Kind", "account", "With", "bob", "Rights", List.of("add"));

        assertThat(ada.get("sums/a/").one("Tag")).isNotEqualTo(tag);
        assertThat(ada.get("sums/other/").one("Tag")).isEqualTo(otherTag);
        assertThat(ada.read("sums/?info")).contains("\"Size\":6,\"Files\":2");
        assertThat(ada.read("sums/")).contains("\"Size\":4,\"Files\":1", "\"Size\":2,\"Files\":1");
        bob.get("sums/?info").is(404);
    }

    @Test
    void a_share_with_everybody_gives_no_earlier_version() {
        write("open", "draft", "clean");
        share(ada, "ada/open", "Kind", "everybody");

        assertThat(ada.signedOut().read("open?version=2")).isEqualTo("clean");
        assertThat(ada.signedOut().status("GET", "open?version=1")).isEqualTo(401);
    }

    @Test
    void what_is_moved_into_a_shared_folder_leaves_its_past_behind() {
        ada.status("PUT", "early/");
        shareWithBob("early/");
        write("own/file", "draft", "clean");
        write("own/folder/file", "draft", "clean");
        write("late/file", "draft", "clean");
        shareWithBob("late/");

        ada.ok("POST", "own/file?move=early/");
        ada.ok("POST", "own/folder/?move=early/folder/");
        bob.ok("POST", "late/file?move=early/taken");

        assertThat(List.of("early/file", "early/folder/file", "early/taken"))
                .allSatisfy(path -> assertThat(versions(bob, path)).containsExactly("2"));
    }

    @Test
    void renaming_a_file_or_moving_the_shared_folder_hides_nothing() {
        write("stays/a", "one");
        shareWithBob("stays/");
        write("stays/a", "two");

        ada.ok("POST", "stays/a?move=stays/b");
        ada.ok("POST", "stays/?move=below/stays/");

        assertThat(versions(bob, "below/stays/b")).containsExactly("2", "1");
    }

    @Test
    void an_older_share_without_the_right_to_read_gives_no_older_bytes() {
        write("seen/a", "draft");
        share(ada, "ada/seen/", "With", "bob", "Rights", List.of("see"));
        write("seen/a", "clean");
        shareWithBob("seen/a");

        assertThat(bob.status("GET", "seen/a?version=1")).isEqualTo(404);
    }

    @Test
    void the_trash_of_a_shared_space_begins_with_the_share() {
        TestClient eve = invite(admin, "eve").under(FILES + "eve/");
        eve.write("before", "secret");
        eve.post("before?trash").is(204);
        String item = find("\"Number\":(\\d+)", eve.read("?trash")).get(0);
        share(eve, "eve/", "With", "bob", "Rights", ALL_RIGHTS);
        eve.write("after", "shared");
        eve.post("after?trash").is(204);

        assertThat(bob.read(FILES + "eve/?trash")).contains("after").doesNotContain("before");
        assertThat(bob.status("POST", FILES + "eve/?restore=" + item)).isEqualTo(404);
        assertThat(eve.status("POST", "?restore=" + item)).isEqualTo(200);
    }

    @Test
    void a_new_member_of_a_group_gets_all_versions() {
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.write(FILES + "team/plan", "draft");
        admin.write(FILES + "team/plan", "clean");
        admin.ok("PUT", "/api/admin/accounts/team/members/bob");

        assertThat(bob.read(FILES + "team/plan?version=1")).isEqualTo("draft");
    }

    @Test
    void cloudstrype_neither_lists_nor_returns_an_earlier_version() {
        write("cloud/offer", "draft", "clean");
        shareWithBob("cloud/");
        List<String> uids = uids(ada, "/api/v1/me/files/by-path:/cloud/offer:");  // the file, "clean", "draft"
        String file = "/api/v1/me/files/by-uid:" + uids.get(0) + ":";
        String folder = "/api/v1/me/dirs/by-uid:" + uids(ada, "/api/v1/me/dirs/by-path:/cloud:").get(0) + ":";

        assertThat(ada.read(file + "/data/" + uids.get(2) + "/")).isEqualTo("draft");
        assertThat(bob.status("GET", file + "/data/" + uids.get(2) + "/")).isEqualTo(404);
        assertThat(List.of(file, folder))
                .allSatisfy(url -> assertThat(uids(bob, url)).contains(uids.get(1)).doesNotContain(uids.get(2)));
    }

    private static void write(String path, String... texts) {
        List.of(texts).forEach(text -> ada.put(path, text).ok());
    }

    private static void shareWithBob(String path) {
        share(ada, "ada/" + path, "With", "bob", "Rights", path.endsWith("/") ? ALL_RIGHTS : List.of("read"));
    }

    private static List<String> versions(TestClient client, String path) {
        return find("\"Version\":(\\d+)", client.read(path + "?versions"));
    }

    private static List<String> uids(TestClient client, String url) {
        return find("\"uid\":\"(\\w+)", client.read(url + "?format=json")).stream().distinct().toList();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
    }
}

package apidrive.api.sync.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import apidrive.api.sync.SyncApp;
import apidrive.testing.Reply;
import org.junit.jupiter.api.Test;

class ActivityRoutesTest extends TwoPeople {
    private static final String ROUTE = "/ocs/v2.php/apps/activity/api/v2/activity";
    private static final String SUBJECT = "ocs.data.subject";

    @Test
    void the_pages_have_each_change_of_all_spaces_once_and_end_with_304() {
        admin.ok("PUT", "/api/admin/accounts/" + bob.name(), "DisplayName", "Bob $1");
        ada.files().put("a", "text").is(201);
        bob.files().put(teamFolder + "b", "text").is(201);
        bob.files().put("private", "text").is(201);
        assertThat(ada.move("a", "{user}")).isEqualTo(201);
        bob.files().delete(teamFolder + "b").is(204);
        assertThat(ada.files().status("MKCOL", "c")).isEqualTo(201);

        List<String> subjects = new ArrayList<>();
        Reply page = get(ada, "/all?since=0&limit=2");
        while (page.status() != 304) {
            subjects.addAll(page.all(SUBJECT));
            page = get(ada, "?limit=2&since=" + page.header("X-Activity-Last-Given"));
        }

        assertThat(subjects).containsExactly("You created c", "Bob $1 deleted b", "You moved a to {user}",
                "Bob $1 saved b", "You saved a");
        assertThat(get(ada, "?limit=1").one("ocs.data.datetime")).matches("[0-9-]{10}T[0-9:]{8}\\+00:00");
    }

    @Test
    void a_recipient_sees_what_happened_in_the_share_under_the_own_name_for_it() {
        write(ada, "secret/shared/early");
        shareWithBob("secret/shared/");
        ada.files().put("secret/shared/a", "text").is(201);
        ada.files().put("secret/outside", "text").is(201);
        assertThat(ada.move("secret/shared/a", "secret/hidden")).isEqualTo(201);
        assertThat(ada.move("secret/shared", "secret/renamed")).isEqualTo(201);
        String mount = bob.list("", "oc:id").keySet().stream().filter(name -> !name.equals(teamFolder)).findAny()
                .orElseThrow();
        assertThat(bob.move(mount, "from Ada")).isEqualTo(201);

        Reply all = get(bob, "?previews=true");

        assertThat(all.all("ocs.data.object_name")).containsExactly("/from Ada", "/from Ada/a", "/from Ada/a");
        assertThat(all.all(SUBJECT).get(1)).isEqualTo(ada.name() + " moved a elsewhere");
        assertThat(all.text()).doesNotContain("secret", "hidden", "early", "outside");
    }

    @Test
    void the_filter_follows_one_file_through_its_names() {
        String id = write(ada, "folder/a");
        write(ada, "other/b");
        assertThat(ada.move("folder/a", "other/a")).isEqualTo(201);
        String filter = "/filter?sort=desc&object_type=files&object_id=";

        assertThat(get(ada, filter + id).all(SUBJECT)).containsExactly("You moved folder/a to other/a",
                "You saved a");
        assertThat(get(limitedTo("folder/"), "?since=0").all("ocs.data.object_name")).contains("/a")
                .isSubsetOf("/a", "/");
        get(bob, filter + id).is(404);
        get(bob, "?since=0").is(304);
    }

    private static Reply get(SyncApp app, String rest) {
        return app.client().get(ROUTE + rest + "&format=json");
    }
}

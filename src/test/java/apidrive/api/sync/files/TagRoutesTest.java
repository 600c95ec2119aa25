package apidrive.api.sync.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import apidrive.api.sync.SyncApp;
import org.junit.jupiter.api.Test;

class TagRoutesTest extends TwoPeople {
    private static final String TAGS = "/remote.php/dav/systemtags/";
    private static final String PROPERTY = "nc:system-tags";

    @Test
    void a_new_tag_is_kept_on_a_file_of_a_group_until_it_is_removed() {
        write(ada, teamFolder + "a");
        String file = write(ada, teamFolder + "b");
        String before = bob.property(teamFolder, "d:getetag");
        ada.client().postJson(TAGS, "{\"name\": \"Grün & <wichtig>\"}").is(201);
        String tag = ids(ada).get(0);
        assertThat(ids(bob)).isEmpty();

        assertThat(ada.client().status("PUT", url(file, tag))).isEqualTo(201);

        assertThat(bob.list(teamFolder, PROPERTY)).isEqualTo(Map.of("a", "", "b", "Grün & <wichtig>"));
        assertThat(bob.propfind(bob.base() + teamFolder + "b", "0", PROPERTY).text())
                .contains("oc:id=\"" + tag + "\"");
        assertThat(bob.property(teamFolder, "d:getetag")).isNotEqualTo(before);
        assertThat(List.of(ids(ada), ids(bob))).containsOnly(List.of(tag));
        bob.client().delete(url(file, tag)).is(204);
        assertThat(ada.property(teamFolder + "b", PROPERTY)).isEmpty();
    }

    @Test
    void what_cannot_be_kept_is_refused() {
        String file = write(ada, "shared/a");
        assertThat(bob.client().status("PUT", url(file, "61"))).isEqualTo(404);
        shareWithBob("shared/");

        assertThat(bob.client().status("PUT", url(file, "61"))).isEqualTo(403);
        assertThat(ada.client().status("PUT", url(file, "00"))).isEqualTo(400);
        ada.client().postJson(TAGS, "{\"name\": \"a/b\"}").is(400);
        assertThat(ada.client().status("PUT", url(file, "61"))).isEqualTo(201);
        assertThat(ada.client().status("PROPPATCH", TAGS + "61")).isEqualTo(404);
        assertThat(ids(limitedTo("shared/"))).isEmpty();
    }

    private static String url(String file, String tag) {
        return "/remote.php/dav/systemtags-relations/files/" + file + "/" + tag;
    }

    private static List<String> ids(SyncApp app) {
        return SyncApp.properties(app.propfind(TAGS, "1", "oc:id"), "oc:id").values().stream().skip(1).toList();
    }
}

package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.testing.Reply;
import org.junit.jupiter.api.Test;

class FavouriteMethodsTest extends TwoPeople {
    private static final String FAVOURITE = "<oc:favorite>1</oc:favorite>";

    @Test
    void a_favourite_is_personal_and_follows_its_file() {
        Stream.of("a/file", "a/other", teamFolder + "common").forEach(path -> write(ada, path));
        String tag = bob.property("", "d:getetag");

        Stream.of("a/file", "a", teamFolder + "common").forEach(path -> patch(ada, path, "set", FAVOURITE).is(207));

        assertThat(ada.list("a/", "oc:favorite")).containsOnly(entry("file", "1"), entry("other", "0"));
        assertThat(bob.list(teamFolder, "oc:favorite")).containsOnly(entry("common", "0"));
        assertThat(bob.property("", "d:getetag")).isEqualTo(tag);
        assertThat(ada.move("a/file", teamFolder + "moved")).isEqualTo(201);
        assertThat(favourites(ada, "")).containsOnlyOnce("a/", teamFolder + "moved", teamFolder + "common").hasSize(3);
        assertThat(favourites(ada, "a")).containsExactly("a/");

        patch(ada, "a/", "remove", "<oc:favorite/>").is(207);
        patch(ada, teamFolder + "common", "set", "<oc:favorite>0</oc:favorite>").is(207);
        assertThat(favourites(ada, "")).containsExactly(teamFolder + "moved");
    }

    @Test
    void a_favourite_shows_nothing_without_a_right() {
        Stream.of("shared/file", "private", teamFolder + "common").forEach(path -> write(ada, path));
        shareWithBob("shared/");
        Stream.of("shared/file", teamFolder + "common")
                .forEach(path -> patch(bob, path, "set", FAVOURITE).is(207));
        patch(ada, "private", "set", FAVOURITE).is(207);
        assertThat(favourites(bob, "")).hasSize(2);

        removeBobFromGroup();
        assertThat(ada.move("shared/file", "file")).isEqualTo(201);

        assertThat(favourites(bob, "")).isEmpty();
        write(ada, "shared/new");
        assertThat(favourites(limitedTo("shared/"), "")).isEmpty();
        patch(limitedTo("shared/"), "new", "set", FAVOURITE).is(403);
    }

    @Test
    void at_the_limit_only_lost_favourites_make_room() {
        Stream.of("many/first", "last").forEach(path -> write(ada, path));
        node.directory().execute("""
                WITH made AS (
                    INSERT INTO directory.entry (space, parent, key, stored_at)
                    SELECT space, entry, number || '/', now() FROM directory.entry, generate_series(1, %d) AS number
                     WHERE entry = %s RETURNING entry)
                INSERT INTO directory.favourite SELECT account, entry FROM made, directory.account WHERE name = '%s'"""
                .formatted(Favourites.MAX_COUNT, ada.property("many/", "oc:fileid"), ada.name()));

        patch(ada, "last", "set", FAVOURITE).is(507);
        ada.files().delete("many/7/").is(204);
        patch(ada, "last", "set", FAVOURITE).is(207);
        assertThat(favourites(ada, "")).hasSize(Favourites.MAX_COUNT).contains("last");
    }

    @Test
    void other_properties_are_stored_and_other_rules_are_refused() {
        write(ada, "file");
        String other = "<x:colour xmlns:x='urn:x'>red</x:colour>";

        patch(ada, "file", "set", other + FAVOURITE).is(400);
        patch(ada, "file", "set", other).is(207);
        patch(ada, "missing", "set", FAVOURITE).is(404);
        assertThat(ada.propfind(ada.base() + "file", "0", "x:colour xmlns:x='urn:x'").text()).contains(">red<");
        report(ada, "", "<oc:systemtag>1</oc:systemtag>").is(400);
    }

    private static Reply patch(SyncApp app, String path, String instruction, String properties) {
        return app.files().call("PROPPATCH", encoded(path),
                "<d:propertyupdate %s><d:%s><d:prop>%s</d:prop></d:%2$s></d:propertyupdate>"
                        .formatted(NAMESPACES, instruction, properties).getBytes(UTF_8));
    }

    private static List<String> favourites(SyncApp app, String folder) {
        return paths(app, report(app, folder, FAVOURITE));
    }

    private static Reply report(SyncApp app, String folder, String rule) {
        return app.files().call("REPORT", folder, """
                <oc:filter-files %s><d:prop><oc:id/></d:prop><oc:filter-rules>%s</oc:filter-rules></oc:filter-files>"""
                .formatted(NAMESPACES, rule).getBytes(UTF_8));
    }
}

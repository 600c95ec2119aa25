package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

class TrashRoutesTest extends TwoPeople {
    private static final String LOCATION = "nc:trashbin-original-location";

    @Test
    void one_trash_has_the_own_space_and_the_groups() {
        Stream.of("a/file", "folder/inner", "moved", teamFolder + "common").forEach(path -> write(ada, path));
        assertThat(ada.move("moved", teamFolder + "moved")).isEqualTo(201);
        Stream.of("a/file", "folder", teamFolder + "common").forEach(this::delete);
        ada.property("", "d:getetag");  // brings the sizes up to date

        assertThat(urls(ada)).containsOnlyKeys("a/file", "folder", teamFolder + "common");
        assertThat(urls(bob)).containsOnlyKeys(teamFolder + "common");
        assertThat(SyncApp.properties(ada.propfind(trash(ada), "1", "oc:size"), "oc:size").values())
                .contains("6", "12");

        assertThat(restore(bob, urls(bob).get(teamFolder + "common"))).isEqualTo(201);
        assertThat(restore(ada, urls(ada).get("folder"))).isEqualTo(201);
        assertThat(ada.files().read("folder/inner")).isEqualTo("folder/inner");
        assertThat(ada.list(teamFolder, "oc:id")).containsOnlyKeys("common", "moved");

        write(ada, "a/file", new byte[1], 1);
        assertThat(restore(ada, urls(ada).get("a/file"))).isEqualTo(409);
        assertThat(ada.files().get("a/file").bytes()).hasSize(1);
    }

    @Test
    void neither_an_app_password_nor_an_editor_can_delete_for_good() {
        Stream.of("a", "b", teamFolder + "c").peek(path -> write(ada, path)).forEach(this::delete);

        ada.client().delete(urls(ada).get("a")).is(403);
        ada.client().delete(trash(ada)).is(403);
        assertThat(urls(ada)).hasSize(3);

        ada.browser().delete(urls(ada).get("a")).is(204);
        assertThat(urls(ada)).containsOnlyKeys("b", teamFolder + "c");
        ada.browser().delete(urls(ada).get(teamFolder + "c")).is(403);
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + ada.name() + "?role=manager");
        ada.browser().delete(trash(ada)).is(204);
        assertThat(urls(ada)).isEmpty();
    }

    @Test
    void shares_former_members_and_limited_passwords_get_nothing() {
        TestFiles.share(ada.browser(), ada.name() + "/", "With", bob.name(), "Rights", List.of("read", "delete"));
        Stream.of("shared/file", teamFolder + "common").peek(path -> write(ada, path)).forEach(this::delete);
        removeBobFromGroup();

        assertThat(urls(bob)).isEmpty();
        for (String url : urls(ada).values()) {
            assertThat(restore(bob, url)).isEqualTo(404);
            assertThat(restore(bob, url.replace(trash(ada), trash(bob)))).isEqualTo(404);
        }
        limitedTo("shared/").propfind(trash(ada), "1", LOCATION).is(403);
    }

    @Test
    void a_deleted_folder_opens_at_any_depth_and_gives_back_its_parts() {
        String top = teamFolder + "old/";
        Stream.of("a", "a b/50% ü#", "a b/deep/c", "a b/stays/d").forEach(path -> write(ada, top + path));
        String id = ada.property(top + "a b/50% ü#", "oc:fileid");
        long used = used();
        delete(top);
        String item = urls(bob).get(teamFolder + "old");

        assertThat(inside(bob, item)).containsExactly(Map.entry(item + "a", top + "a"),
                Map.entry(item + "a b/", top + "a b"));
        assertThat(inside(bob, item + "a b")).containsOnlyKeys(item + "a b/50% ü#", item + "a b/deep/",
                item + "a b/stays/");
        bob.propfind(item + "a/", "0", LOCATION).is(404);
        bob.client().delete(item + "a").is(403);
        assertThat(restore(bob, encoded(item + "a b/50% ü#"))).isEqualTo(201);
        assertThat(restore(bob, encoded(item + "a b/50% ü#"))).isEqualTo(404);
        assertThat(restore(bob, encoded(item + "a b/deep/"))).isEqualTo(201);

        assertThat(ada.list(top + "a b/", "oc:fileid")).hasSize(2).containsEntry("50% ü#", id).containsKey("deep/");
        assertThat(inside(bob, item + "a b/")).containsOnlyKeys(item + "a b/stays/");
        assertThat(restore(bob, item)).isEqualTo(201);
        assertThat(ada.files().read(encoded(top + "a b/stays/d"))).isEqualTo(top + "a b/stays/d");
        assertThat(used()).isEqualTo(used);
    }

    @Test
    void a_part_of_a_deleted_folder_replaces_nothing_and_needs_the_right_to_add() {
        Stream.of("old/a", "old/b").forEach(path -> write(ada, teamFolder + path));
        delete(teamFolder + "old");
        String item = urls(bob).get(teamFolder + "old");
        write(ada, teamFolder + "old/a", new byte[1], 1);

        assertThat(restore(bob, item + "a")).isEqualTo(409);
        assertThat(inside(bob, item)).hasSize(2);
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + bob.name() + "?role=viewer");
        assertThat(restore(bob, item + "b")).isEqualTo(404);
        assertThat(ada.list(teamFolder + "old/", "oc:size")).containsExactly(Map.entry("a", "1"));
    }

    private long used() {
        return node.directory().number("SELECT directory.used_bytes(space, account) FROM directory.space "
                + "WHERE name = '" + team + "'");
    }

    /** Returns the former path of each entry of a deleted folder, by its decoded URL. */
    private static Map<String, String> inside(SyncApp app, String url) {
        Map<String, String> all = SyncApp.properties(app.propfind(encoded(url), "1", LOCATION), LOCATION);
        all.remove(all.keySet().iterator().next());
        return all;
    }

    private void delete(String path) {
        ada.files().delete(encoded(path)).is(204);
    }

    private static String trash(SyncApp app) {
        return "/remote.php/dav/trashbin/" + app.name() + "/trash/";
    }

    /** Returns the URL of each item by its former path. */
    private static Map<String, String> urls(SyncApp app) {
        return SyncApp.properties(app.propfind(trash(app), "1", LOCATION), LOCATION).entrySet().stream().skip(1)
                .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    }

    private static int restore(SyncApp app, String url) {
        return app.client().with("Destination", trash(app).replace("/trash/", "/restore/name")).status("MOVE", url);
    }
}

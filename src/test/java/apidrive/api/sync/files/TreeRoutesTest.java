package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.http.FileUrl.encoded;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.common.sql.Database;
import apidrive.directory.base.right.Caller;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

/** The files of a sync app. */
class TreeRoutesTest extends TwoPeople {
    private static final String TAG = "d:getetag";
    private static final String LETTERS = "oc:permissions";

    @Test
    void a_file_keeps_its_id_date_and_checksum() {
        String sha1 = "SHA1:fe05bcdcdc4928012781a5f1a2a77cbb5398e106";
        Reply put = ada.files().put("a.txt", "one", "X-OC-Mtime", "1600000000.5", "OC-Checksum", sha1).is(201);
        String id = put.header("OC-FileId");

        assertThat(put.header("X-OC-MTime")).isEqualTo("accepted");
        assertThat(ada.property("a.txt", TAG)).isEqualTo(put.header("OC-ETag"));
        assertThat(ada.property("a.txt", "oc:checksums")).contains(sha1);
        assertThat(ada.files().get("a.txt").header("Last-Modified")).isEqualTo("Sun, 13 Sep 2020 12:26:40 GMT");
        ada.files().put("a.txt", "two", "OC-Checksum", sha1).is(422);
        ada.files().put("a.txt", "two", "If-Match", "\"older\"").is(412);
        ada.files().put("a.txt", "two", "If-Match", put.header("ETag")).is(204);
        assertThat(ada.move("a.txt", teamFolder + "b.txt")).isEqualTo(201);
        assertThat(bob.list(teamFolder, "oc:id")).containsOnly(entry("b.txt", id));
        assertThat(bob.browser().read(FILES + team + "/b.txt?version=1")).isEqualTo("one");
    }

    @Test
    void depth_infinity_lists_own_files_groups_and_shares() {
        write(bob, "own/deep/a");
        write(bob, teamFolder + "plans/b");
        write(ada, "shared/deep/c");
        write(ada, "secret");
        shareWithBob("shared/");
        String share = "shared/";

        assertThat(paths(bob, bob.propfind(bob.base(), "infinity", TAG))).containsExactlyInAnyOrder("", "own/",
                "own/deep/", "own/deep/a", teamFolder, teamFolder + "plans/", teamFolder + "plans/b", share,
                share + "deep/", share + "deep/c");
    }

    @Test
    void the_listing_of_a_tree_fails_if_a_folder_in_it_is_moved() {
        write(ada, "top/inner/a");
        Database database = new Database(node.directory().runner());
        PersonalTree tree = new PersonalTree(database, new Caller(ada.name(), "127.0.0.1/32", false,
                Optional.of(new Accounts(database).get(ada.name()).id()), Optional.empty(), List.of()));

        assertThatThrownBy(() -> tree.forEachBelow(tree.get("top/"), entry -> ada.move(entry.path(), "moved/")))
                .matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void a_date_that_the_app_would_refuse_is_shown_as_the_nearest_other() {
        ada.files().put("early", "x", "X-OC-Mtime", "-1").is(201);
        ada.files().put("late", "x", "X-OC-Mtime", "99999999999").is(201);

        assertThat(ada.list("", "d:getlastmodified")).contains(entry("early", "Thu, 01 Jan 1970 00:00:01 GMT"),
                entry("late", "Sun, 07 Feb 2106 06:28:14 GMT"));
    }

    @Test
    void a_change_gives_new_tags_to_exactly_the_folders_above_it() {
        Stream.of("a/b/file", "c/file").forEach(path -> ada.browser().write(FILES + team + "/" + path, "one"));
        List<String> above = List.of("", teamFolder, teamFolder + "a/", teamFolder + "a/b/");
        String beside = bob.property(teamFolder + "c/", TAG);

        for (String folder : above) {
            String before = bob.property(folder, TAG);
            assertThat(bob.property(folder, TAG)).isEqualTo(before);
            ada.browser().write(FILES + team + "/a/b/file", "changed " + folder);
            assertThat(bob.property(folder, TAG)).isNotEqualTo(before);
        }
        assertThat(bob.property(teamFolder + "c/", TAG)).isEqualTo(beside);
    }

    @Test
    void the_top_gets_a_new_tag_when_a_share_or_a_group_comes_or_goes() {
        store(ada, "above/shared/file");
        Set<String> tags = new HashSet<>(Set.of(bob.property("", TAG)));

        share("above/shared/", "read");
        assertThat(tags.add(bob.property("", TAG))).isTrue();
        admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + bob.name());
        assertThat(tags.add(bob.property("", TAG))).isTrue();
        assertThat(ada.files().status("DELETE", "above")).isEqualTo(204);
        assertThat(tags.add(bob.property("", TAG))).isTrue();
        assertThat(bob.list("", TAG)).isEmpty();
    }

    @Test
    void rights_that_come_with_a_group_give_a_new_tag() {
        store(ada, "shared/inner/file");
        admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + bob.name());
        share("shared/", "read");
        TestFiles.share(ada.browser(), ada.name() + "/shared/inner/", "With", team, "Rights", List.of("change"));
        String before = bob.property("shared/", TAG);

        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + bob.name());

        assertThat(bob.property("shared/", TAG)).isNotEqualTo(before);
    }

    @Test
    void the_letters_follow_the_rights() {
        Stream.of("read/file", "read/inner/file", "plan.odt", "inbox/file").forEach(path -> store(ada, path));
        store(bob, "own");
        share("read/", "read");
        share("read/inner/", "read", "add", "change", "delete");
        share("plan.odt", "read", "change", "delete");
        share("inbox/", "add");

        assertThat(bob.list("", LETTERS)).containsOnly(entry("own", "RGDNVW"), entry(teamFolder, "RGDNVCK"),
                entry("read/", "SGDNV"), entry("plan.odt", "SGDNVW"));
        assertThat(bob.list("read/", LETTERS))
                .containsOnly(entry("file", "SG"), entry("inner/", "SGDNVCK"));
        assertThat(bob.files().write(encoded("read/file"), "no")).isEqualTo(403);
        assertThat(bob.files().write(encoded("plan.odt"), "yes")).isEqualTo(204);
        assertThat(ada.files().read("plan.odt")).isEqualTo("yes");
    }

    @Test
    void no_two_entries_have_the_same_name() {
        Stream.of("a/Docs/file", "b/docs/file").forEach(path -> store(ada, path));
        Stream.of("a/Docs/", "b/docs/").forEach(path -> share(path, "read"));
        Stream.of(teamFolder + "own", "twin", "twin/inner").forEach(path -> store(bob, path));

        Map<String, String> ids = bob.list("", "oc:id");

        assertThat(ids.keySet().stream().map(name -> name.replace("/", "").toLowerCase(Locale.ROOT)))
                .hasSize(6).doesNotHaveDuplicates();
        ids.forEach((name, id) -> assertThat(bob.property(name.replace("/", ""), "oc:id")).isEqualTo(id));
        assertThat(bob.list(teamFolder, TAG)).containsOnlyKeys("own");
    }

    @Test
    void a_share_with_an_empty_or_long_name_gets_one_that_the_app_accepts() {
        String longest = "\u4e2d".repeat(85);
        Stream.of("a//file", longest + "/file", "a/" + longest).forEach(path -> store(ada, path));
        Stream.of("a//", longest + "/", "a/" + longest).forEach(path -> share(path, "read"));

        assertThat(bob.list("", TAG).keySet()).hasSize(4)
                .allSatisfy(name -> assertThat(name.replace("/", "").getBytes(UTF_8)).hasSizeLessThan(255));
        assertThat(bob.files().read(encoded(ada.name() + "/file"))).isEqualTo("a//file");
    }

    @Test
    void an_encrypted_space_is_left_out_but_the_groups_of_its_owner_sync() {
        String upload = "/remote.php/dav/uploads/" + ada.name() + "/1/";
        store(ada, "stands-for-an-encrypted-name");
        encrypt(ada.name());

        assertThat(ada.list("", TAG)).containsOnlyKeys(teamFolder);
        assertThat(ada.property("", LETTERS)).doesNotContain("C", "K");
        assertThat(ada.files().put("plain", "x").text()).contains("encrypted");
        ada.client().call("MKCOL", upload, null).is(201);
        ada.client().put(upload + "1", "large").is(201);
        ada.client().with("Destination", ada.base() + encoded(teamFolder) + "a").call("MOVE", upload + ".file", null)
                .is(201);
        assertThat(bob.files().read(encoded(teamFolder) + "a")).isEqualTo("large");
        encrypt(team);
        assertThat(bob.list("", TAG)).isEmpty();
    }

    @Test
    void a_listing_that_fails_after_its_start_never_ends_as_a_shorter_one() {
        store(ada, "own");
        node.directory().execute("""
                UPDATE directory.right SET is_recursive = false
                 WHERE space = (SELECT space FROM directory.space WHERE name = '%s')""".formatted(team));

        try {
            assertThat(ada.propfind(ada.base(), "1", TAG).status()).isNotEqualTo(207);
        } catch (UncheckedIOException _) {
            assertThat(ada.property("own", TAG)).as("only that connection was closed").isNotEmpty();
        }
    }

    @Test
    void a_share_that_ends_during_a_listing_is_left_out() throws IOException {
        store(ada, "shared/file");
        share("shared/", "read");
        Database database = new Database(node.directory().runner());
        PersonalTree tree = new PersonalTree(database, new Caller(bob.name(), "127.0.0.1/32", false,
                Optional.of(new Accounts(database).get(bob.name()).id()), Optional.empty(), List.of()));
        TreeEntry top = tree.get("");
        List<String> paths = new ArrayList<>();

        ada.files().delete("shared").is(204);
        tree.forEachChild(top, child -> paths.add(child.path()));

        assertThat(paths).containsExactly(teamFolder);
    }

    @Test
    void no_folder_begins_with_a_byte_order_mark() {
        store(ada, "\uFEFFa/\uFEFFb/file");
        share("\uFEFFa/", "read");

        String top = "_\uFEFFa/";
        String inner = bob.list(top, TAG).keySet().iterator().next();

        assertThat(inner).startsWith("_\uFEFFb (folder ");
        assertThat(bob.list(top + inner, TAG)).containsOnlyKeys("file");
    }

    @Test
    void a_move_replaces_nothing_unless_it_says_so() {
        Stream.of("a", "b", "c/file", "d/file").forEach(path -> store(ada, path));

        assertThat(List.of(ada.move("a", "b"), ada.move("c", "d"))).containsOnly(412);
        assertThat(ada.files().with("Overwrite", "T", "Destination", ada.base() + "b").status("MOVE", "a"))
                .isEqualTo(204);
    }

    @Test
    void a_limited_credential_syncs_only_its_folder() {
        Stream.of("photos/a", "secret").forEach(path -> store(ada, path));
        String password = TestAccounts.credential(ada.browser(), "app-password", "Space", ada.name(),
                "Path", "photos/", "Access", "add");
        SyncApp limited = new SyncApp(ada.name(), ada.browser(), ada.client().signedOut().basic(password));

        assertThat(limited.list("", LETTERS)).containsOnly(entry("a", "G"));
        assertThat(limited.files().write("b", "new")).isEqualTo(201);
        assertThat(ada.list("photos/", TAG)).containsOnlyKeys("a", "b");
    }

    @Test
    void the_tree_of_another_person_and_a_missing_folder_are_errors() {
        store(ada, "file");

        assertThat(bob.propfind(ada.base(), "1", TAG).status()).isEqualTo(404);
        assertThat(bob.propfind(bob.base() + "missing/", "1", TAG).status()).isEqualTo(404);
        assertThat(TestClient.of(node).status("PROPFIND", "/remote.php/dav/files//")).isEqualTo(401);
    }

    @Test
    void a_download_has_the_stored_bytes_whatever_their_encoding() throws IOException {
        byte[] packed = TestFiles.gzip(new byte[100]);
        ada.browser().put(FILES + ada.name() + "/packed", packed, "Content-Encoding", "gzip").is(201);

        Reply download = ada.files().get("packed");

        assertThat(download.headers().map()).doesNotContainKey("Content-Encoding");
        assertThat(download.bytes()).isEqualTo(packed);
    }

    @Test
    void a_client_cannot_set_a_property_that_apps_obey() {
        store(ada, "file");
        ada.files().call("PROPPATCH", "file", """
                <propertyupdate xmlns="DAV:"><set><prop><downloadURL xmlns="http://owncloud.org/ns">http://127.0.0.2/
                </downloadURL></prop></set></propertyupdate>""".getBytes(UTF_8));

        assertThat(ada.property("file", "oc:downloadURL")).isEmpty();
    }

    @Test
    void an_upload_creates_its_folders_only_on_request() {
        ada.files().put("a/b/photo.jpg", "x").is(409);
        ada.files().put("a/b/photo.jpg", "x", "X-NC-WebDAV-Auto-Mkcol", "1").is(201);

        assertThat(ada.files().call("MKCOL", "a/c", null).is(201).header("OC-FileId"))
                .isEqualTo(ada.property("a/c", "oc:id"));
    }

    private static void encrypt(String space) {
        new Database(node.directory().superuser())
                .update("UPDATE directory.space SET key_id = uuid_send(account) WHERE name = ?", space);
    }

    /** Writes through the native API, which also takes the names that a sync app could not send. */
    private static void store(SyncApp owner, String path) {
        owner.browser().put(FILES + owner.name() + "/" + encoded(path), path).is(201);
    }

    private void share(String path, String... rights) {
        TestFiles.share(ada.browser(), ada.name() + "/" + path, "With", bob.name(), "Rights", List.of(rights));
    }
}

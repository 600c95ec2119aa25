package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada shares her folder Project with Bob, who arranges it and their group in his tree. */
class MountsTest extends TwoPeople {
    private static final String TAG = "d:getetag";
    private static final String MOUNTS = "/api/drive/mounts";

    private final String ofBob = FILES + bob.name() + "/";

    @BeforeEach
    void shareProject() {
        write(ada, "Project/plan");
        shareForEditing("Project/");
        write(bob, "Work/Clients/own");
    }

    @Test
    void a_group_gets_its_display_name_once() {
        TestAccounts.createGroup(admin, "k-" + bob.name(), bob.name() + ":viewer");
        admin.ok("PUT", "/api/admin/accounts/k-" + bob.name(), "DisplayName", "Köln / 北京");
        assertThat(names("")).contains("Köln - 北京/");

        admin.ok("PUT", "/api/admin/accounts/k-" + bob.name(), "DisplayName", "Bonn");
        assertThat(ada.move("Project", "Renamed")).isEqualTo(201);

        assertThat(names("")).containsOnly("Köln - 北京/", "Project/", "Work/", teamFolder);
    }

    @Test
    void a_new_share_takes_no_name_that_an_app_may_use() {
        Stream.of("a/project/file", "b/Project/file", "work/file", "Old/file", "Photos/file", "a/n.txt", "b/n.txt")
                .forEach(path -> write(ada, path));
        write(bob, "Old/file");
        bob.files().delete("Old").is(204);
        String from = " (from " + ada.name() + ")";

        Stream.of("a/project/", "b/Project/", "work/", "Old/", "Photos/", "a/n.txt", "b/n.txt")
                .forEach(this::shareWithBob);

        assertThat(names("")).containsOnly(teamFolder, "Work/", "Project/", "project" + from + "/", "Project (2)/",
                "work" + from + "/", "Old" + from + "/", "Photos" + from + "/", "n.txt", "n" + from + ".txt");
    }

    @Test
    void requests_at_the_same_time_give_a_share_one_name() {
        write(ada, "Other/file");
        shareWithBob("Other/");

        assertThat(IntStream.range(0, 8).parallel().mapToObj(_ -> names("")))
                .containsOnly(Set.of(teamFolder, "Work/", "Project/", "Other/"));
    }

    @Test
    void edits_in_a_share_that_was_filed_away_reach_its_owner() {
        assertThat(bob.move("Project", "Work/Clients/Ada")).isEqualTo(201);

        assertThat(bob.files().write("Work/Clients/Ada/plan", "edited")).isEqualTo(204);
        assertThat(ada.files().read("Project/plan")).isEqualTo("edited");
        assertThat(bob.property("Work/Clients/Ada/", "oc:fileid")).isEqualTo(ada.property("Project/", "oc:fileid"));
        assertThat(paths(bob, bob.propfind(bob.base(), "infinity", TAG))).containsOnly("", teamFolder, "Work/",
                "Work/Clients/", "Work/Clients/own", "Work/Clients/Ada/", "Work/Clients/Ada/plan");
    }

    @Test
    void the_folders_above_a_mount_get_new_tags_with_it() {
        write(bob, "Beside/file");
        bob.move("Project", "Work/Clients/Project");
        String beside = bob.property("Beside/", TAG);
        Set<String> tags = new HashSet<>();
        List<Runnable> changes = List.of(() -> { }, () -> ada.files().write("Project/plan", "new"),
                () -> bob.move("Work/Clients/Project", "Work/Clients/Ada"), () -> ada.files().delete("Project"));

        for (Runnable change : changes) {
            change.run();
            Stream.of("Work/Clients/", "Work/", "").forEach(path -> assertThat(tags.add(bob.property(path, TAG)))
                    .as(path).isTrue());
            assertThat(bob.list("", TAG)).containsEntry("Work/", bob.property("Work/", TAG));
        }
        assertThat(bob.property("Beside/", TAG)).isEqualTo(beside);
    }

    @Test
    void a_mount_follows_its_folder_but_is_never_copied_or_deleted_with_it() {
        bob.move("Project", "Work/Clients/Project");
        bob.move(teamFolder, "Work/Team");

        bob.move("Work/Clients", "Clients");
        assertThat(names("Clients/")).containsOnly("own", "Project/");
        bob.files().with("Destination", bob.base() + "Copy").call("COPY", "Clients", null).is(201);
        assertThat(names("Copy/")).containsOnly("own");
        assertThat(bob.move("Clients", "Work/Team/Clients")).isEqualTo(201);
        assertThat(ada.list(teamFolder + "Clients/", TAG)).containsOnlyKeys("own");
        write(bob, "Team/file");
        bob.files().delete("Work").is(204);

        assertThat(names("")).containsOnly("Copy/", "Project/", "Team/", "Team (2)/");
        assertThat(ada.files().read("Project/plan")).isEqualTo("Project/plan");
    }

    @Test
    void a_mount_replaces_nothing_and_stays_in_the_own_space() {
        assertThat(Stream.of("Work", "Work/Clients/own", teamFolder, "").map(to -> bob.move("Project", to)))
                .containsOnly(409);
        assertThat(Stream.of(teamFolder + "Project", "Project/inner").map(to -> bob.move("Project", to)))
                .containsOnly(403);
        assertThat(bob.move("Project", "Missing/Project")).isEqualTo(404);
        assertThat(bob.files().with("Overwrite", "T", "Destination", bob.base() + "Project").status("MOVE", "Work"))
                .isEqualTo(403);
        assertThat(List.of(bob.files().status("DELETE", ""), bob.move("", "Top"))).containsOnly(403);
    }

    @Test
    void deleting_a_mount_declines_it_until_it_is_taken_back() {
        String project = id("Project");

        bob.files().delete("Project").is(204);
        bob.files().delete(encoded(teamFolder)).is(204);

        assertThat(names("")).containsOnly("Work/");
        assertThat(ada.files().read("Project/plan")).isEqualTo("Project/plan");
        assertThat(state(project)).isEqualTo("declined");

        write(bob, "Project/own");
        bob.browser().json("PUT", MOUNTS + "/" + project).is(204);
        assertThat(names("Project (2)/")).containsOnly("plan");
    }

    @Test
    void an_editor_cannot_rename_a_shared_file_away_to_save_it() {
        write(ada, "notes.txt");
        shareWithBob("notes.txt");

        assertThat(bob.move("notes.txt", "notes.txt~")).isEqualTo(403);
        assertThat(bob.move("notes.txt", "Work/notes.txt")).isEqualTo(201);
    }

    @Test
    void a_share_inside_a_declined_one_appears() {
        write(ada, "Project/Inner/file");
        shareWithBob("Project/Inner/");
        assertThat(names("")).doesNotContain("Inner/");

        bob.files().delete("Project").is(204);

        assertThat(names("")).contains("Inner/");
    }

    @Test
    void no_protocol_lists_a_mount_or_takes_its_name() {
        bob.move("Project", "Work/Project");

        assertThat(bob.browser().get(ofBob + "?recursive").text()).doesNotContain("Project");
        assertThat(bob.propfind("/dav/" + bob.name() + "/Work/", "1", TAG).text()).doesNotContain("Project");
        bob.browser().put(ofBob + "Work/Project/file", "x").is(409);
        bob.browser().put(ofBob + "Work/Project", "x").is(409);
        bob.browser().post(ofBob + "Work/Clients/?move=Work/Project/").is(409);
        bob.browser().post(ofBob + "Work/Clients/?copy=Work/Project/").is(409);
        bob.client().call("MKCOL", "/dav/" + bob.name() + "/Work/Project", null).is(409);
        bob.browser().put(ofBob + "Project/file", "x").is(201);
    }

    @Test
    void the_name_stays_taken_after_the_access_has_ended_until_it_is_freed() {
        assertThat(names("")).contains(teamFolder);
        String group = id(teamFolder.replace("/", ""));

        removeBobFromGroup();

        assertThat(names("")).doesNotContain(teamFolder);
        assertThat(state(group)).isEqualTo("ended");
        bob.files().call("MKCOL", teamFolder, null).is(409);
        bob.files().put(teamFolder + "edit", "x", "X-NC-WebDAV-Auto-Mkcol", "1").is(409);
        bob.browser().delete(MOUNTS + "/" + group).is(204);
        bob.files().call("MKCOL", teamFolder, null).is(201);
    }

    @Test
    void a_mount_returns_to_its_place_within_thirty_days() {
        bob.move(teamFolder, "Work/Team");

        for (int days : List.of(29, 31)) {
            removeBobFromGroup();
            assertThat(names("Work/")).containsOnly("Clients/");
            node.directory().execute("""
                    UPDATE directory.mount SET ended_at = ended_at - interval '%d days'
                     WHERE space = (SELECT space FROM directory.space WHERE name = '%s')"""
                    .formatted(days, bob.name()));
            names("");
            admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + bob.name());
            assertThat(names(days < 30 ? "Work/" : "")).contains(days < 30 ? "Team/" : teamFolder);
        }
    }

    @Test
    void a_folder_that_a_rewind_brings_back_displaces_the_mount() {
        node.directory().execute("""
                UPDATE directory.mount SET name = 'Work'
                 WHERE target = %s""".formatted(bob.property("Project/", "oc:fileid")));

        assertThat(names("Work/")).containsOnly("Clients/");
        assertThat(names("")).containsOnly("Work/", "Work (2)/", teamFolder);
    }

    @Test
    void a_limited_credential_and_another_person_change_no_mount() {
        String project = id("Project");
        SyncApp reader = new SyncApp(bob.name(), bob.browser(), bob.client().signedOut()
                .basic(TestAccounts.credential(bob.browser(), "app-password", "Access", "read")));

        assertThat(reader.property("Project/", "oc:permissions")).isEqualTo("SG");
        assertThat(List.of(reader.move("Project", "Other"), reader.files().status("DELETE", "Project")))
                .containsOnly(403);
        ada.browser().delete(MOUNTS + "/" + project).is(404);
        bob.browser().json("PUT", MOUNTS + "/" + project, "Folder", ada.name() + "/").is(403);
        assertThat(Stream.of("", "a/b", "..").map(name ->
                bob.browser().json("PUT", MOUNTS + "/" + project, "Name", name).status())).containsOnly(400);
    }

    @Test
    void a_later_share_with_the_same_number_takes_over_no_mount() {
        SyncApp eve = eveWithCopyOfAdasPlans();
        shareForEditing("Plans/");
        names("");

        shareForEditing(eve, "Plans/");

        assertThat(targets("Plans")).containsExactly(ada.name() + "/Plans/");
        write(bob, "Plans/secret");
        assertThat(ada.files().read("Plans/secret")).isEqualTo("Plans/secret");
    }

    @Test
    void an_older_share_with_the_same_number_takes_over_no_mount() {
        SyncApp eve = eveWithCopyOfAdasPlans();
        shareForEditing(eve, "Plans/");
        eve.files().delete("Plans/").is(204);
        shareForEditing("Plans/");
        names("");

        restoreFromTrash(eve, eve.name());

        assertThat(targets("Plans")).containsExactly(ada.name() + "/Plans/");
    }

    @Test
    void a_share_with_the_number_of_an_ended_one_gets_another_name() {
        SyncApp eve = eveWithCopyOfAdasPlans();
        shareForEditing("Plans/");
        names("");
        ada.files().delete("Plans/").is(204);

        shareForEditing(eve, "Plans/");

        assertThat(targets("Plans")).isEmpty();
        assertThat(targets("Plans (from " + eve.name() + ")")).containsExactly(eve.name() + "/Plans/");
    }

    @Test
    void a_share_with_the_number_of_an_ended_one_does_not_free_its_name() {
        SyncApp eve = eveWithCopyOfAdasPlans();
        shareForEditing("Plans/");
        names("");
        shareForEditing(eve, "Plans/");
        ada.files().delete("Plans/").is(204);
        names("");

        write(eve, "Other/Plans/file");
        shareForEditing(eve, "Other/Plans/");

        assertThat(state(id("Plans"))).isEqualTo("ended");
        bob.files().put("Plans/unsent", "secret").is(409);
    }

    @Test
    void a_folder_and_its_copy_each_have_a_mount_of_their_own() {
        SyncApp eve = eveWithCopyOfAdasPlans();
        shareForEditing("Plans/");
        names("");
        shareForEditing(eve, "Plans/");
        ada.files().delete("Plans/").is(204);
        names("");
        restoreFromTrash(ada, ada.name());

        assertThat(bob.move("Plans (from " + eve.name() + ")", "Copy")).isEqualTo(201);

        assertThat(names("")).contains("Plans/", "Copy/");
        assertThat(targets("Plans")).containsExactly(ada.name() + "/Plans/");
        assertThat(targets("Copy")).containsExactly(eve.name() + "/Plans/");
    }

    @Test
    void a_shared_folder_can_return_to_where_its_copy_had_a_mount() {
        write(ada, "Plans/file");
        shareForEditing("Plans/");
        names("");
        removeBobFromGroup();
        moveAndRestore(ada, ada.name(), "Plans/", team);
        shareForEditing("Plans/");
        names("");
        ada.files().delete("Plans/").is(204);

        ada.browser().post(FILES + teamFolder + "Plans/?move=Plans/&space=" + ada.name()).ok();

        assertThat(names("")).filteredOn(name -> name.startsWith("Plans")).hasSize(1);
    }

    @Test
    void a_share_with_the_same_number_does_not_pass_for_a_restricted_folder() {
        SyncApp manager = SyncApp.invite(admin, "manager");
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + manager.name() + "?role=manager");
        write(ada, "Staff/copied");
        moveAndRestore(ada, ada.name(), "Staff/", team);
        shareForEditing("Staff/");
        String group = manager.browser().json("POST", FILES + teamFolder + "Staff/?restrict", "Members", List.of())
                .ok().text("Group").orElseThrow();

        assertThat(names(teamFolder)).isEmpty();
        assertThat(names("Staff/")).containsOnly("copied");
        admin.ok("PUT", "/api/admin/accounts/" + group + "/members/" + bob.name());
        assertThat(targets("Staff")).containsExactlyInAnyOrder(ada.name() + "/Staff/", group + "/");
    }

    private SyncApp eveWithCopyOfAdasPlans() {
        SyncApp eve = SyncApp.invite(admin, "eve");
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + eve.name());
        write(eve, "Plans/copied");
        moveAndRestore(eve, eve.name(), "Plans/", team);
        ada.browser().post(FILES + teamFolder + "Plans/?move=Plans/&space=" + ada.name()).ok();
        return eve;
    }

    private List<String> targets(String name) {
        return bob.browser().get(MOUNTS).ok().documents("Mounts").stream()
                .filter(mount -> mount.text("Name").orElseThrow().equals(name))
                .flatMap(mount -> mount.text("Target").stream()).toList();
    }

    private Set<String> names(String folder) {
        return bob.list(folder, TAG).keySet();
    }

    private String id(String name) {
        return bob.browser().get(MOUNTS).ok().documents("Mounts").stream()
                .filter(mount -> mount.text("Name").orElseThrow().equals(name)).findFirst()
                .flatMap(mount -> mount.text("Id")).orElseThrow();
    }

    private String state(String id) {
        List<Document> mounts = bob.browser().get(MOUNTS).ok().documents("Mounts");
        return mounts.stream().filter(mount -> mount.text("Id").orElseThrow().equals(id)).findFirst()
                .flatMap(mount -> mount.text("State")).orElseThrow();
    }

    private void shareForEditing(String path) {
        shareForEditing(ada, path);
    }

    private void shareForEditing(SyncApp owner, String path) {
        TestFiles.share(owner.browser(), owner.name() + "/" + path, "With", bob.name(),
                "Rights", List.of("read", "add", "change", "delete"));
    }
}

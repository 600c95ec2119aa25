package apidrive.api.sync.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.api.sync.SyncedComputer;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestFiles;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bob arranges groups and shares on a computer with the real sync app. He may only read Ada's folder Rules. */
class MountsIT extends TwoPeople {
    @TempDir
    private Path home;
    private SyncedComputer laptop;
    private Path top;

    @BeforeEach
    void sync() throws IOException, InterruptedException {
        SyncedComputer.assumeInstalled();
        List.of("Rules/first", "Rules/inner/rule", "Project/plan", "Project/inner/other", teamFolder + "a",
                teamFolder + "inner/b").forEach(path -> write(ada, path));
        shareWithBob("Rules/");
        TestFiles.share(ada.browser(), ada.name() + "/Project/", "With", bob.name(),
                "Rights", List.of("read", "add", "change", "delete"));
        laptop = new SyncedComputer(node, home, bob.name(), TestAccounts.appPassword(bob.browser()));
        top = laptop.sync();
    }

    @Test
    void folders_that_are_filed_away_keep_syncing_without_a_download() throws Exception {
        Object before = Files.getAttribute(top.resolve("Rules/inner/rule"), "unix:ino");
        Files.createDirectory(top.resolve("Work"));
        Files.move(top.resolve("Project"), top.resolve("Work/Project"));
        Files.move(top.resolve("Rules"), top.resolve("Work/Our rules"));
        Files.writeString(top.resolve("Work/Project/plan"), "edited by Bob");
        laptop.sync();
        ada.files().write("Project/inner/other", "edited by Ada");
        bob.move("Work", "Office");
        laptop.sync();

        assertThat(ada.files().read("Project/plan")).isEqualTo("edited by Bob");
        assertThat(top.resolve("Office/Project/inner/other")).hasContent("edited by Ada");
        assertThat(Files.getAttribute(top.resolve("Office/Our rules/inner/rule"), "unix:ino")).isEqualTo(before);
        assertThat(bob.browser().get(TestFiles.FILES + bob.name() + "/Office/").ok().documents("Entries")).isEmpty();
    }

    @Test
    void unsent_files_do_not_follow_an_id_into_a_copy() throws Exception {
        SyncApp eve = SyncApp.invite(admin, "eve");
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + eve.name());
        write(eve, "Pay/inner/copied");
        moveAndRestore(eve, eve.name(), "Pay/", team);
        ada.browser().post(TestFiles.FILES + teamFolder + "Pay/?move=Pay/&space=" + ada.name()).ok();
        List<String> rights = List.of("read", "add", "change", "delete");
        TestFiles.share(ada.browser(), ada.name() + "/Pay/", "With", bob.name(), "Rights", rights);
        laptop.sync();
        Files.writeString(top.resolve("Pay/inner/secret"), "not sent yet");
        ada.files().delete("Pay/").is(204);
        TestFiles.share(eve.browser(), eve.name() + "/Pay/", "With", bob.name(), "Rights", rights);

        laptop.trySync();
        laptop.trySync();

        assertThat(eve.files().status("GET", "Pay/inner/secret")).isEqualTo(404);
        assertThat(top.resolve("Pay/inner/secret")).hasContent("not sent yet");
    }

    /** The journal has plain numbers, as that of 1.0.0-rc.1. With other ids, the edit would go to the old path. */
    @Test
    void pending_changes_on_both_sides_meet_by_the_ids_of_the_journal() throws Exception {
        List.of("Old/edited", "Old/same", "moved", "removed here", "removed there").forEach(path -> write(bob, path));
        laptop.sync();
        Object same = Files.getAttribute(top.resolve("Old/same"), "unix:ino");
        try (Stream<Path> journals = Files.list(top).filter(file -> file.toString().endsWith(".db"))) {
            assertThat(Files.readString(journals.findAny().orElseThrow(), ISO_8859_1)).contains("removed there")
                    .doesNotContain(bob.property("moved", "oc:id"));
        }
        Files.writeString(top.resolve("Old/edited"), "not sent yet");
        Files.move(top.resolve("moved"), top.resolve("Old/moved"));
        Files.delete(top.resolve("removed here"));
        bob.move("Old", "New");
        bob.files().delete("removed%20there").is(204);

        laptop.sync();
        laptop.sync();

        assertThat(bob.list("", "oc:id")).containsOnlyKeys("New/", "Project/", "Rules/", teamFolder);
        assertThat(bob.list("New/", "oc:id")).containsOnlyKeys("edited", "same", "moved");
        assertThat(bob.files().read("New/edited")).isEqualTo("not sent yet");
        assertThat(Files.getAttribute(top.resolve("New/same"), "unix:ino")).isEqualTo(same);
        assertThat(top.resolve("removed there")).doesNotExist();
    }

    @Test
    void deleting_a_mount_or_its_folder_deletes_no_file_of_the_others() throws Exception {
        Files.writeString(top.resolve("own"), "so that the app does not ask before it deletes everything");
        Files.move(top.resolve(team), Files.createDirectory(top.resolve("Work")).resolve(team));
        laptop.sync();
        delete("Work", "Project", "Rules");
        laptop.trySync();  // the app 3.7 also tries to restore what it may only read, and reports that it cannot
        laptop.sync();

        assertThat(bob.list("", "oc:id")).containsOnlyKeys("own", teamFolder);
        assertThat(top.resolve(team + "/inner/b")).exists();
        assertThat(ada.files().read("Project/inner/other")).isEqualTo("Project/inner/other");
    }

    @Test
    void a_mount_with_news_comes_back_when_it_is_deleted_and_can_then_be_deleted() throws Exception {
        Files.writeString(top.resolve("own"), "so that the app does not ask before it deletes everything");
        Files.move(top.resolve(team), Files.createDirectory(top.resolve("Work")).resolve(team));
        laptop.sync();
        List.of("Project/news", teamFolder + "news").forEach(path -> write(ada, path));

        delete("Work", "Project");
        laptop.trySync();  // reports what it was not allowed to delete
        laptop.sync();

        assertThat(ada.list("Project/", "oc:id")).containsOnlyKeys("news", "plan", "inner/");
        assertThat(ada.list(teamFolder, "oc:id")).containsOnlyKeys("news", "a", "inner/");
        Files.move(top.resolve(team), Files.createDirectory(top.resolve("Work")).resolve(team));
        laptop.sync();
        write(ada, teamFolder + "news that has arrived");
        Files.writeString(top.resolve("Project/plan"), "an own edit is no news");
        laptop.sync();
        delete("Work/" + team, "Project");
        laptop.sync();
        assertThat(paths(bob, bob.propfind(bob.base(), "infinity", "oc:id")))
                .noneMatch(path -> path.contains(team) || path.contains("Project"));
        assertThat(ada.files().read("Project/plan")).isEqualTo("an own edit is no news");
    }

    @Test
    void an_unsent_edit_of_a_restricted_folder_never_reaches_the_whole_group() throws Exception {
        List.of("A/Fees/list", "B/Pay/list").forEach(path -> write(ada, teamFolder + path));
        laptop.sync();
        for (String folder : List.of("A/Fees/", "B/Pay/")) {
            Files.writeString(top.resolve(teamFolder + folder + "list"), "secret");
            admin.ok("POST", TestFiles.FILES + teamFolder + folder + "?restrict", "Members", List.of(ada.name()));
        }
        assertThat(ada.move(teamFolder + "A/Fees", teamFolder + "A/Costs")).isEqualTo(201);
        ada.files().delete(teamFolder + "B").is(204);

        assertThat(List.of(laptop.trySync(), laptop.trySync())).contains(false);

        assertThat(bob.browser().read(TestFiles.FILES + teamFolder + "?recursive")).doesNotContain("list");
        assertThat(top.resolve(teamFolder + "B/Pay/list")).hasContent("secret");
        bob.browser().put(TestFiles.FILES + teamFolder + "A/Fees/", "").is(201);
    }

    @Test
    void unsent_edits_stay_on_the_computer_when_the_access_ends() throws Exception {
        Files.writeString(top.resolve(team + "/inner/b"), "edited");
        Files.writeString(top.resolve(team + "/new"), "new");
        removeBobFromGroup();

        assertThat(List.of(laptop.trySync(), laptop.trySync())).contains(false);

        assertThat(top.resolve(team + "/inner/b")).hasContent("edited");
        assertThat(top.resolve(team + "/new")).hasContent("new");
        assertThat(bob.list("", "oc:id")).containsOnlyKeys("Project/", "Rules/");
    }

    private void delete(String... folders) throws IOException {
        for (String folder : folders) {
            MoreFiles.deleteRecursively(top.resolve(folder), RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}

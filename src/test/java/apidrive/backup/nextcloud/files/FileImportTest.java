package apidrive.backup.nextcloud.files;

import static apidrive.backup.nextcloud.TestNextcloud.DATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.backup.Console;
import apidrive.backup.nextcloud.NextcloudImport;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.Cli;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files, versions and trash of a Nextcloud. Each test has its own Nextcloud, with one person. */
class FileImportTest {
    private static final AtomicInteger PEOPLE = new AtomicInteger();
    private static final long DELETED = 1_750_000_000;

    @Shared
    private static TestNode node;

    private final String uid = "mover" + PEOPLE.incrementAndGet();
    private final String home = uid + "/files/";
    private TestNextcloud nextcloud;
    private TestClient drive;

    @BeforeEach
    void install(@TempDir Path folder) {
        nextcloud = new TestNextcloud(folder);
        nextcloud.user(uid, TestNextcloud.hash("unused"));
        drive = TestAccounts.administrator(node).under("/api/drive/files/" + uid + "/");
    }

    @AfterEach
    void remove() throws SQLException {
        nextcloud.close();
    }

    @Test
    void files_arrive_with_their_names_bytes_and_dates() {
        byte[] large = Cli.bytes(700_000, 1);
        String odd = "Über uns [2026] 100% + a&b=c?;#\t.txt";
        nextcloud.file(home + "a/b/large.bin", large, 1_000_000_000);
        nextcloud.file(home + odd, "odd");
        nextcloud.file(home + "empty", "");
        nextcloud.folder(home + "Inbox");

        assertThat(nextcloud.importInto(node)).containsPattern("3  files").contains("The import is complete");

        assertThat(tree()).containsExactlyInAnyOrder("Inbox/", "a/", "a/b/", "a/b/large.bin", "empty", odd);
        assertThat(drive.get("a/b/large.bin").bytes()).isEqualTo(large);
        assertThat(drive.read(ServerUrl.encoded(odd))).isEqualTo("odd");
        assertThat(drive.get("a/b/large.bin?info").ok().text("ModifiedAt")).contains("2001-09-09T01:46:40Z");
    }

    @Test
    void versions_arrive_with_authors_and_times_and_stay_from_now_on() {
        long plan = nextcloud.file(home + "a/plan.txt", "third");
        nextcloud.file(uid + "/files_versions/a/plan.txt.v1600000000", "first");
        nextcloud.file(uid + "/files_versions/a/plan.txt.v1650000000", "second");
        nextcloud.sql("INSERT INTO oc_files_versions VALUES (?, 1600000000, ?::json), (?, 1650000000, '[]')", plan,
                "{\"author\":\"" + uid + "\",\"label\":\"Signed\"}", plan);

        assertThat(nextcloud.importInto(node)).contains("plan.txt: Signed");

        assertThat(drive.get("a/plan.txt?versions").ok().documents("Entries"))
                .extracting(one -> one.text("StoredAt").orElseThrow(), one -> one.text("ModifiedBy").orElse(""))
                .containsExactlyInAnyOrder(tuple(time(1_600_000_000), uid), tuple(time(1_650_000_000), ""),
                        tuple(time(DATE), ""));
        assertThat(drive.read("a/plan.txt?version=1")).isEqualTo("first");
        assertThat(drive.read("a/plan.txt")).isEqualTo("third");
        assertThat(node.directory().number("SELECT peak FROM directory.space WHERE name = ?", uid))
                .as("the history has room in the budget").isGreaterThanOrEqualTo("firstsecondthird".length());
    }

    @Test
    void the_trash_arrives_with_its_paths_times_and_versions() {
        nextcloud.file(home + "a/old.txt", "has the same name");
        nextcloud.file(inTrash("a", "old.txt"), "deleted");
        nextcloud.file(uid + "/files_trashbin/versions/old.txt.v1600000000.d" + DELETED, "draft");
        nextcloud.file(inTrash(".", "Box") + "/in/note.txt", "note");
        nextcloud.file(uid + "/files_trashbin/versions/Box.d" + DELETED + "/in/note.txt.v1600000000", "first note");

        nextcloud.importInto(node);
        nextcloud.importInto(node);

        assertThat(tree()).containsExactly("a/", "a/old.txt");
        assertThat(trash()).extracting(item -> item.text("Path").orElseThrow())
                .containsExactlyInAnyOrder("a/old.txt", "Box/");
        assertThat(trash()).allSatisfy(item -> {
            assertThat(item.text("DeletedAt")).contains(time(DELETED));
            assertThat(item.text("DeletedBy")).contains(uid);
            assertThat(Instant.parse(item.text("EndsAt").orElseThrow())).isAfter(node.now().plus(Duration.ofDays(29)));
        });
        drive.post("?restore=" + trashed("Box/")).ok();
        drive.post("?restore=" + trashed("a/old.txt") + "&to=back.txt").ok();
        assertThat(drive.read("Box/in/note.txt?version=1")).isEqualTo("first note");
        assertThat(drive.read("back.txt?version=1")).isEqualTo("draft");
    }

    @Test
    void a_second_run_brings_changes_moves_and_deletions() {
        List.of("a/1", "b/2", "outer/inner/3", "edited", "gone/4", "gone/saved", "deleted/5")
                .forEach(path -> nextcloud.file(home + path, path));
        nextcloud.importInto(node);
        String id = idOf("a/1");

        nextcloud.move(home + "a", home + "c");
        nextcloud.move(home + "b", home + "a");
        nextcloud.move(home + "c", home + "b");
        nextcloud.move(home + "outer/inner", home + "inner");
        nextcloud.move(home + "outer", home + "inner/outer");
        nextcloud.move(home + "gone/saved", home + "saved");
        nextcloud.delete(home + "gone");
        nextcloud.move(home + "deleted", inTrash(".", "deleted"));
        nextcloud.file(uid + "/files_versions/edited.v" + DATE, "edited");
        nextcloud.file(uid + "/files_versions/edited.v" + (DATE + 1), "once");
        nextcloud.file(home + "edited", "twice".getBytes(UTF_8), DATE + 2);
        nextcloud.file(home + "b/new", "new");
        nextcloud.importInto(node);

        assertThat(tree()).containsExactlyInAnyOrder("a/", "a/2", "b/", "b/1", "b/new", "edited", "inner/", "inner/3",
                "inner/outer/", "saved");
        assertThat(idOf("b/1")).isEqualTo(id);
        assertThat(List.of(1, 2, 3)).map(version -> drive.read("edited?version=" + version))
                .containsExactly("edited", "once", "twice");
        assertThat(trash()).extracting(item -> item.text("Path").orElseThrow())
                .containsExactlyInAnyOrder("gone/", "deleted/");
        node.directory().assertExactLedger();
    }

    @Test
    void a_folder_that_was_restored_in_nextcloud_comes_back() {
        nextcloud.file(inTrash(".", "Box") + "/in/note.txt", "note");
        nextcloud.importInto(node);

        nextcloud.move(uid + "/files_trashbin/files/Box.d" + DELETED, home + "Box");
        nextcloud.importInto(node);

        assertThat(drive.read("Box/in/note.txt")).isEqualTo("note");
    }

    @Test
    void a_run_without_changes_writes_nothing_and_keeps_what_people_did() {
        List.of("edited", "renamed", "deleted/1", "same").forEach(path -> nextcloud.file(home + path, path));
        nextcloud.importInto(node);
        drive.put("edited", "on the drive").ok();
        drive.put("added", "on the drive").ok();
        drive.post("renamed?move=other").ok();
        drive.post("deleted/?trash").ok();
        long changes = changes();

        assertThat(nextcloud.importInto(node)).contains(uid + "/edited", uid + "/renamed", uid + "/deleted/");

        assertThat(changes()).isEqualTo(changes);
        assertThat(tree()).containsExactlyInAnyOrder("added", "edited", "other", "same");
    }

    @Test
    void a_file_that_changed_on_both_sides_keeps_both_versions() {
        nextcloud.file(home + "plan", "old");
        nextcloud.importInto(node);
        drive.put("plan", "on the drive").ok();
        nextcloud.file(home + "plan", "in Nextcloud");

        assertThat(nextcloud.importInto(node)).contains("written both", uid + "/plan");

        assertThat(drive.read("plan")).isEqualTo("in Nextcloud");
        assertThat(drive.read("plan?version=2")).isEqualTo("on the drive");
    }

    @Test
    void no_rewind_goes_back_to_before_the_import() {
        nextcloud.file(home + "plan", "old");
        nextcloud.importInto(node);

        drive.post("?rewind=" + node.now().minus(Duration.ofHours(1))).is(400);
    }

    @Test
    void work_on_the_drive_stays_when_its_folder_goes_in_nextcloud() {
        List.of("gone/edited", "gone/same").forEach(path -> nextcloud.file(home + path, "old"));
        nextcloud.importInto(node);
        drive.put("gone/edited", "on the drive").ok();
        drive.put("gone/added", "on the drive").ok();
        nextcloud.delete(home + "gone");

        assertThat(nextcloud.importInto(node)).contains("people have worked", uid + "/gone/");

        assertThat(tree()).containsExactlyInAnyOrder("gone/", "gone/edited", "gone/added");
    }

    @Test
    void what_has_the_same_name_on_the_drive_gets_a_number() {
        nextcloud.file(home + "Shared/public", "public");
        nextcloud.importInto(node);
        List.of("Moved/private", "New/private", "new.txt").forEach(path -> drive.put(path, "private").ok());
        nextcloud.move(home + "Shared", home + "Moved");
        List.of("New/public", "new.txt").forEach(path -> nextcloud.file(home + path, "public"));

        assertThat(nextcloud.importInto(node)).contains(uid + "/Moved (2)/");

        assertThat(tree()).filteredOn(path -> !path.endsWith("/")).containsExactlyInAnyOrder("Moved/public",
                "Moved (2)/private", "New/public", "New (2)/private", "new.txt", "new (2).txt");
    }

    @Test
    void what_moves_into_a_restricted_folder_leaves_no_copy_in_the_open_trash() {
        String top = nextcloud.teamFolder(1, "Team of " + uid, true);
        nextcloud.group("all-" + uid, uid);
        nextcloud.sql("INSERT INTO oc_group_folders_groups VALUES (1, 31, ?, '')", "all-" + uid);
        nextcloud.sql("INSERT INTO oc_group_folders_acl VALUES (?, 'user', ?, 1, 0)",
                nextcloud.folder(top + "/Secret " + uid), uid);
        List.of("/oops", "/old/pay", "/old/junk").forEach(path -> nextcloud.file(top + path, path));
        nextcloud.importInto(node);
        nextcloud.move(top + "/oops", top + "/Secret " + uid + "/oops");
        nextcloud.move(top + "/old/pay", top + "/Secret " + uid + "/pay");
        nextcloud.delete(top + "/old");

        nextcloud.importInto(node);

        drive = drive.under("/api/drive/files/" + spaceOf("Team of " + uid) + "/");
        assertThat(trash()).hasSize(1);
        drive.post("?restore=" + trashed("old/")).ok();
        assertThat(tree()).containsExactly("old/", "old/junk");
        drive = drive.under("/api/drive/files/" + spaceOf("Secret " + uid) + "/");
        assertThat(tree()).containsExactly("oops", "pay");
    }

    @Test
    void the_comparison_finds_bytes_that_changed_behind_nextclouds_back() throws IOException {
        nextcloud.file(home + "plan", "old");
        nextcloud.importInto(node);
        Files.writeString(nextcloud.data(home + "plan"), "new");

        nextcloud.importInto(node);

        assertThat(drive.read("plan")).isEqualTo("new");
    }

    @Test
    void a_person_over_the_quota_arrives_whole_also_in_a_later_run() {
        nextcloud.sql("INSERT INTO oc_preferences VALUES (?, 'files', 'quota', '1 KB')", uid);
        nextcloud.file(home + "first", Cli.bytes(2_000, 1), DATE);
        nextcloud.importInto(node);
        nextcloud.file(home + "second", Cli.bytes(200_000, 2), DATE);

        nextcloud.importInto(node);

        assertThat(node.directory().usedBytes(uid)).isEqualTo(202_000);
        drive.put("third", "no room").is(507);
    }

    @Test
    void unreadable_and_encrypted_files_are_reported_and_an_earlier_copy_stays() throws IOException {
        nextcloud.file(home + "lost", "the last copy");
        nextcloud.importInto(node);
        Files.delete(nextcloud.data(home + "lost"));
        nextcloud.sql("UPDATE oc_filecache SET encrypted = 1 WHERE fileid IN (?, ?)",
                nextcloud.file(home + "sealed", "HBEGIN"), nextcloud.folder(home + "vault"));
        nextcloud.file(home + "vault/0a1b", "unreadable");

        Cli.Run run = nextcloud.run(node);

        assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(run.out()).contains("files/lost", "files/sealed", "files/vault", uid + ": the drive lacks");
        assertThat(tree()).containsExactly("lost", "vault/");
    }

    @Test
    void a_refused_file_fails_alone_and_arrives_in_the_next_run() {
        nextcloud.file(home + "locked", "old");
        nextcloud.importInto(node);
        TestClient owner = TestAccounts.reset(TestAccounts.administrator(node), uid).under(drive.uri("").getPath());
        owner.post("locked?lock").ok();
        nextcloud.file(home + "locked", "new");
        nextcloud.file(home + "other", "new");

        Cli.Run refused = nextcloud.run(node);
        assertThat(refused.code()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(refused.out()).contains(uid + "/locked: ");
        assertThat(drive.read("other")).isEqualTo("new");

        owner.post("locked?unlock").ok();
        nextcloud.importInto(node);
        assertThat(drive.read("locked")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void team_folders_arrive_in_both_layouts_and_the_trash_keeps_their_rules(boolean isSeparate) {
        String top = nextcloud.teamFolder(1, "Team of " + uid, isSeparate);
        String versions = isSeparate ? "__groupfolders/1/versions/" : "__groupfolders/versions/1/";
        String bin = isSeparate ? "__groupfolders/1/trash/" : "__groupfolders/trash/1/";
        nextcloud.group("all-" + uid, uid);
        nextcloud.sql("INSERT INTO oc_group_folders_groups VALUES (1, 31, ?, '')", "all-" + uid);
        nextcloud.sql("INSERT INTO oc_group_folders_acl VALUES (?, 'user', ?, 1, 0)",
                nextcloud.folder(top + "/Secret " + uid), uid);
        nextcloud.file(versions + nextcloud.file(top + "/prices", "new") + "/1600000000", "old");
        for (String path : List.of("open", "Secret " + uid + "/pay", "Renamed/unknown")) {
            String name = path.substring(path.indexOf('/') + 1);
            nextcloud.file(bin + name + ".d" + DELETED, name);
            nextcloud.sql("INSERT INTO oc_group_folders_trash VALUES (?, ?, ?, 1, ?, NULL)", name, path, DELETED, uid);
        }

        assertThat(nextcloud.importInto(node)).contains("Renamed/unknown");

        drive = drive.under("/api/drive/files/" + spaceOf("Team of " + uid) + "/");
        assertThat(drive.read("prices?version=1")).isEqualTo("old");
        assertThat(trash()).extracting(item -> item.text("Path").orElseThrow()).containsExactly("open");
        drive = drive.under("/api/drive/files/" + spaceOf("Secret " + uid) + "/");
        assertThat(trash()).extracting(item -> item.text("Path").orElseThrow()).containsExactly("pay");
    }

    @Test
    void a_rule_that_is_added_during_a_run_keeps_its_folder_from_the_group() throws Exception {
        String top = nextcloud.teamFolder(1, "Team of " + uid, true);
        try (Nextcloud source = nextcloud.open(); Target target = nextcloud.target(node)) {
            PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
            NextcloudImport begun = new NextcloudImport(source, target, new Console(nowhere, nowhere, true), false);
            nextcloud.file(top + "/New/secret", "secret");
            nextcloud.sql("INSERT INTO oc_group_folders_acl VALUES (?, 'user', ?, 1, 0)", nextcloud.id(top + "/New"),
                    uid);

            assertThat(begun.run()).isFalse();
        }
        drive = drive.under("/api/drive/files/" + spaceOf("Team of " + uid) + "/");
        assertThat(tree()).isEmpty();
    }

    @Test
    void a_new_person_with_the_name_of_a_deleted_one_does_not_get_that_account() {
        nextcloud.file(home + "diary", "private");
        nextcloud.importInto(node);
        nextcloud.sql("DELETE FROM oc_storages WHERE id = ?", "home::" + uid);
        assertThat(nextcloud.run(node).err()).as("the home is still on the disk").doesNotContain("is not the one");
        nextcloud.delete(uid);
        assertThat(nextcloud.run(node).err()).as("before the first sign-in").contains("is not the one", uid);

        nextcloud.home(uid);
        nextcloud.file(home + "welcome", "new");

        assertThat(nextcloud.run(node).code()).isEqualTo(ExitCode.FAILED);
        assertThat(tree()).containsExactly("diary");
    }

    /** Records an item of Nextcloud's trash, and returns the path that it must have. */
    private String inTrash(String folder, String name) {
        nextcloud.sql("INSERT INTO oc_files_trash VALUES (?, ?, ?, ?, ?)", name, uid, Long.toString(DELETED), folder,
                uid);
        return uid + "/files_trashbin/files/" + name + ".d" + DELETED;
    }

    private List<String> tree() {
        return tree("");
    }

    private List<String> tree(String folder) {
        List<Document> entries = drive.get(folder.replace(" ", "%20")).ok().documents("Entries");
        return entries.stream().<String>mapMulti((entry, paths) -> {
            String path = folder + entry.text("Name").orElseThrow();
            if (entry.text("Kind").orElseThrow().equals("folder")) {
                paths.accept(path + "/");
                tree(path + "/").forEach(paths);
            } else {
                paths.accept(path);
            }
        }).toList();
    }

    private List<Document> trash() {
        return drive.get("?trash").ok().documents("Entries");
    }

    private long trashed(String path) {
        return trash().stream().filter(item -> item.text("Path").orElseThrow().equals(path)).findFirst().orElseThrow()
                .number("Number").orElseThrow();
    }

    private String idOf(String path) {
        return drive.get(path + "?info").ok().text("Id").orElseThrow();
    }

    private long changes() {
        return node.directory().number("SELECT count(*) FROM directory.change JOIN directory.space USING (space) "
                + "WHERE name = ?", uid);
    }

    private static String spaceOf(String displayName) {
        return node.directory().texts("SELECT name FROM directory.account WHERE display_name = ?", displayName).get(0);
    }

    private static String time(long seconds) {
        return Instant.ofEpochSecond(seconds).toString();
    }
}

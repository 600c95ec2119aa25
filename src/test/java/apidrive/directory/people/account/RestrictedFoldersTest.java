package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_LOCKED;
import static apidrive.common.problem.Problem.REWIND_RUNNING;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.PageLimit;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.store.Location;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.log.ChangeFeed;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.rewind.Undo;
import apidrive.directory.files.space.Spaces;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada manages the group team, Bob is an editor there, and Eve a viewer. */
class RestrictedFoldersTest extends RowsOnly {
    private static final String MOUNTS = """
            SELECT space.name || '/' || COALESCE(located.path, '') || mount.name
              FROM directory.mount JOIN directory.space USING (space)
              LEFT JOIN directory.locate(space, parent) AS located ON true""";
    private static final String TABLES_OF_SPACES = """
            SELECT table_name::text FROM information_schema.columns JOIN information_schema.tables
                   USING (table_schema, table_name)
             WHERE table_schema = 'directory' AND column_name = 'space' AND table_type = 'BASE TABLE'""";

    private final Caller eve = person("eve");
    private final RestrictedFolders folders = new RestrictedFolders(directory, runner);
    private final Rewinds rewinds = new Rewinds(directory, runner);
    private final Members members = new Members(runner);

    @BeforeEach
    void createGroup() {
        new Accounts(runner)
                .create(new Accounts.Draft("team", Optional.empty(), true, false, Optional.empty()), ADMIN);
        members.set("team", "ada", GroupRole.MANAGER, ADMINISTRATOR.actor());
        members.set("team", "bob", GroupRole.EDITOR, ADMINISTRATOR.actor());
        members.set("team", "eve", GroupRole.VIEWER, ADMINISTRATOR.actor());
    }

    @AfterEach
    void checkRows() {
        database.assertExactLedger();
        assertThat(database.number("SELECT count(*) FROM directory.moved_entry")).isZero();
        assertThat(database.number("""
                SELECT count(*) FROM directory.pending_release JOIN directory.content ON content = pin""")).isZero();
    }

    @Test
    void ids_versions_and_roles_go_along_and_come_back() {
        put(bob, "team/a/Löhne/g/f", 1, 2);
        List<Long> ids = ids("team/a/Löhne/", "team/a/Löhne/g/", "team/a/Löhne/g/f");

        assertThat(restrict("team/a/Löhne/", "eve")).isEqualTo("team-lohne");

        assertThat(ids("team-lohne/", "team-lohne/g/", "team-lohne/g/f")).isEqualTo(ids);
        assertThat(sizes(eve, "team-lohne/g/f")).containsExactly(2L, 1L);
        assertThat(new Accounts(runner).get("team-lohne").displayName()).isEqualTo("Löhne");
        assertThat(members.of("team-lohne", ada.actor()).map(member -> member.name() + " " + member.role().text()))
                .containsExactly("ada manager", "eve viewer");
        assertThat(database.texts(MOUNTS)).containsExactly("team/a/Löhne");

        assertThat(folders.unrestrict(path("team-lohne/"), ada)).isEqualTo(path("team/a/Löhne/"));

        assertThat(ids("team/a/Löhne/", "team/a/Löhne/g/", "team/a/Löhne/g/f")).isEqualTo(ids);
        assertThat(sizes(bob, "team/a/Löhne/g/f")).containsExactly(2L, 1L);
        assertThat(new Accounts(runner).findByName("team-lohne")).isEmpty();
        assertThat(database.texts(MOUNTS)).isEmpty();
    }

    @Test
    void no_row_of_the_outer_group_keeps_a_name_or_a_content() {
        Stream.of("old/secret1", "old/secret2/secret3", "old/secret4/secret5", "secret6", "old/secret7/out", "keep")
                .forEach(name -> put(bob, "team/" + name, 7));
        trash.add(path("team/old/secret1"), bob, NONE);
        trash.add(path("team/old/secret4/secret5"), bob, NONE);
        directory.delete(path("team/old/secret4/"), ada, NONE, false);
        move(bob, "team/old/", "team/hr/");
        move(bob, "team/secret6", "team/hr/secret6");
        move(ada, "team/hr/secret7/out", "team/out");
        trash.add(path("team/hr/secret2/secret3"), bob, NONE);
        trash.add(path("team/hr/secret2/"), bob, NONE);
        put(bob, "team/hr/secret8", 7);
        move(ada, "team/hr/secret8", "ada/mine");
        assertThat(tablesOfTeamWith("secret")).contains("change", "entry", "file_read", "place", "trash");

        restrict("team/hr/");

        assertThat(tablesOfTeamWith("secret")).isEmpty();
        assertThat(database.number("SELECT count(*) FROM directory.content WHERE space = ?", space("team")))
                .isEqualTo(2);
        assertThat(trashOf("team-hr"))
                .containsOnly("secret1", "secret2/", "secret2/secret3", "secret4/secret5", "secret8");
        folders.unrestrict(path("team-hr/"), ada);
        assertThat(trashOf("team")).hasSize(5).allMatch(path -> path.startsWith("hr/secret"));
    }

    @Test
    void a_rewind_reaches_back_across_restricting_and_opening() {
        Stream.of("hr/edited", "hr/g/deleted", "hr/renamed", "other").forEach(name -> put(bob, "team/" + name, 1));
        Instant before = directory.now();
        put(bob, "team/hr/edited", 2);
        trash.add(path("team/hr/g/"), bob, NONE);
        move(bob, "team/hr/renamed", "team/hr/new");
        restrict("team/hr/");
        Instant restricted = directory.now();

        rewinds.start(path("team/"), before, ada);
        rewinds.start(path("team-hr/"), before, ada);

        assertThat(tree("team/")).containsExactly("other");
        assertThat(tree("team-hr/")).containsExactly("edited", "g/", "g/deleted", "renamed");
        assertThat(sizes(ada, "team-hr/edited")).containsExactly(1L, 2L, 1L);
        folders.unrestrict(path("team-hr/"), ada);
        rewinds.start(path("team/"), restricted, ada);
        assertThat(tree("team/")).containsExactly("hr/", "hr/edited", "hr/new", "other");
    }

    @Test
    void an_undo_in_each_group_takes_back_only_what_is_there() {
        Stream.of("hr/edited", "hr/deleted", "hr/g/out", "in", "other").forEach(name -> put(ada, "team/" + name, 1));
        Instant before = directory.now();
        Stream.of("hr/edited", "other").forEach(name -> put(bob, "team/" + name, 2));
        trash.add(path("team/hr/deleted"), bob, NONE);
        move(bob, "team/hr/g/out", "team/out");
        move(bob, "team/in", "team/hr/in");
        restrict("team/hr/");
        Undo ofBob = new Undo(bob.account().orElseThrow().toString(), Set.of(), false);

        rewinds.startUndo(path("team/"), before, ofBob, ada);

        assertThat(tree("team/")).containsExactly("other");
        assertThat(trashOf("team")).containsExactly("out");  // like all that came from another space
        assertThat(sizes(ada, "team-hr/edited")).containsExactly(2L, 1L);
        rewinds.startUndo(path("team-hr/"), before, ofBob, ada);
        assertThat(tree("team-hr/")).containsExactly("deleted", "edited", "g/");
        assertThat(trashOf("team-hr")).containsExactly("in");
        assertThat(sizes(ada, "team-hr/edited")).containsExactly(1L, 2L, 1L);
    }

    @Test
    void the_sizes_of_folders_are_right_at_once_and_after_the_next_fold() {
        put(bob, "team/a/hr/g/f", 1);
        put(bob, "team/a/hr/deleted", 2);
        put(bob, "team/a/other", 4);
        trash.add(path("team/a/hr/deleted"), bob, NONE);
        String totals = """
                SELECT concat_ws(' ', name, key, bytes) FROM directory.total JOIN directory.space USING (space)
                  LEFT JOIN directory.entry USING (space, entry)
                 WHERE name LIKE 'team%' AND (key IS NULL OR key IN ('/', 'trash/'))""";

        restrict("team/a/hr/");

        assertThat(database.texts(totals)).contains("team-hr / 1");
        Stream.of("team", "team-hr").forEach(space -> Fold.catchUp(runner, space));
        assertThat(database.texts(totals))
                .containsOnly("team / 4", "team trash/ 0", "team-hr / 1", "team-hr trash/ 2");
        folders.unrestrict(path("team-hr/"), ada);
        Fold.catchUp(runner, "team");
        assertThat(database.texts(totals)).containsOnly("team / 5", "team trash/ 2");
    }

    @Test
    void the_log_goes_along_with_the_new_paths() {
        put(bob, "team/a/hr/g/f", 1);
        move(bob, "team/a/hr/g/f", "team/a/hr/h");
        String log = """
                SELECT concat_ws(' ', position, action, old_path, path, cardinality(folders)) FROM directory.change
                 WHERE space = ? AND position > 0 ORDER BY position""";

        restrict("team/a/hr/");

        assertThat(database.texts(log, space("team-hr"))).containsExactly("1 write g/f 2", "2 move g/f h 1");
        folders.unrestrict(path("team-hr/"), ada);
        assertThat(database.texts(log, space("team")))
                .containsExactly("3 trash a/hr/ 2", "4 write a/hr/g/f 4", "5 move a/hr/g/f a/hr/h 3");
    }

    @Test
    void a_reader_of_the_feed_that_was_current_learns_of_the_removal() {
        put(bob, "team/hr/f", 1);
        put(bob, "team/other", 1);
        ChangeFeed feed = new ChangeFeed(runner);
        ChangeFeed.Cursor cursor = feed.read("team", bob, Optional.empty(), PageLimit.ofAnswer(9)).cursor();

        restrict("team/hr/");

        assertThat(feed.read("team", bob, Optional.of(cursor), PageLimit.ofAnswer(9)).changes())
                .extracting(row -> row.action().text() + " " + row.path().orElseThrow()).containsExactly("trash hr/");
    }

    @Test
    void files_that_have_crossed_the_border_come_back_beside_their_old_copies() {
        put(ada, "team/hr/out", 1);
        put(ada, "team/g/in", 2);
        restrict("team/hr/");
        move(ada, "team/g/", "team-hr/g/");
        move(ada, "team-hr/out", "team/out");
        put(ada, "team-hr/g/in", 3);

        folders.unrestrict(path("team-hr/"), ada);

        assertThat(tree("team/")).containsExactly("hr/", "hr/g/", "hr/g/in", "out");
        assertThat(sizes(bob, "team/hr/g/in")).containsExactly(3L, 2L);
        assertThat(trashOf("team")).containsOnly("g/", "hr/out");
    }

    @Test
    void two_copies_of_a_folder_get_different_top_folders() {
        put(ada, "team/hr/f", 1);
        put(ada, "team/other/f", 1);
        restrict("team/other/");
        move(ada, "team/hr/", "team-other/hr/");
        trash.restore("team", id(ada, "team-other/hr/"), ada);

        assertThat(List.of(restrict("team/hr/"), restrict("team-other/hr/")))
                .containsExactly("team-hr", "team-other-hr");

        assertThat(ids("team-hr/", "team-other-hr/")).doesNotHaveDuplicates();
        assertThat(folders.unrestrict(path("team-other-hr/"), ada)).isEqualTo(path("team-other/hr/"));
    }

    @Test
    void the_quota_is_divided_and_joined_again() {
        new Spaces(runner).setQuota("team", Optional.of(1_000L), ADMIN);
        put(bob, "team/hr/f", 100);
        put(bob, "team/other", 300);
        String quotas = "SELECT name || ' ' || quota FROM directory.space WHERE name IN ('team-hr', 'team')";

        restrict("team/hr/");

        assertThat(database.texts(quotas)).containsOnly("team-hr 400", "team 600");
        assertThat(List.of(used("team-hr"), used("team"))).containsExactly(100L, 300L);
        folders.unrestrict(path("team-hr/"), ada);
        assertThat(database.texts(quotas)).containsOnly("team 1000");
    }

    @Test
    void the_settings_policy_and_stores_of_the_group_apply_in_the_folder() {
        put(bob, "team/hr/f", 1);
        database.update("UPDATE directory.space SET history_days = 90, copies = 5 WHERE name = 'team'");
        database.update("INSERT INTO directory.storage_policy VALUES (?, 'clouds', 1, 0, 0, 0)", space("team"));
        database.update("""
                INSERT INTO directory.store (store, space, name, kind, zone)
                VALUES (gen_random_uuid(), ?, 'own', 'dropbox', 'a')""", space("team"));
        StoragePolicies policies = new StoragePolicies(runner);

        restrict("team/hr/");

        assertThat(directory.settings("team-hr")).isEqualTo(directory.settings("team"));
        assertThat(policies.get("team-hr", ada)).isEqualTo(policies.get("team", ada));
        assertThat(policies.countStores("team-hr", Location.CLOUDS, ada)).isOne();
        assertThat(policies.countStores("ada", Location.CLOUDS, ada)).isZero();
    }

    @Test
    void only_the_shares_of_people_who_keep_the_folder_go_on() {
        Caller guest = person("guest");
        Stream.of("a/hr/of-ada", "a/hr/of-bob", "a/hr/other").forEach(name -> put(bob, "team/" + name, 1));
        share(ada, "team/a/hr/of-ada", guest);
        share(bob, "team/a/hr/of-bob", guest);
        share(ada, "team/a/", guest);

        restrict("team/a/hr/");

        assertThat(sizes(guest, "team-hr/of-ada")).containsExactly(1L);
        assertThatThrownBy(() -> sizes(guest, "team-hr/of-bob")).matches(FILE_NOT_FOUND::matches);
        assertThatThrownBy(() -> sizes(guest, "team-hr/other")).matches(FILE_NOT_FOUND::matches);
        put(ada, "team-hr/other", 2);
        folders.unrestrict(path("team-hr/"), ada);
        assertThat(sizes(guest, "team/a/hr/other")).containsExactly(2L);
    }

    @Test
    void restricted_folders_inside_keep_their_place_and_members() {
        put(bob, "team/hr/pay/f", 1);
        put(bob, "team/hr/g/cases/f", 1);
        restrict("team/hr/pay/");
        restrict("team/hr/g/cases/");

        restrict("team/hr/", "bob");

        assertThat(database.texts(MOUNTS)).containsOnly("team/hr", "team-hr/pay", "team-hr/g/cases");
        folders.unrestrict(path("team-hr/"), ada);
        assertThat(database.texts(MOUNTS)).containsOnly("team/hr/pay", "team/hr/g/cases");
        assertThatThrownBy(() -> sizes(bob, "team-pay/f")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void leaving_a_group_ends_the_membership_of_its_restricted_folders_at_any_depth() {
        Accounts accounts = new Accounts(runner);
        put(bob, "team/hr/pay/f", 1);
        put(bob, "team/legal/f", 1);
        restrict("team/hr/pay/", "bob", "eve");
        restrict("team/hr/", "eve");
        restrict("team/legal/", "bob", "eve");
        members.set("team", "bob", GroupRole.VIEWER, ada.actor());
        assertThat(sizes(bob, "team-pay/f")).containsExactly(1L);

        members.remove("team", "bob", ada.actor());
        members.remove("team-hr", "eve", ada.actor());

        assertThat(accounts.get("team-pay").members()).containsExactly("ada");
        assertThat(accounts.get("team-legal").members()).containsExactly("ada", "eve");
        assertThat(accounts.get("team").members()).containsExactly("ada", "eve");
        assertThatThrownBy(() -> sizes(bob, "team-pay/f")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void deleting_either_group_leaves_the_files_of_the_other() {
        put(bob, "team/hr/f", 1);
        directory.createFolder(path("team/empty/"), bob);
        restrict("team/hr/");
        restrict("team/empty/");

        new Accounts(runner).delete("team-empty", ADMIN);

        assertThat(database.texts(MOUNTS)).containsOnly("team/hr");
        new Accounts(runner).delete("team", ADMIN);
        assertThat(sizes(ada, "team-hr/f")).containsExactly(1L);
        assertThatThrownBy(() -> folders.unrestrict(path("team-hr/"), ada)).matches(MALFORMED::matches);
    }

    @Test
    void only_a_manager_restricts_a_folder_of_a_group_to_its_members() {
        put(ada, "team/hr/f", 1);
        put(ada, "ada/own/f", 1);
        person("stranger");

        assertThatThrownBy(() -> folders.restrict(path("team/hr/"), List.of(), bob)).matches(FORBIDDEN::matches);
        assertThat(List.of("team/", "team/hr/f", "ada/own/"))
                .allSatisfy(path -> assertThatThrownBy(() -> restrict(path)).matches(MALFORMED::matches));
        assertThatThrownBy(() -> restrict("team/hr/", "stranger")).matches(MALFORMED::matches);
        assertThat(restrict("team/hr/", "bob")).isEqualTo("team-hr");
        assertThatThrownBy(() -> folders.unrestrict(path("team-hr/"), bob)).matches(FORBIDDEN::matches);
        members.set("team-hr", "eve", GroupRole.MANAGER, ada.actor());
        assertThatThrownBy(() -> folders.unrestrict(path("team-hr/"), eve)).matches(FORBIDDEN::matches);
    }

    @Test
    void encryption_object_lock_and_a_running_rewind_refuse_it() {
        put(ada, "team/bucket/g/f", 1);
        put(ada, "team/hr/bucket/f", 1);
        directory.createFolder(path("team/plain/"), ada);
        database.update("""
                UPDATE directory.entry SET has_object_lock = true, versioning = 'ENABLED' WHERE key = 'bucket/'""");

        assertThat(List.of("team/bucket/", "team/bucket/g/", "team/hr/"))
                .allSatisfy(path -> assertThatThrownBy(() -> restrict(path)).matches(OBJECT_LOCKED::matches));
        database.update("""
                INSERT INTO directory.rewind (space, path, new_path, moment, started_at, actor, client, steps)
                VALUES (?, '', '', now(), now(), 'ada', '', 1)""", space("team"));
        assertThatThrownBy(() -> restrict("team/plain/")).matches(REWIND_RUNNING::matches);
        database.update("UPDATE directory.space SET key_id = decode(md5(''), 'hex') WHERE name = 'team'");
        assertThatThrownBy(() -> restrict("team/plain/")).matches(SPACE_ENCRYPTED::matches);
    }

    @Test
    void each_concurrent_write_is_in_the_folder_or_is_refused() {
        put(bob, "team/hr/first", 1);
        AtomicInteger written = new AtomicInteger(1);

        runAtOnce(4, client -> {
            for (int i = 0; i < 20; i++) {
                if (client == 0 && i == 5) {
                    restrict("team/hr/");
                }
                try {
                    put(bob, "team/hr/" + client + "-" + i, 1);
                    written.incrementAndGet();
                } catch (ProblemException refused) {
                    assertThat(refused.problem().status()).isEqualTo(409);
                }
            }
        });

        assertThat(tree("team/")).isEmpty();
        assertThat(tree("team-hr/")).hasSize(written.get());
    }

    @Test
    void a_folder_with_more_files_than_one_batch_goes_and_comes_back() {
        int copies = 6_000;
        put(ada, "team/hr/f", 0);
        TestFiles.multiply(database, id(ada, "team/hr/f"), copies);

        restrict("team/hr/");
        folders.unrestrict(path("team-hr/"), ada);

        assertThat(tree("team/hr/")).hasSize(copies + 1);
    }

    private String restrict(String folder, String... people) {
        return folders.restrict(path(folder), List.of(people), ada);
    }

    private List<Long> ids(String... paths) {
        return Stream.of(paths).map(path -> id(ada, path)).toList();
    }

    private List<String> tree(String folder) {
        return listing.all(path(folder), ada, "", true).map(Entry::path).toList();
    }

    private Stream<String> trashOf(String space) {
        return trash.items(space, ada, 0, PageLimit.ofAnswer(100)).items().stream().map(item -> item.path())
                .map(FilePath::toString);
    }

    private int space(String name) {
        return (int) database.number("SELECT space FROM directory.space WHERE name = ?", name);
    }

    private List<String> tablesOfTeamWith(String text) {
        Fold.catchUp(runner, "team");
        return database.texts(TABLES_OF_SPACES).stream().filter(table -> database.number(
                "SELECT count(*) FROM directory." + table + " AS t WHERE space = ? AND strpos(t::text, ?) > 0",
                space("team"), text) > 0).toList();
    }
}

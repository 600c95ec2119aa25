package apidrive.api.sync.files;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.api.sync.SyncApp;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada locks a file of the group in the browser, in a sync app or in a program, and Bob meets the lock everywhere. */
class LocksTest extends TwoPeople {
    private static final byte[] LOCK_INFO = """
            <lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype>
            <owner>PC-17</owner></lockinfo>""".getBytes(UTF_8);

    private final String file = teamFolder + "plans/budget.xlsx";
    private final String url = FILES + file;

    @BeforeEach
    void writeFile() {
        write(ada, file);
        admin.ok("PUT", "/api/admin/accounts/" + ada.name(), "DisplayName", "Ada Lovelace");
    }

    @Test
    void a_person_who_locks_a_file_writes_it_from_every_device_and_others_from_none() {
        Document lock = ada.browser().documented().post(url + "?lock").ok();

        assertThat(Duration.between(time(lock, "Since"), time(lock, "Expires"))).hasHours(12);
        assertThat(List.of(ada.browser().write(url, "1"), ada.files().write(file, "2"),
                ada.client().write("/dav/" + file, "3"))).containsExactly(200, 204, 204);
        assertThat(List.of(bob.browser().put(url, "x"), bob.files().put(file, "x"), lockByProgram(bob),
                bob.browser().post(url + "?trash"), bob.browser().documented().post(url + "?lock"),
                bob.browser().post(FILES + teamFolder + "plans/?move=other/")))
                .allSatisfy(reply -> assertThat(reply.is(423).text()).contains("Ada Lovelace", "budget.xlsx"));
    }

    @Test
    void every_protocol_shows_who_has_the_lock() {
        lockInApp(ada, "LOCK").is(200);

        Document listed = bob.browser().documented().get(FILES + teamFolder + "plans/").ok().documents("Entries")
                .get(0).get("Lock", Document.class).orElseThrow();
        assertThat(listed.members()).containsEntry("Account", ada.name()).containsEntry("ByProgram", false)
                .containsEntry("IsMine", false).containsEntry("MayBreak", false);
        assertThat(lock(bob).members()).isEqualTo(listed.members());
        assertThat(bob.list(teamFolder + "plans/", "nc:lock-owner")).containsEntry("budget.xlsx", ada.name());
        assertThat(bob.property(file, "nc:lock-timeout")).isEqualTo("43200");
        assertThat(lockInApp(bob, "LOCK").is(423).text()).contains("lock-owner-displayname>Ada Lovelace<");
        assertThat(bob.propfind("/dav/" + file, "0", "d:lockdiscovery").text()).contains("owner>Ada Lovelace<");
    }

    @Test
    void a_program_gets_its_own_description_back_and_others_get_the_name_of_the_person() {
        lockByProgram(ada).is(200);

        assertThat(ada.propfind("/dav/" + file, "0", "d:lockdiscovery").text()).contains("PC-17");
        assertThat(bob.propfind("/dav/" + file, "0", "d:lockdiscovery").text()).contains("Ada Lovelace")
                .doesNotContain("PC-17");
        assertThat(bob.property(file, "nc:lock-owner-type")).isEqualTo("2");
        assertThat(lock(bob).members()).containsEntry("ByProgram", true);
    }

    @Test
    void a_person_can_open_their_locked_file_in_a_program_which_alone_writes_then() {
        ada.browser().post(url + "?lock").ok();
        String token = lockByProgram(ada).is(200).header("Lock-Token");

        assertThat(ada.browser().write(url, "x")).isEqualTo(423);
        assertThat(ada.browser().post(url + "?trash").status()).isEqualTo(423);
        ada.client().put("/dav/" + file, "saved", "If", "(" + token + ")").is(204);
        ada.client().with("Lock-Token", token).call("UNLOCK", "/dav/" + file, null).is(204);
        assertThat(bob.browser().write(url, "x")).isEqualTo(423);
    }

    @Test
    void only_the_holder_and_managers_can_end_a_lock() {
        String token = lockByProgram(ada).header("Lock-Token");

        bob.browser().documented().post(url + "?unlock").is(423);
        lockInApp(bob, "UNLOCK").is(423);
        bob.client().with("Lock-Token", token).call("UNLOCK", "/dav/" + file, null).is(403);
        ada.browser().documented().post(url + "?unlock").is(204);
        lockInApp(ada, "UNLOCK").is(412);

        lockInApp(ada, "LOCK").is(200);
        admin.ok("PUT", "/api/drive/groups/" + team + "/members/" + bob.name(), "Role", "manager");
        assertThat(lock(bob).members()).containsEntry("MayBreak", true);
        assertThat(lockInApp(bob, "UNLOCK").is(200).text()).contains("lock>0<");
        assertThat(ada.client().with("If", "(" + token + ")").write("/dav/" + file, "late")).isEqualTo(412);
    }

    @Test
    void a_lock_makes_the_apps_list_the_folders_again_and_tells_those_that_it_stops_not_to_write() {
        List<String> free = folderTags(bob);
        String tag = bob.property(file, "d:getetag");

        assertThat(lockInApp(ada, "LOCK").text()).contains("getetag>" + tag.replace("\"", "") + "<");
        List<String> locked = folderTags(bob);
        assertThat(locked).doesNotContainAnyElementsOf(free);
        assertThat(bob.property(file, "d:getetag")).isEqualTo(tag);
        assertThat(bob.property(file, "oc:permissions")).doesNotContain("W");
        assertThat(ada.property(file, "oc:permissions")).contains("W");

        lockInApp(ada, "UNLOCK").is(200);
        assertThat(folderTags(bob)).doesNotContainAnyElementsOf(locked);
        assertThat(bob.property(file, "oc:permissions")).contains("W");
    }

    @Test
    void the_apps_learn_that_a_lock_has_expired() {
        lockInApp(ada, "LOCK").is(200);
        String top = bob.property("", "d:getetag");

        node.directory().execute("UPDATE directory.lock SET ends_at = now() WHERE path = 'plans/budget.xlsx'");

        await().until(() -> node.jobs().runNow("ended-locks") && !bob.property("", "d:getetag").equals(top));
        assertThat(bob.property(file, "nc:lock")).isEqualTo("0");
    }

    @Test
    void a_lock_outlasts_the_sign_in_but_not_the_right() {
        bob.browser().post(url + "?lock").ok();
        bob.browser().delete("/api/drive/session").is(204);
        assertThat(ada.browser().write(url, "x")).isEqualTo(423);

        removeBobFromGroup();

        assertThat(ada.browser().write(url, "x")).isEqualTo(200);
    }

    @Test
    void a_lock_follows_the_renames_and_saves_of_its_holder() {
        ada.browser().post(url + "?lock").ok();
        write(ada, teamFolder + "plans/new.tmp");

        ada.move(file, teamFolder + "plans/old.tmp");
        ada.move(teamFolder + "plans/new.tmp", file);
        ada.files().delete(teamFolder + "plans/old.tmp").is(204);
        ada.move(teamFolder + "plans", teamFolder + "2027");

        assertThat(bob.files().write(teamFolder + "2027/budget.xlsx", "x")).isEqualTo(423);
        assertThat(bob.browser().write(url, "a new file")).isEqualTo(201);
    }

    @Test
    void a_lock_ends_when_its_file_is_moved_onto_another() {
        write(ada, teamFolder + "other");
        ada.browser().post(url + "?lock").ok();

        ada.browser().post(url + "?move=other&overwrite").ok();

        assertThat(bob.browser().write(url, "a new file")).isEqualTo(201);
        assertThat(bob.browser().write(url, "changed")).isEqualTo(200);
    }

    @Test
    void an_undo_leaves_locked_files_alone_unless_it_may_end_their_locks() {
        String undo = FILES + teamFolder + "?by=" + bob.name() + "&rewind=" + Instant.now();
        String created = FILES + teamFolder + "new/file";
        bob.browser().write(url, "Bob's");
        bob.browser().write(created, "Bob's");
        List.of(url, created).forEach(locked -> ada.browser().post(locked + "?lock").ok());

        assertThat(bob.browser().post(undo).ok().members()).containsEntry("Skipped", 2L);
        assertThat(List.of(url, created)).map(ada.browser()::read).containsOnly("Bob's");

        admin.post(undo).ok();
        assertThat(ada.browser().read(url)).isEqualTo(file);
        assertThat(ada.browser().get(url + "?info").ok().get("Lock")).isEmpty();
        ada.browser().get(created).is(404);
    }

    @Test
    void the_recipient_of_one_file_sees_its_lock_and_cannot_lock_without_the_right() {
        write(ada, "own.xlsx");
        shareWithBob("own.xlsx");
        String top = bob.property("", "d:getetag");
        bob.browser().post(FILES + ada.name() + "/own.xlsx?lock").is(403);

        ada.browser().post(FILES + ada.name() + "/own.xlsx?lock").ok();

        assertThat(bob.property("", "d:getetag")).isNotEqualTo(top);
        assertThat(bob.list("", "nc:lock")).containsEntry("own.xlsx", "1");
    }

    @Test
    void the_visitor_of_a_link_learns_no_name() {
        String link = TestFiles.createLink(ada.browser(), teamFolder + "plans/", "Rights",
                List.of("read", "add", "change"));
        ada.browser().post(url + "?lock").ok();
        TestClient visitor = TestClient.of(node);

        assertThat(visitor.put(link + "/budget.xlsx", "x").is(423).text()).doesNotContain("Ada", ada.name());
        assertThat(visitor.get(link + "/", "Accept", "application/json").ok().documents("Entries").get(0).get("Lock"))
                .isEmpty();
    }

    @Test
    void one_of_two_people_who_lock_at_once_gets_the_file() {
        List<TestClient> apps = List.of(ada.files(), bob.files());

        assertThat(TestClient.concurrently(2, one -> apps.get(one).with("X-User-Lock", "1").status("LOCK", file)))
                .containsExactlyInAnyOrder(200, 423);
    }

    private Reply lockInApp(SyncApp app, String method) {
        return app.files().call(method, file, null, "X-User-Lock", "1");
    }

    private Reply lockByProgram(SyncApp app) {
        return app.client().call("LOCK", "/dav/" + file, LOCK_INFO);
    }

    private Document lock(SyncApp app) {
        return app.browser().documented().get(url + "?info").ok().get("Lock", Document.class).orElseThrow();
    }

    /** The tags of the folders above the file. */
    private List<String> folderTags(SyncApp app) {
        return List.of(teamFolder + "plans/", teamFolder, "").stream()
                .map(path -> app.property(path, "d:getetag")).toList();
    }

    private static Instant time(Document lock, String name) {
        return Instant.parse(lock.text(name).orElseThrow());
    }
}

package apidrive.backup.nextcloud.sharing;

import static apidrive.backup.nextcloud.sharing.Company.GROUP;
import static apidrive.backup.nextcloud.sharing.Company.MEMBER;
import static apidrive.backup.nextcloud.sharing.Company.PERSON;
import static apidrive.backup.nextcloud.sharing.Company.differing;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ada shares her folder Projects, and the plan in it. */
class ShareImportTest {
    @Shared
    private static TestNode node;
    private final TestClient visitor = TestClient.of(node);
    private Company company;
    private TestNextcloud nextcloud;
    private long projects;
    private long plan;

    @BeforeEach
    void install(@TempDir Path folder) {
        company = new Company(folder, node);
        nextcloud = company.nextcloud;
        plan = nextcloud.file(company.home("ada", "Projects/plan"), "the plan");
        projects = nextcloud.id(company.home("ada", "Projects"));
    }

    @AfterEach
    void remove() throws SQLException {
        company.close();
    }

    @Test
    void each_recipient_has_a_share_at_its_old_path() {
        nextcloud.folder(company.home("bob", "Work"));
        long group = company.share(GROUP, "ada", projects, "sales", "/Projects", 31);
        company.change(group, "accepted = 0");
        company.change(company.share(MEMBER, "ada", projects, "bob", "/Work/From Ada", 31), "parent = ?", group);
        company.change(company.share(PERSON, "ada", plan, "carl", "/her plan", 1), "uid_initiator = ?",
                company.id("bob"));
        company.change(company.share(PERSON, "ada", projects, "carl", "/Projects", 1), "accepted = 0");

        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("ada")).containsOnly("Projects/", "Projects/plan");
        assertThat(company.tree("bob")).containsOnly("Work/", "Work/From Ada/", "Work/From Ada/plan");
        assertThat(company.tree("carl")).containsOnly("her plan");
        assertThat(company.write("bob", "Work/From Ada/new")).isEqualTo(201);
        assertThat(company.write("carl", "her plan")).isEqualTo(403);
        assertThat(shares()).hasSize(3).allMatch(share -> share.text("CreatedBy").get().equals(company.id("ada")));
    }

    @Test
    void a_share_inside_another_is_shown_at_both_paths() {
        company.share(PERSON, "ada", projects, "bob", "/Projects", 15);
        company.share(PERSON, "ada", plan, "bob", "/her plan", 3);

        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("bob")).containsOnly("Projects/", "Projects/plan", "her plan");
        assertThat(company.write("bob", "her plan")).isEqualTo(204);
        assertThat(company.app("bob").files().read("Projects/plan")).isEqualTo("written");
        company.app("bob").files().delete("her%20plan").is(204);
        assertThat(company.tree("bob")).containsOnly("Projects/", "Projects/plan");
    }

    @Test
    void links_keep_their_addresses_passwords_ends_and_rights() {
        company.change(company.link("ada", plan, "file", 17), "password = ?, expiration = '2130-01-01 00:00:00', "
                + "note = 'Read it', hide_download = 1", "3|" + Argon2Hash.of("old"));
        company.link("ada", projects, "folder", 1);
        company.link("ada", projects, "upload", 4);
        company.change(company.link("ada", plan, "mail", 1), "share_type = 4, share_with = 'eve@example.org'");
        company.link("ada", plan, "once", 1);
        nextcloud.sql("CREATE TABLE oc_shares_limits (id varchar(32), \"limit\" bigint, downloads bigint)");
        nextcloud.sql("INSERT INTO oc_shares_limits VALUES (?, 3, 2)", company.id("once"));

        company.run();

        visitor.get(company.url("file")).is(401);
        assertThat(visitor.basic("old").read("/index.php" + company.url("file") + "/download")).isEqualTo("the plan");
        assertThat(visitor.basic("old").get(company.url("file") + "?info").ok().members())
                .containsEntry("Note", "Read it").containsEntry("EndsAt", "2130-01-01T00:00:00Z")
                .containsEntry("HidesDownload", true);
        assertThat(visitor.read(company.url("folder") + "/plan")).isEqualTo("the plan");
        visitor.put(company.url("folder") + "/new", "new").is(403);
        visitor.put(company.url("upload") + "/new", "new").is(201);
        visitor.get(company.url("upload") + "/plan").is(403);
        assertThat(visitor.read(company.url("mail"))).isEqualTo("the plan");
        visitor.get(company.url("once")).is(200);
        visitor.get(company.url("once")).is(404);
    }

    @Test
    void a_share_that_would_be_more_open_does_not_arrive() {
        company.change(company.link("ada", plan, "bcrypt", 1), "password = '1|$2y$10$abcdefghijklmnopqrstuv'");
        company.change(company.link("ada", plan, "ended", 1), "expiration = '2020-01-01 00:00:00'");
        company.change(company.share(PERSON, "ada", plan, "bob", "/plan", 1),
                "attributes = '[[\"permissions\",\"download\",false]]'");
        company.share(10, "ada", plan, "talk", "/Talk/plan", 1);

        String report = company.run();

        assertThat(shares()).isEmpty();
        assertThat(report).contains("plan, link 1", "plan, link 2", "with bob", "with talk");
        assertThat(differing(report)).containsOnly("bob");
    }

    @Test
    void the_dry_run_names_each_person_whose_tree_will_differ() {
        nextcloud.sql("INSERT INTO oc_share_external VALUES (1, -1, 0, 'far.example', '/a', 'eve', ?, '/a', 1)",
                company.id("bob"));
        company.share(PERSON, "ada", plan, "carl", "/mine", 1);
        nextcloud.file(company.home("carl", "mine"), "mine");
        nextcloud.sql("INSERT INTO oc_mounts VALUES (1, 1, ?, ?, 1, '')", company.id("ada"),
                "/" + company.home("ada", "Server/"));

        assertThat(differing(company.run("--dry-run"))).containsOnly("ada", "bob", "carl");
    }

    @Test
    void a_later_run_ends_and_changes_what_nextcloud_has() {
        long share = company.share(PERSON, "ada", projects, "bob", "/Projects", 15);
        long ending = company.share(PERSON, "ada", plan, "carl", "/plan", 1);
        long link = company.link("ada", plan, "link", 1);
        company.run();
        List<Document> before = shares();
        company.run();
        assertThat(shares().stream().map(Document::members))
                .isEqualTo(before.stream().map(Document::members).toList());

        company.change(share, "permissions = 1, file_target = '/Hers'");
        nextcloud.file(company.home("bob", "Projects/own"), "own");
        nextcloud.sql("DELETE FROM oc_share WHERE id = ?", ending);
        company.change(link, "password = ?", "3|" + Argon2Hash.of("new"));
        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("bob")).containsOnly("Hers/", "Hers/plan", "Projects/", "Projects/own");
        assertThat(company.write("bob", "Hers/new")).isEqualTo(403);
        assertThat(company.tree("carl")).isEmpty();
        visitor.get(company.url("link")).is(401);
    }

    @Test
    void a_later_run_keeps_what_people_have_changed_in_the_drive() {
        company.share(PERSON, "ada", projects, "bob", "/Projects", 1);
        long link = company.link("ada", plan, "link", 1);
        company.run();
        String id = shares().stream().filter(share -> share.text("Kind").get().equals("link")).findAny().get()
                .text("Id").get();
        company.app("ada").browser().delete("/api/drive/shares/" + id).is(204);
        assertThat(company.app("bob").move("Projects", "Renamed")).isEqualTo(201);

        company.change(link, "note = 'changed'");
        String report = company.run();

        visitor.get(company.url("link")).is(404);
        assertThat(company.tree("bob")).containsOnly("Renamed/", "Renamed/plan");
        assertThat(differing(report)).containsOnly("bob");
    }

    @Test
    void a_share_that_changed_on_both_sides_follows_nextcloud() {
        long link = company.link("ada", plan, "link", 1);
        company.run();
        company.app("ada").browser().ok("PATCH", "/api/drive/shares/" + shares().getFirst().text("Id").orElseThrow(),
                "Note", "from the drive");
        company.change(link, "password = ?", TestNextcloud.hash("new"));

        company.run();

        visitor.get(company.url("link")).is(401);
    }

    @Test
    void the_old_hash_of_a_link_is_replaced_when_it_is_unlocked() {
        company.change(company.link("ada", plan, "link", 1), "label = ?, password = ?", company.id("label"),
                TestNextcloud.hash("old"));
        company.run();

        String cookie = visitor.postJson(company.url("link") + "?unlock", "{\"Password\":\"old\"}").is(204).cookie();

        visitor.get(company.url("link"), "Cookie", cookie).is(200);
        visitor.basic("old").get(company.url("link")).is(200);
        assertThat(node.directory().texts("SELECT password FROM directory.share WHERE label = ?", company.id("label")))
                .singleElement().matches(Argon2Hash::isCurrent);
    }

    @Test
    void a_link_that_nextcloud_does_not_serve_does_not_arrive() {
        company.change(company.link("ada", plan, "reshared", 1), "uid_initiator = ?", company.id("bob"));
        nextcloud.sql("INSERT INTO oc_preferences VALUES (?, 'core', 'enabled', 'false')", company.id("bob"));
        company.link("carl", nextcloud.file(company.home("carl", "own"), "own"), "excluded", 1);
        nextcloud.group(company.id("interns"), company.id("carl"));
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('core', 'shareapi_allow_links_exclude_groups', ?)",
                "[\"" + company.id("interns") + "\"]");

        assertThat(company.run()).contains("plan, link 1", "own, link 2");

        visitor.get(company.url("reshared")).is(404);
        visitor.get(company.url("excluded")).is(404);
    }

    @Test
    void favourites_and_public_tags_arrive_and_end() {
        nextcloud.sql("INSERT INTO oc_vcategory VALUES (1, ?, 'files', '_$!<Favorite>!$_')", company.id("ada"));
        nextcloud.sql("INSERT INTO oc_vcategory_to_object VALUES (?, 1, 'files')", plan);
        nextcloud.sql("INSERT INTO oc_systemtag VALUES (1, 'open', 1, 1), (2, 'unseen', 0, 0), (3, 'guarded', 1, 0)");
        nextcloud.sql("INSERT INTO oc_systemtag_object_mapping SELECT ?, 'files', id FROM oc_systemtag", "" + plan);

        assertThat(company.run()).contains("unseen", "guarded");

        SyncApp ada = company.app("ada");
        assertThat(ada.property("Projects/plan", "oc:favorite")).isEqualTo("1");
        assertThat(ada.property("Projects/plan", "nc:system-tags")).isEqualTo("open");

        nextcloud.sql("DELETE FROM oc_vcategory_to_object");
        nextcloud.sql("UPDATE oc_systemtag SET visibility = 0");
        company.run();

        assertThat(ada.property("Projects/plan", "oc:favorite")).isEqualTo("0");
        assertThat(ada.property("Projects/plan", "nc:system-tags")).isEmpty();
    }

    private List<Document> shares() {
        return company.app("ada").browser().get("/api/drive/shares").ok().documents("Entries");
    }
}

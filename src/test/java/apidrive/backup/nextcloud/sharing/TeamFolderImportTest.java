package apidrive.backup.nextcloud.sharing;

import static apidrive.backup.nextcloud.sharing.Company.PERSON;
import static apidrive.backup.nextcloud.sharing.Company.differing;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sales writes in the team folder Team, and hr reads it. */
class TeamFolderImportTest {
    @Shared
    private static TestNode node;
    private final TestClient visitor = TestClient.of(node);
    private Company company;
    private TestNextcloud nextcloud;
    private String top;
    private long salaries;

    @BeforeEach
    void install(@TempDir Path folder) {
        company = new Company(folder, node);
        nextcloud = company.nextcloud;
        top = nextcloud.teamFolder(1, "Team", true);
        company.grant(1, "sales", 31);
        company.grant(1, "hr", 1);
        nextcloud.file(top + "/prices", "prices");
        nextcloud.file(top + "/Staff/Salaries/2026", "salaries");
        salaries = nextcloud.id(top + "/Staff/Salaries");
    }

    @AfterEach
    void remove() throws SQLException {
        company.close();
    }

    @Test
    void a_folder_with_a_deny_rule_becomes_a_restricted_folder() {
        company.rule(salaries, "group", "sales", 1, 0);
        company.rule(salaries, "user", "ada", 1, 1);
        nextcloud.sql("UPDATE oc_group_folders SET quota = 1000");

        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("bob")).containsOnly("Team/", "Team/prices", "Team/Staff/");
        assertThat(company.tree("carl")).containsOnly("Team/", "Team/prices", "Team/Staff/", "Team/Staff/Salaries/",
                "Team/Staff/Salaries/2026").containsExactlyInAnyOrderElementsOf(company.tree("ada"));
        assertThat(company.app("bob").files().get("Team/Staff/Salaries/2026").status()).isIn(403, 404);
        assertThat(company.write("ada", "Team/Staff/Salaries/new")).isEqualTo(201);
        assertThat(company.write("carl", "Team/new")).isEqualTo(403);
        assertThat(company.app("bob").files().put("Team/large", new byte[600]).status()).isEqualTo(507);
    }

    @Test
    void an_older_folder_arrives_below_the_folders_of_its_name() {
        nextcloud.file(nextcloud.teamFolder(2, "Offices/Rome", false) + "/map", "map");
        nextcloud.teamFolder(3, "Offices/Rome/Keys", false);
        nextcloud.sql("DELETE FROM oc_group_folders WHERE folder_id = 1");
        nextcloud.sql("ALTER TABLE oc_group_folders DROP COLUMN root_id");
        company.grant(2, "sales", 15);
        company.grant(2, "hr", 1);
        company.grant(3, "hr", 1);

        String report = company.run();

        assertThat(company.tree("bob")).containsOnly("Offices/", "Offices/Rome/", "Offices/Rome/map");
        assertThat(company.write("bob", "Offices/Rome/new")).isEqualTo(403);
        assertThat(report).contains("Offices/Rome: ada, bob");
        assertThat(differing(report)).containsOnly("carl");
        assertThat(company.tree("carl")).contains("Keys/");
    }

    @Test
    void what_the_drive_cannot_express_gets_the_narrower_right() {
        company.rule(nextcloud.id(top + "/prices"), "user", "bob", 1, 0);
        company.rule(salaries, "circle", "unknown", 2, 0);
        company.rule(nextcloud.id(top + "/Staff"), "user", "carl", 1, 0);
        company.rule(salaries, "user", "carl", 1, 1);

        String report = company.run();

        assertThat(report).contains("  - Team/prices", "Team: unknown", "Team/Staff/Salaries: ada, bob",
                "Team/Staff/Salaries: carl");
        assertThat(differing(report)).containsOnly("ada", "carl");
        assertThat(company.tree("bob")).contains("Team/Staff/Salaries/2026").doesNotContain("Team/prices");
        assertThat(company.tree("carl")).containsOnly("Team/");
        assertThat(company.write("ada", "Team/Staff/new")).isEqualTo(201);
        assertThat(company.write("ada", "Team/Staff/Salaries/new")).isEqualTo(403);
    }

    @Test
    void a_share_gives_no_more_than_its_maker_has() {
        company.rule(salaries, "user", "bob", 1, 0);
        company.rule(nextcloud.folder(top + "/Fixed"), "user", "bob", 14, 0);
        nextcloud.sql("DELETE FROM oc_group_folders_groups WHERE permissions = 1");
        company.link("bob", salaries, "salaries", 1);
        company.link("bob", nextcloud.id(top + "/Staff"), "staff", 1);
        company.share(PERSON, "bob", nextcloud.id(top + "/Staff"), "carl", "/Staff", 15);
        company.share(PERSON, "bob", nextcloud.id(top + "/Fixed"), "carl", "/Fixed", 15);
        company.share(PERSON, "bob", nextcloud.id(top + "/prices"), "ada", "/prices", 1);
        company.share(PERSON, "bob", nextcloud.id(top + "/Staff"), "ada", "/Staff", 1);

        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("ada")).contains("prices", "Team/prices", "Staff/", "Team/Staff/Salaries/2026");
        visitor.get(company.url("salaries") + "/2026").is(404);
        visitor.get(company.url("staff") + "/").is(200);
        visitor.get(company.url("staff") + "/Salaries/2026").is(404);
        assertThat(company.tree("carl")).containsOnly("Staff/", "Fixed/");
        assertThat(company.write("carl", "Staff/new")).isEqualTo(201);
        assertThat(company.write("carl", "Fixed/new")).isEqualTo(403);
    }

    @Test
    void later_runs_follow_new_rules_members_and_names() {
        company.link("ada", nextcloud.id(top + "/Staff/Salaries/2026"), "link", 1);
        nextcloud.sql("UPDATE oc_group_folders SET quota = 20");
        company.run();
        String id = company.app("carl").property("Team/Staff/Salaries/2026", "oc:fileid");

        company.rule(salaries, "user", "bob", 1, 0);
        nextcloud.file(top + "/Staff/Salaries/2027", "more than the old quota allows");
        nextcloud.sql("UPDATE oc_group_folders SET mount_point = 'Firm', quota = 1000");
        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("bob")).containsOnly("Firm/", "Firm/prices", "Firm/Staff/");
        assertThat(company.app("carl").property("Firm/Staff/Salaries/2026", "oc:fileid")).isEqualTo(id);
        assertThat(visitor.read(company.url("link"))).isEqualTo("salaries");

        nextcloud.move(top + "/Staff/Salaries", top + "/Pay");
        nextcloud.sql("DELETE FROM oc_group_user WHERE uid = ?", company.id("ada"));
        nextcloud.sql("UPDATE oc_group_folders_groups SET permissions = 31");
        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("ada")).isEmpty();
        assertThat(company.tree("bob")).containsOnly("Firm/", "Firm/prices", "Firm/Staff/");
        assertThat(company.tree("carl")).contains("Firm/Pay/2026", "Firm/Pay/2027");
        assertThat(company.write("carl", "Firm/Pay/new")).isEqualTo(201);
        visitor.get(company.url("link")).is(404);

        nextcloud.sql("DELETE FROM oc_group_folders_acl");
        assertThat(differing(company.run())).isEmpty();

        assertThat(company.tree("bob")).contains("Firm/Pay/2026", "Firm/Pay/2027");
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.features.share.Share;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A group with a manager, an editor and a viewer. RightsTableTest has the rights of each role. */
class GroupsTest {
    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    private final String team = "team-" + UUID.randomUUID();
    private final String file = FILES + team + "/plan";
    private final SyncApp manager = SyncApp.invite(admin, "manager");
    private final SyncApp editor = SyncApp.invite(admin, "editor");

    @BeforeAll
    static void start() {
        admin = administrator(node);
        stranger = TestClient.of(node);
    }

    @BeforeEach
    void createTeam() {
        createGroup(admin, team, manager.name() + ":manager", editor.name() + ":editor");
        editor.browser().write(file, "text");
    }

    @Test
    void the_last_manager_stays_until_there_is_another() {
        assertThat(setRole(manager, manager, "editor").problem()).contains("last-manager");
        manager.browser().delete(member(manager)).is(409);
        setRole(manager, editor, "manager").is(204);

        List<SyncApp> both = List.of(manager, editor);
        assertThat(TestClient.concurrently(2, n -> both.get(n).browser().delete(member(both.get(n))).status()))
                .containsExactlyInAnyOrder(204, 409);
    }

    @Test
    void a_member_whose_account_a_slow_change_has_locked_signs_in_with_a_password() throws SQLException {
        try (Connection slowChange = node.directory().superuser().getConnection()) {
            slowChange.setAutoCommit(false);
            Sql.run(slowChange, "SELECT FROM directory.account WHERE name = ? FOR NO KEY UPDATE", editor.name());

            assertThat(Background.supply(() -> TestAccounts.jwt(editor.browser())))
                    .succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void a_manager_locks_no_other_space_of_a_member_that_it_removes() throws SQLException {
        try (Connection upload = node.directory().superuser().getConnection()) {
            upload.setAutoCommit(false);
            Sql.run(upload, "SELECT pg_advisory_xact_lock_shared(('x' || encode(sha256(?::text::bytea), 'hex'))"
                    + "::bit(64)::bigint)", editor.name());

            assertThat(Background.supply(() -> manager.browser().delete(member(editor)).status()))
                    .succeedsWithin(Duration.ofSeconds(15)).isEqualTo(204);
        }
    }

    @Test
    void neither_an_app_password_nor_a_stranger_changes_members() {
        SyncApp outsider = SyncApp.invite(admin, "outsider");

        manager.client().json("PUT", member(outsider), "Role", "viewer").is(403);
        setRole(outsider, outsider, "viewer").is(404);
        outsider.browser().get("/api/drive/groups/" + team + "/members").is(404);
    }

    @Test
    void what_an_editor_deletes_stays_in_the_trash_until_a_manager_removes_it() {
        editor.browser().delete(file);
        String item = FILES + team + "/?trash=" + trash().get(0).get("Number", Object.class).orElseThrow();

        editor.browser().delete(item).is(403);
        manager.browser().delete(item).is(204);
        assertThat(trash()).isEmpty();
    }

    @Test
    void what_an_editor_deletes_through_s3_stays_in_the_trash() {
        try (TestS3 s3 = TestS3.on(node, "builder")) {
            admin.ok("PUT", "/api/admin/accounts/" + team + "/members/builder");
            try (S3Client key = s3.limitedClient("Space", team)) {
                key.createBucket(create -> create.bucket("builds"));
                key.putObject(put -> put.bucket("builds").key("a"), RequestBody.fromString("a"));

                key.deleteObject(delete -> delete.bucket("builds").key("a"));
            }
        }

        assertThat(trash()).hasSize(1);
    }

    @Test
    void a_bucket_policy_gives_nothing_to_the_former_member_who_wrote_it() {
        try (TestS3 s3 = TestS3.on(node, "writer")) {
            admin.ok("PUT", "/api/admin/accounts/" + team + "/members/writer");
            try (S3Client key = s3.limitedClient("Space", team)) {
                key.createBucket(create -> create.bucket("reports"));
                key.putObject(put -> put.bucket("reports").key("a"), RequestBody.fromString("a"));
                key.putBucketPolicy(put -> put.bucket("reports").policy("""
                        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": "writer"},
                         "Action": "s3:GetObject", "Resource": "arn:aws:s3:::reports/*"}]}"""));
            }
            assertThat(s3.client().getObjectAsBytes(get -> get.bucket("reports").key("a")).asUtf8String())
                    .isEqualTo("a");

            admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/writer");

            assertThatThrownBy(() -> s3.client().getObjectAsBytes(get -> get.bucket("reports").key("a")))
                    .isInstanceOf(S3Exception.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer", "removed", "disabled", "deleted"})
    void a_link_stops_with_its_owners_role_until_a_manager_takes_it_over(String fate) {
        String link = createLink(editor.browser(), team + "/plan");
        String id = shares(editor).get(0).text("Id").orElseThrow();
        share(editor.browser(), team + "/plan", "With", editor.name(), "Rights", List.of("read", "change"));
        assertThat(shares(manager)).noneMatch(one -> one.text("Url").isPresent());

        switch (fate) {
            case "viewer" -> setRole(manager, editor, fate).is(204);
            case "removed" -> manager.browser().delete(member(editor)).is(204);
            case "disabled" -> admin.ok("PUT", "/api/admin/accounts/" + editor.name(), "IsDisabled", true);
            default -> admin.ok("DELETE", "/api/admin/accounts/" + editor.name());
        }

        stranger.get(link).is(404);
        manager.browser().ok("POST", "/api/drive/shares/hand-over", "Ids", List.of(id));
        assertThat(stranger.read(link)).isEqualTo("text");
        manager.browser().ok("PATCH", "/api/drive/shares/" + id, "MaxDownloads", 5);
        assertThat(editor.browser().write(file, "changed")).isIn(401, 403);
    }

    @Test
    void the_row_of_a_share_does_not_grow_with_the_managers() {
        createLink(editor.browser(), team + "/plan");
        String length = "SELECT length(found::text) FROM (" + Share.SELECT + "WHERE space.name = ?) AS found";
        long before = node.directory().number(length, team);

        setRole(manager, editor, "manager").is(204);

        assertThat(node.directory().number(length, team)).isEqualTo(before);
    }

    @Test
    void leaving_one_group_stops_no_link_in_another() {
        String link = createLink(editor.browser(), team + "/plan");
        createGroup(admin, team + "-chess", editor.name() + ":editor");

        admin.ok("DELETE", "/api/admin/accounts/" + team + "-chess/members/" + editor.name());

        stranger.get(link).is(200);
    }

    @Test
    void members_and_their_links_outlast_the_lock_of_the_manager_that_added_them() {
        SyncApp added = SyncApp.invite(admin, "added");
        setRole(manager, added, "editor").is(204);
        String link = createLink(added.browser(), team + "/plan");

        lock(admin, manager.name());

        assertThat(List.of(added.client().read(file), stranger.read(link))).containsOnly("text");
        removeInReview(admin, "kind=member&account=" + manager.name());
        added.client().get(file).is(404);
        stranger.get(link).is(404);
        editor.client().get(file).is(200);
    }

    @Test
    void members_stay_when_the_manager_that_added_them_leaves() {
        SyncApp added = SyncApp.invite(admin, "added");
        setRole(manager, added, "viewer").is(204);

        admin.ok("DELETE", "/api/admin/accounts/" + manager.name());

        assertThat(added.browser().read(file)).isEqualTo("text");
    }

    @Test
    void a_sync_app_learns_of_a_new_role_in_every_folder() {
        editor.browser().write(FILES + team + "/a/b/c", "text");
        String deep = team + "/a/b/";
        List<String> tags = List.of(editor.property("", "d:getetag"), editor.property(deep, "d:getetag"));
        assertThat(editor.property(deep, "oc:permissions")).isEqualTo("RGDNVCK");

        setRole(manager, editor, "viewer").is(204);

        assertThat(tags).doesNotContain(editor.property("", "d:getetag"), editor.property(deep, "d:getetag"));
        assertThat(editor.list(deep, "oc:permissions")).containsExactly(Map.entry("c", "G"));
        assertThat(editor.property(deep, "oc:permissions")).isEqualTo("G");
    }

    @Test
    void a_share_gives_a_viewer_more_in_one_folder() {
        editor.browser().write(FILES + team + "/inbox/first", "text");
        setRole(manager, editor, "viewer").is(204);

        share(manager.browser(), team + "/inbox/", "With", editor.name(), "Rights", List.of("add"));

        editor.browser().put(FILES + team + "/inbox/new", "text").is(201);
        editor.browser().put(FILES + team + "/new", "text").is(403);
        assertThat(shares(editor)).isEmpty();
    }

    private String member(SyncApp person) {
        return "/api/drive/groups/" + team + "/members/" + person.name();
    }

    private Reply setRole(SyncApp actor, SyncApp person, String role) {
        return actor.browser().json("PUT", member(person), "Role", role);
    }

    private List<Document> trash() {
        return entries(editor.browser().ok("GET", FILES + team + "/?trash"));
    }

    private static List<Document> shares(SyncApp person) {
        return entries(person.browser().ok("GET", "/api/drive/shares"));
    }

    static List<Document> entries(Document page) {
        List<?> all = page.get("Entries", List.class).orElseThrow();
        return all.stream().map(Document.class::cast).toList();
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.job.Threads;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Members;
import apidrive.directory.origin.Suspension;
import apidrive.directory.share.Share;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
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
    private static final String REVIEW = "/api/drive/account/review";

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
    void the_refused_leave_of_a_manager_with_many_things_counts_against_the_write_budget() {
        createLink(manager.browser(), team + "/plan");
        node.directory().update("""
                UPDATE directory.account SET sponsors = array_fill('gone'::text, '{500000}') WHERE name = ?""",
                manager.name());  // as many heirs for one link as 12,000 links could have

        manager.browser().delete(member(manager)).is(409);

        manager.browser().delete(member(manager)).is(503);
    }

    @Test
    void a_manager_that_holds_its_own_account_cannot_keep_a_member_locked() throws SQLException {
        try (Connection slowChange = node.directory().superuser().getConnection()) {
            slowChange.setAutoCommit(false);
            Sql.run(slowChange, "SELECT FROM directory.account WHERE name = ? FOR NO KEY UPDATE", manager.name());

            assertThat(CompletableFuture.supplyAsync(() -> manager.browser().delete(member(editor)).status()))
                    .succeedsWithin(Duration.ofSeconds(15)).isEqualTo(503);
        }

        manager.browser().delete(member(editor)).is(204);
    }

    @Test
    void a_member_whose_account_a_slow_change_has_locked_signs_in_with_a_password() throws SQLException {
        try (Connection slowChange = node.directory().superuser().getConnection()) {
            slowChange.setAutoCommit(false);
            Sql.run(slowChange, "SELECT FROM directory.account WHERE name = ? FOR NO KEY UPDATE", editor.name());

            assertThat(CompletableFuture.supplyAsync(() -> TestAccounts.jwt(editor.browser())))
                    .succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void a_manager_locks_no_other_space_of_a_member_that_it_removes() throws SQLException {
        try (Connection upload = node.directory().superuser().getConnection()) {
            upload.setAutoCommit(false);
            Sql.run(upload, "SELECT pg_advisory_xact_lock_shared(('x' || encode(sha256(?::text::bytea), 'hex'))"
                    + "::bit(64)::bigint)", editor.name());

            assertThat(CompletableFuture.supplyAsync(() -> manager.browser().delete(member(editor)).status()))
                    .succeedsWithin(Duration.ofSeconds(15)).isEqualTo(204);
        }
    }

    @Test
    void a_former_member_cannot_lock_the_space_of_the_group() throws SQLException {
        createLink(editor.browser(), team + "/plan");
        manager.browser().delete(member(editor)).is(204);
        try (Connection revocation = node.directory().superuser().getConnection()) {
            revocation.setAutoCommit(false);
            Accounts.lockForRevocation(revocation, editor.name());

            assertThat(CompletableFuture.runAsync(() -> manager.browser().write(file + "2", "text")))
                    .succeedsWithin(Duration.ofSeconds(15));
        }
    }

    @Thorough
    @Test
    void a_member_whose_own_reset_waits_elsewhere_does_not_keep_the_group_locked() throws SQLException {
        String link = createLink(editor.browser(), team + "/plan");
        String token = tokenOf(admin.ok("POST", "/api/admin/accounts/" + editor.name() + "/password-link"));
        try (Connection slow = node.directory().superuser().getConnection()) {
            slow.setAutoCommit(false);
            Accounts.lock(slow, editor.name());
            CompletableFuture<Reply> reset = node.directory().startWaiting(1,
                    () -> stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", PASSWORD));
            CompletableFuture<Reply> thief = CompletableFuture.supplyAsync(() -> editor.browser().json("PUT",
                    "/api/drive/account/password", "OldPassword", PASSWORD, "Password", "taken over by a thief"),
                    task -> Threads.start("thief", task));

            assertThat(CompletableFuture.runAsync(() -> manager.browser().put(file + "2", "text").is(201)))
                    .succeedsWithin(Duration.ofSeconds(20));
            slow.rollback();
            reset.join().ok();
            assertThat(thief.join().status()).isIn(401, 403, 503);
        }
        stranger.get(link).is(404);
    }

    @Test
    void a_removal_that_waits_until_its_session_has_ended_changes_nothing() throws SQLException {
        try (Connection slow = node.directory().superuser().getConnection()) {
            slow.setAutoCommit(false);
            Accounts.lock(slow, team);
            CompletableFuture<Reply> removal =
                    node.directory().startWaiting(1, () -> manager.browser().delete(member(editor)));
            reset(manager);
            slow.rollback();

            removal.join().is(401);
        }
        editor.browser().get(file).is(200);
    }

    @Thorough
    @Test
    void deleting_a_group_hides_no_link_that_was_moved_out_of_it() {
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        SyncApp second = SyncApp.invite(admin, "second");
        setRole(manager, accomplice, "manager").is(204);
        setRole(accomplice, second, "editor").is(204);
        String link = createLink(second.browser(), team + "/plan");
        createGroup(admin, team + "-new", editor.name() + ":manager");
        editor.browser().post(file + "?move=plan&space=" + team + "-new").is(200);
        node.directory().execute("UPDATE directory.trash SET ends_at = 'epoch' WHERE is_moved");
        await().until(() -> admin.status("DELETE", "/api/admin/accounts/" + team) == 204);
        stranger.get(link).is(200);

        reset(manager);

        stranger.get(link).is(404);
    }

    @Thorough
    @Test
    void the_review_removes_a_member_whose_role_is_suspended_already() {
        SyncApp robbed = newAdministrator();
        SyncApp added = SyncApp.invite(admin, "added");
        setRole(robbed, added, "viewer").is(204);
        setRole(manager, added, "editor").is(204);
        List<TestClient> reviewers = List.of(reset(manager), reset(robbed));

        removeInReview(reviewers.get(1), added);

        assertThat(reviewers).allSatisfy(reviewer -> assertThat(reviewer.read(REVIEW)).doesNotContain(added.name()));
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

    @Test
    void the_links_of_an_account_that_deletes_itself_are_suspended() {
        String link = createLink(editor.browser(), team + "/plan");
        admin.ok("PUT", "/api/admin/accounts/" + editor.name(), "IsAdministrator", true);

        editor.browser().ok("DELETE", "/api/admin/accounts/" + editor.name());

        stranger.get(link).is(404);
        manager.browser().ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer", "removed", "disabled", "deleted"})
    void a_link_outlives_its_creator_and_passes_to_the_managers(String fate) {
        String link = createLink(editor.browser(), team + "/plan");
        share(editor.browser(), team + "/plan", "With", editor.name(), "Rights", List.of("read", "change"));
        assertThat(shares(manager)).noneMatch(one -> one.text("Url").isPresent());

        switch (fate) {
            case "viewer" -> setRole(manager, editor, fate).is(204);
            case "removed" -> manager.browser().delete(member(editor)).is(204);
            case "disabled" -> admin.ok("PUT", "/api/admin/accounts/" + editor.name(), "IsDisabled", true);
            default -> admin.ok("DELETE", "/api/admin/accounts/" + editor.name());
        }

        assertThat(stranger.read(link)).isEqualTo("text");
        assertThat(shares(manager)).singleElement().satisfies(one -> {
            assertThat(one.text("Url")).isEmpty();
            manager.browser().ok("PATCH", "/api/drive/shares/" + one.text("Id").orElseThrow(), "MaxDownloads", 5);
        });
        assertThat(editor.browser().write(file, "changed")).isIn(401, 403);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"the creator", "the remover"})
    void a_reset_suspends_the_link_of_a_former_member(String whose) {
        SyncApp remover = SyncApp.invite(admin, "remover");
        admin.ok("PUT", "/api/admin/accounts/" + remover.name(), "IsAdministrator", true);
        String link = createLink(editor.browser(), team + "/plan");
        remover.browser().delete(member(editor)).is(204);

        TestClient afterReset = reset(whose.equals("the creator") ? editor : remover);

        stranger.get(link).is(404);
        (whose.equals("the creator") ? manager.browser() : afterReset)
                .ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Test
    void an_inherited_link_with_a_new_address_belongs_to_the_manager_who_kept_it() {
        String old = createLink(editor.browser(), team + "/plan");
        admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + editor.name());
        reset(editor);

        manager.browser().ok("POST", REVIEW + "/keep", "IsAll", true);

        String link = URI.create(shares(manager).get(0).text("Url").orElseThrow()).getPath();
        assertThat(List.of(stranger.get(old).status(), stranger.get(link).status())).containsExactly(404, 200);
        reset(manager);
        stranger.get(link).is(404);
    }

    @Thorough
    @Test
    void the_reset_of_a_manager_suspends_the_members_that_came_through_it_and_their_links() {
        SyncApp first = SyncApp.invite(admin, "first");
        SyncApp second = SyncApp.invite(admin, "second");
        String honest = createLink(editor.browser(), team + "/plan");
        setRole(manager, first, "manager").is(204);
        setRole(first, second, "manager").is(204);
        second.browser().delete(member(first)).is(204);  // now each has its role from the other
        setRole(second, first, "editor").is(204);
        String link = createLink(first.browser(), team + "/plan");

        TestClient owner = reset(manager);

        assertThat(List.of(first, second)).allMatch(one -> one.browser().get(file).status() == 404);
        assertThat(List.of(stranger.get(link).status(), stranger.get(honest).status())).containsExactly(404, 200);
        owner.ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        assertThat(owner.get("/api/drive/groups/" + team + "/members").documents())
                .map(one -> one.text("Role").orElseThrow()).containsExactly("editor", "editor", "manager", "manager");
        stranger.get(link).is(200);
    }

    @Test
    void a_link_with_40_origins_is_suspended_instead_of_getting_more() {
        String link = createLink(editor.browser(), team + "/plan");
        node.directory().update("""
                INSERT INTO directory.origin
                       (kind, target, space, actor, client, needs_review, credential_kind, credential_name)
                SELECT kind, target, space, actor, client, needs_review, credential_kind, credential_name
                  FROM directory.origin, generate_series(1, 39) WHERE kind = 'share' AND actor = ?""", editor.name());

        manager.browser().delete(member(editor)).is(204);

        assertThat(node.directory().number("SELECT count(*) FROM directory.origin WHERE kind = 'share' AND actor = ?",
                editor.name())).isEqualTo(40);
        stranger.get(link).is(404);
        manager.browser().ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Thorough
    @Test
    void the_link_of_a_member_with_40_sponsors_is_suspended_instead_of_getting_their_origins() {
        String link = createLink(editor.browser(), team + "/plan");
        setSponsors(editor, 40);

        manager.browser().delete(member(editor)).is(204);

        stranger.get(link).is(404);
        manager.browser().ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Test
    void leaving_one_group_adds_no_origins_in_another() {
        String origins = """
                SELECT count(*) FROM directory.origin
                 WHERE kind = 'share' AND space = (SELECT space FROM directory.space WHERE name = ?)""";
        createLink(editor.browser(), team + "/plan");
        manager.browser().delete(member(editor)).is(204);
        setSponsors(editor, 3);
        createGroup(admin, "empty", editor.name() + ":editor");
        long before = node.directory().number(origins, team);

        admin.delete(member(editor).replace(team, "empty")).is(204);

        assertThat(node.directory().number(origins, team)).isPositive().isEqualTo(before);
    }

    @Thorough
    @Test
    void the_reset_of_an_administrator_covers_a_manager_that_was_deleted() {
        SyncApp robbed = newAdministrator();
        SyncApp helper = SyncApp.invite(admin, "helper");
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        appointManager(robbed, helper);
        setRole(helper, accomplice, "manager").is(204);
        robbed.browser().ok("DELETE", "/api/admin/accounts/" + helper.name());

        TestClient owner = reset(robbed);

        assertThat(owner.get(REVIEW).text()).contains(accomplice.name());
        accomplice.browser().get(file).is(200);
    }

    @Thorough
    @Test
    void the_reset_of_an_administrator_suspends_the_link_of_a_member_who_left() {
        SyncApp robbed = newAdministrator();
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        appointManager(robbed, accomplice);
        String link = createLink(accomplice.browser(), team + "/plan");
        accomplice.browser().delete(member(accomplice)).is(204);

        reset(robbed);

        stranger.get(link).is(404);
    }

    @Test
    void the_row_of_a_share_does_not_grow_with_the_managers() {
        createLink(editor.browser(), team + "/plan");
        String length = "SELECT length(found::text) FROM (" + Share.SELECT + "WHERE space.name = ?) AS found";
        long before = node.directory().number(length, team);

        setRole(manager, editor, "manager").is(204);

        assertThat(node.directory().number(length, team)).isEqualTo(before);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"steps down", "is deleted", "deletes its sponsor and steps down"})
    void a_reset_suspends_the_link_of_a_former_appointee(String fate) {
        SyncApp robbed = newAdministrator();
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        String account = "/api/admin/accounts/" + accomplice.name();
        robbed.browser().ok("PUT", account, "IsAdministrator", true);
        String link = createLink(accomplice.browser(), team + "/plan");
        if (fate.startsWith("deletes")) {
            accomplice.browser().ok("DELETE", "/api/admin/accounts/" + robbed.name());
        }
        if (fate.endsWith("steps down")) {
            accomplice.browser().ok("PUT", account, "IsAdministrator", false);
        } else {
            admin.ok("DELETE", account);
        }
        if (fate.startsWith("deletes")) {
            admin.ok("POST", "/api/admin/accounts", "Name", robbed.name(), "IsAdministrator", true);
        }

        TestClient owner = reset(robbed);

        stranger.get(link).is(404);
        owner.ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"nothing", "deletes its sponsor", "joins again"})
    void a_reset_shows_the_member_of_an_appointee_who_has_resigned(String lastAct) {
        boolean isRobbedCreatedAgain = lastAct.startsWith("deletes");
        SyncApp robbed = newAdministrator();
        SyncApp appointee = SyncApp.invite(admin, "appointee");
        SyncApp hidden = SyncApp.invite(admin, "hidden");
        appointManager(robbed, appointee);
        setRole(appointee, hidden, "manager").is(204);
        robbed.browser().ok("PUT", "/api/admin/accounts/" + appointee.name(), "IsAdministrator", true);
        robbed.browser().delete(member(appointee)).is(204);
        if (isRobbedCreatedAgain) {
            appointee.browser().delete("/api/admin/accounts/" + robbed.name()).is(204);
        } else if (lastAct.equals("joins again")) {
            setRole(hidden, appointee, "manager").is(204);
        }
        appointee.browser().ok("PUT", "/api/admin/accounts/" + appointee.name(), "IsAdministrator", false);
        if (isRobbedCreatedAgain) {
            admin.ok("POST", "/api/admin/accounts", "Name", robbed.name(), "IsAdministrator", true);
        }
        admin.ok("POST", "/api/admin/accounts/" + robbed.name() + "/password-link?lockOut=true");

        removeInReview(reset(robbed), hidden);

        assertThat(hidden.browser().status("GET", file)).isEqualTo(404);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reset_shows_the_role_that_an_appointee_got_from_its_own_accomplice(boolean isDemotedBefore) {
        SyncApp robbed = newAdministrator();
        SyncApp appointee = SyncApp.invite(admin, "appointee");
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        robbed.browser().ok("PUT", "/api/admin/accounts/" + appointee.name(), "IsAdministrator", true);
        appointManager(appointee, accomplice);
        setRole(accomplice, appointee, "manager").is(204);
        appointee.browser().delete(member(accomplice)).is(204);
        if (isDemotedBefore) {
            robbed.browser().ok("PUT", "/api/admin/accounts/" + appointee.name(), "IsAdministrator", false);
        }

        removeInReview(reset(robbed), appointee);

        assertThat(appointee.browser().status("GET", file)).isEqualTo(404);
    }

    @Thorough
    @Test
    void a_promotion_by_another_administrator_hides_no_member() {
        SyncApp robbed = newAdministrator();
        SyncApp hidden = SyncApp.invite(admin, "hidden");
        setRole(robbed, hidden, "viewer").is(204);
        appointManager(newAdministrator(), hidden);

        removeInReview(reset(robbed), hidden);

        assertThat(hidden.browser().status("GET", file)).isEqualTo(404);
    }

    @Test
    void a_reset_finds_the_member_that_its_account_is_just_inheriting() throws SQLException {
        SyncApp hidden = SyncApp.invite(admin, "hidden");
        setRole(manager, editor, "manager").is(204);
        setRole(editor, hidden, "manager").is(204);

        node.directory().overlap(this::removeEditor, connection -> suspendAllOf(connection, manager));

        assertThat(hidden.browser().status("GET", file)).isEqualTo(404);
    }

    @Test
    void a_member_that_leaves_during_the_reset_of_an_administrator_hides_no_other() throws SQLException {
        SyncApp robbed = newAdministrator();
        SyncApp hidden = SyncApp.invite(admin, "hidden");
        appointManager(robbed, editor);
        setRole(editor, hidden, "manager").is(204);

        node.directory().overlap(connection -> suspendAllOf(connection, robbed), this::removeEditor);

        assertThat(hidden.browser().status("GET", file)).isEqualTo(404);
    }

    @Test
    void disabling_an_account_does_not_hide_its_takeover_from_the_review() {
        SyncApp robbed = newAdministrator();
        robbed.browser().ok("POST", "/api/admin/accounts/" + editor.name() + "/password-link");
        robbed.browser().ok("PUT", "/api/admin/accounts/" + editor.name(), "IsDisabled", true);

        TestClient owner = reset(robbed);

        assertThat(owner.get(REVIEW).text()).contains(editor.name());
        removeInReview(owner, editor);
        assertThat(owner.get(REVIEW).text()).doesNotContain(editor.name());
    }

    @Thorough
    @Test
    void the_review_ends_a_takeover_by_an_address_that_was_removed_again() {
        SyncApp robbed = newAdministrator();
        String account = "/api/admin/accounts/" + editor.name();
        robbed.browser().ok("PUT", account, "Email", "intruder@example.org");
        robbed.browser().ok("PUT", account, "Email", null);

        removeInReview(reset(robbed), editor);

        admin.ok("PUT", account, "IsDisabled", false);
        editor.client().get(file).is(401);
        stranger.json("POST", "/api/drive/jwt", "Name", editor.name(), "Password", PASSWORD).is(401);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_member_that_leaves_during_the_review_hides_no_link_and_no_member(boolean isRemovedByAccomplice) {
        SyncApp robbed = newAdministrator();
        SyncApp first = SyncApp.invite(admin, "first");
        SyncApp second = SyncApp.invite(admin, "second");
        appointManager(robbed, first);
        TestClient owner = reset(robbed);
        setRole(first, second, "manager").is(204);
        String link = createLink(first.browser(), team + "/plan");

        (isRemovedByAccomplice ? second : first).browser().delete(member(first)).is(204);

        stranger.get(link).is(404);
        second.browser().get(file).is(404);
        assertThat(owner.get(REVIEW).text()).contains(second.name());
    }

    @Thorough
    @Test
    void removing_a_member_in_the_review_suspends_its_links_and_members() {
        SyncApp robbed = newAdministrator();
        SyncApp first = SyncApp.invite(admin, "first");
        SyncApp second = SyncApp.invite(admin, "second");
        appointManager(robbed, first);
        setRole(first, second, "viewer").is(204);
        String link = createLink(first.browser(), team + "/plan");
        TestClient owner = reset(robbed);

        removeInReview(owner, first);

        stranger.get(link).is(404);
        second.browser().get(file).is(404);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_move_to_another_group_hides_no_link_of_an_accomplice(boolean isRemoved) {
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        setRole(manager, accomplice, "editor").is(204);
        String link = createLink(accomplice.browser(), team + "/plan");
        createGroup(admin, team + "-chess", editor.name() + ":editor");
        editor.browser().ok("POST", file + "?move=plan&space=" + team + "-chess");
        if (isRemoved) {
            manager.browser().delete(member(accomplice)).is(204);
        }
        stranger.get(link).is(200);

        reset(manager);

        stranger.get(link).is(404);
    }

    @Thorough
    @Test
    void a_reset_suspends_a_chain_of_3000_managers() {
        node.directory().update("""
                WITH people AS (
                    INSERT INTO directory.account (name, display_name, is_group, is_administrator)
                    SELECT 'chained' || n, 'Chained', false, false FROM generate_series(1, 3000) AS n
                    RETURNING account AS person),
                team AS (SELECT space, account FROM directory.space WHERE name = ?),
                members AS (
                    INSERT INTO directory.membership (member, group_id, role)
                    SELECT person, account, 'manager' FROM people, team)
                INSERT INTO directory.origin
                       (kind, target, space, account, actor, client, needs_review, credential_kind, credential_name)
                SELECT 'role', person, space, lag(person, 1, robbed.account) OVER (), '', '127.0.0.1', false, '', ''
                  FROM people, team, directory.account AS robbed WHERE robbed.name = ?""", team, manager.name());

        TestClient owner = reset(manager);

        assertThat(owner.get("/api/drive/groups/" + team + "/members").documents()).hasSize(2);
        node.directory().execute("DELETE FROM directory.origin WHERE actor = ''");  // from the reviews of other tests
    }

    @Test
    void the_reset_of_a_manager_suspends_nothing_in_other_groups() {
        String link = createLink(editor.browser(), team + "/plan");
        SyncApp outsider = SyncApp.invite(admin, "outsider");
        createGroup(admin, team + "-chess", outsider.name() + ":manager", editor.name() + ":editor");
        outsider.browser().delete("/api/drive/groups/" + team + "-chess/members/" + editor.name()).is(204);

        reset(outsider);

        stranger.get(link).is(200);
    }

    @Thorough
    @Test
    void a_manager_who_keeps_changing_roles_cannot_prevent_the_own_reset() {
        SyncApp accomplice = SyncApp.invite(admin, "accomplice");
        setRole(manager, accomplice, "editor").is(204);

        TestClient.concurrently(4, n -> n == 0 ? reset(manager).get(file).status() : IntStream.range(0, 200)
                .map(round -> setRole(manager, accomplice, round % 2 == 0 ? "viewer" : "editor").status())
                .filter(status -> status == 401).findFirst().orElse(0));

        manager.browser().get(file).is(401);
        accomplice.browser().get(file).is(404);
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
        String deep = team + " (group)/a/b/";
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

    private void removeEditor(Connection connection) throws SQLException {
        Members.set(connection, team, editor.name(), Optional.empty(), new Audit.Actor("operator", null));
    }

    /** As a reset does that has not locked the team's space, because the account has things in very many. */
    private static void suspendAllOf(Connection connection, SyncApp person) throws SQLException {
        Suspension.ofAccount(connection, Accounts.lock(connection, person.name()).id(), false);
    }

    private String member(SyncApp person) {
        return "/api/drive/groups/" + team + "/members/" + person.name();
    }

    private Reply setRole(SyncApp actor, SyncApp person, String role) {
        return actor.browser().json("PUT", member(person), "Role", role);
    }

    private void appointManager(SyncApp administrator, SyncApp person) {
        administrator.browser().ok("PUT",
                "/api/admin/accounts/" + team + "/members/" + person.name() + "?role=manager");
    }

    private static void removeInReview(TestClient reviewer, SyncApp person) {
        reviewer.ok("POST", REVIEW + "/remove", "Ids", entries(reviewer.ok("GET", REVIEW)).stream()
                .filter(item -> item.text("Name").orElse("").equals(person.name()))
                .map(item -> item.text("Id").orElseThrow()).toList());
    }

    private static SyncApp newAdministrator() {
        SyncApp person = SyncApp.invite(admin, "robbed");
        admin.ok("PUT", "/api/admin/accounts/" + person.name(), "IsAdministrator", true);
        return person;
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

    private static TestClient reset(SyncApp person) {
        String token = tokenOf(admin.ok("POST", "/api/admin/accounts/" + person.name() + "/password-link"));
        return stranger.session(
                stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", PASSWORD));
    }

    private static void setSponsors(SyncApp person, int count) {
        String[] names = IntStream.range(0, count).mapToObj(one -> person.name() + "-" + one).toArray(String[]::new);
        for (String sponsor : names) {
            admin.ok("POST", "/api/admin/accounts", "Name", sponsor);
        }
        node.directory().update("UPDATE directory.account SET sponsors = ? WHERE name = ?", names, person.name());
    }
}

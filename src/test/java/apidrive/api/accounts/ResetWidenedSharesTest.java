package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.reset;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.account.Accounts;
import apidrive.directory.origin.Suspension;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An intruder who knows a colleague's link must not keep what they have brought within its reach. */
@Thorough
class ResetWidenedSharesTest {
    private static final List<String> ALL_RIGHTS = List.of("see", "read", "add", "change", "delete");
    private static final String IS_BLOCKING =
            "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";

    private static TestNode node;
    private static TestClient operator;
    private static TestClient colleague;
    private static int tests;

    private final String robbed = "robbed" + ++tests;
    private final String team = robbed + "-team";
    private final String top = FILES + team + "/";
    private TestClient thief;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of());
        operator = administrator(node);
        colleague = invite(operator, "colleague");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createTeam() {
        thief = invite(operator, robbed);
        createGroup(operator, team, robbed + ":manager", "colleague:manager");
        Stream.of("press/old/file", "press/wages/file", "plans/file")
                .forEach(path -> colleague.write(top + path, "x"));
    }

    @Test
    void a_moved_file_suspends_the_link() {
        String link = createLink(colleague, team + "/press/");

        thief.post(top + "plans/file?move=press/plan").is(200);

        assertSuspendedUntilKept(link + "/plan", robbed);
    }

    @Test
    void a_shared_folder_that_takes_the_name_of_another_suspends_its_link() {
        String link = createLink(colleague, team + "/press/");
        thief.post(top + "plans/?move=hidden/").is(200);

        thief.post(top + "press/?move=plans/").is(200);

        colleague.write(top + "plans/new", "secret");
        assertSuspendedUntilKept(link + "/new", robbed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_restored_folder_suspends_the_link(boolean isMerged) {
        colleague.post(top + "press/wages/?trash").ok();
        if (isMerged) {
            colleague.write(top + "press/wages/other", "open");
        }
        String link = createLink(colleague, team + "/press/");

        restoreOnlyItem();

        assertSuspendedUntilKept(link + "/wages/file", robbed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename", "restore", "rewind"})
    void a_link_inside_a_folder_that_gets_its_path_is_suspended(String way) {
        String link = createLink(colleague, team + "/press/old/file");
        Instant before = node.now();
        colleague.post(top + (way.equals("restore") ? "press/?trash" : "press/?move=news/")).ok();

        switch (way) {
            case "rename" -> thief.post(top + "news/?move=press/").ok();
            case "restore" -> restoreOnlyItem();
            default -> rewind(before);
        }

        assertSuspendedUntilKept(link, robbed);
    }

    @Test
    void a_limited_credential_is_suspended_with_the_links_of_its_owner_that_it_widened() {
        List<String> links = Stream.generate(() -> createLink(thief, team + "/press/old/")).limit(2).toList();
        Document limited = thief.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "app",
                "Space", team, "Path", "press/");
        operator.signedOut().bearer(limited.text("Secret").orElseThrow())
                .post(top + "press/wages/?move=press/old/wages/").is(200);

        thief.ok("DELETE", "/api/drive/account/credentials/" + limited.text("Id").orElseThrow() + "?suspend=true");

        links.forEach(link -> operator.signedOut().get(link + "/wages/file").is(404));
        keepAll(thief);
        links.forEach(link -> operator.signedOut().get(link + "/wages/file").is(200));
    }

    @Test
    void the_limited_credentials_of_an_account_add_at_most_five_origins_to_a_share() {
        colleague.write(top + "press/0", "x");
        String link = createLink(colleague, team + "/press/0");

        for (int i = 0; i < 7; i++) {
            operator.signedOut().bearer(credential(thief, "token", "Space", team, "Path", "press/"))
                    .post(top + "press/" + i + "?move=press/" + (i + 1)).is(200);
        }

        assertThat(node.directory().number("SELECT count(*) FROM directory.origin WHERE actor = ?", robbed))
                .isEqualTo(5);
        assertSuspendedUntilKept(link, robbed);
    }

    @Test
    void a_restored_file_suspends_its_own_link() {
        String link = createLink(colleague, team + "/plans/file");
        colleague.post(top + "plans/file?trash").ok();

        restoreOnlyItem();

        assertSuspendedUntilKept(link, robbed);
    }

    @Test
    void a_rewind_suspends_only_the_links_into_which_it_moves_something() {
        Instant before = node.now();
        colleague.post(top + "press/wages/file?move=wages").is(200);
        String link = createLink(colleague, team + "/press/");
        String other = createLink(colleague, team + "/plans/");

        rewind(before);

        assertSuspendedUntilKept(link + "/wages/file", robbed);
        reset(operator, robbed);
        operator.signedOut().get(other + "/file").is(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_administrators_move_in_the_space_of_a_person_suspends_the_link(boolean usesToken) {
        Stream.of("/press/file", "/wages/file").forEach(path -> thief.write(FILES + robbed + path, "x"));
        String link = createLink(thief, robbed + "/press/");
        TestClient session = appoint(operator, robbed + "-admin");
        TestClient mover = !usesToken ? session : operator.signedOut()
                .bearer(session.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());

        mover.post(FILES + robbed + "/wages/?move=press/wages/").is(200);

        assertSuspendedUntilKept(link + "/wages/file", robbed + "-admin");
    }

    @Test
    void the_link_of_a_token_survives_the_removal_of_the_mover_but_not_its_reset() {
        String link = createLink(operator, team + "/press/") + "/plans/file";
        thief.post(top + "plans/?move=press/plans/").is(200);
        operator.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + robbed);
        operator.signedOut().get(link).is(200);

        reset(operator, robbed);

        operator.signedOut().get(link).is(404);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_move_of_a_recipient_counts_for_it_and_for_the_account_that_shared(boolean isRecipientReset) {
        String link = createLink(colleague, team + "/press/") + "/plans/file";
        TestClient recipient = invite(operator, robbed + "-guest");
        share(thief, team + "/", "With", robbed + "-guest", "Rights", ALL_RIGHTS);
        recipient.post(top + "plans/?move=press/plans/").is(200);
        operator.signedOut().get(link).is(200);

        TestClient owner = reset(operator, isRecipientReset ? robbed + "-guest" : robbed);

        operator.signedOut().get(link).is(404);
        keepAll(isRecipientReset ? thief : owner);
        operator.signedOut().get(link).is(200);
    }

    @Test
    void the_move_of_a_recipient_fails_if_its_share_is_suspended_meanwhile() {
        String link = createLink(colleague, team + "/press/");
        TestClient recipient = invite(operator, robbed + "-guest");
        share(thief, team + "/", "With", robbed + "-guest", "Rights", ALL_RIGHTS);

        CompletableFuture<Reply> move = new Database(node.directory().runner()).inTransaction(reset -> {
            Suspension.ofAccount(reset, Accounts.lock(reset, robbed).id(), false);
            CompletableFuture<Reply> started =
                    CompletableFuture.supplyAsync(() -> recipient.post(top + "plans/file?move=press/plan"));
            await().until(() -> started.isDone() || Sql.exists(reset, IS_BLOCKING));
            return started;
        });

        assertThat(move.join().status()).isIn(403, 404, 503);
        operator.signedOut().get(link + "/plan").is(404);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_move_of_a_recipient_through_a_group_counts_for_the_account_that_added_it(boolean isAdministrator) {
        operator.ok("PUT", "/api/admin/accounts/" + robbed, "IsAdministrator", isAdministrator);
        String project = shareProjectWithTeam();
        String link = createLink(colleague, project + "press/") + "/plans/file";
        addEditor("-added").post(FILES + project + "plans/?move=" + robbed + "/press/plans/").is(200);
        operator.signedOut().get(link).is(200);

        reset(operator, robbed);

        operator.signedOut().get(link).is(404);
    }

    @Test
    void an_earlier_move_of_an_accomplice_does_not_hide_that_of_the_member_that_it_added() {
        String project = shareProjectWithTeam();
        String link = createLink(colleague, project + "press/") + "/plans/file";
        String members = "/api/drive/groups/" + team + "/members/" + robbed;
        TestClient first = invite(operator, robbed + "-first");
        TestClient second = invite(operator, robbed + "-second");
        share(colleague, project + "press/", "With", robbed + "-first", "Rights", ALL_RIGHTS);
        first.write(FILES + robbed + "-first/decoy", "x");
        first.post(FILES + robbed + "-first/decoy?move=" + robbed + "/press/decoy&space=colleague").is(200);
        thief.ok("PUT", members + "-first", "Role", "manager");
        first.ok("PUT", members + "-second", "Role", "editor");
        second.post(FILES + project + "plans/?move=" + robbed + "/press/plans/").is(200);
        first.ok("DELETE", members + "-second");
        thief.ok("DELETE", members + "-first");

        assertSuspendedByReset(link, robbed);
    }

    @Test
    void a_recipient_who_may_rename_but_not_delete_answers_for_the_link() {
        String link = createLink(colleague, team + "/press/") + "/old/file";
        TestClient recipient = invite(operator, robbed + "-guest");
        share(colleague, team + "/", "With", robbed + "-guest", "Rights", List.of("see", "read", "change"));
        recipient.post(top + "plans/?move=hidden/").is(200);

        recipient.post(top + "press/?move=plans/").is(200);

        assertSuspendedByReset(link, robbed + "-guest");
    }

    @Test
    void widening_the_share_of_a_removed_member_does_not_hide_the_moves_of_its_recipient() {
        String link = createLink(colleague, team + "/press/old/") + "/wages/file";
        TestClient recipient = invite(operator, robbed + "-guest");
        share(addEditor("-added"), team + "/press/", "With", robbed + "-guest", "Rights", ALL_RIGHTS);
        thief.post(top + "plans/file?move=press/decoy").is(200);
        thief.ok("DELETE", "/api/drive/groups/" + team + "/members/" + robbed + "-added");

        recipient.post(top + "press/wages/?move=press/old/wages/").is(200);

        assertSuspendedUntilKept(link, robbed);
    }

    @Test
    void a_recipient_cannot_suspend_a_link_above_its_share() {
        String link = createLink(colleague, team + "/press/") + "/old/file";
        TestClient recipient = invite(operator, robbed + "-guest");
        share(colleague, team + "/press/old/", "With", robbed + "-guest", "Rights", ALL_RIGHTS);
        recipient.write(FILES + robbed + "-guest/own", "x");
        recipient.post(FILES + robbed + "-guest/own?move=press/old/own&space=" + team).is(200);

        reset(operator, robbed + "-guest");

        operator.signedOut().get(link).is(200);
    }

    @Test
    void writing_and_renaming_within_a_shared_folder_suspend_nothing() {
        String link = createLink(colleague, team + "/press/");
        thief.write(top + "press/draft", "news");
        thief.post(top + "press/draft?move=press/old/news").is(200);

        reset(operator, robbed);

        operator.signedOut().get(link + "/old/news").is(200);
    }

    private String shareProjectWithTeam() {
        String project = "colleague/" + robbed + "/";
        Stream.of("press/file", "plans/file").forEach(path -> colleague.write(FILES + project + path, "x"));
        share(colleague, project, "With", team, "Rights", ALL_RIGHTS);
        return project;
    }

    private TestClient addEditor(String suffix) {
        TestClient editor = invite(operator, robbed + suffix);
        thief.ok("PUT", "/api/drive/groups/" + team + "/members/" + robbed + suffix, "Role", "editor");
        return editor;
    }

    private void rewind(Instant moment) {
        thief.post(top + "?rewind=" + moment).ok();
        await().until(() -> thief.get(top + "?rewind").one("IsFinished").equals("true"));
    }

    private void restoreOnlyItem() {
        thief.post(top + "?restore=" + thief.get(top + "?trash").all("Entries.Number").get(0)).ok();
    }

    private static void assertSuspendedUntilKept(String url, String account) {
        keepAll(assertSuspendedByReset(url, account));
        operator.signedOut().get(url).is(200);
    }

    /** Returns the new session of the account. */
    private static TestClient assertSuspendedByReset(String url, String account) {
        operator.signedOut().get(url).is(200);
        TestClient owner = reset(operator, account);
        operator.signedOut().get(url).is(404);
        return owner;
    }

    private static void keepAll(TestClient reviewer) {
        reviewer.ok("POST", "/api/drive/account/review/keep", "IsAll", true, "KeepsUrls", true);
    }
}

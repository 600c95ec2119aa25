package apidrive.api.accounts;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.chunked;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Document;
import apidrive.directory.Spaces;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Credential;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.LoginThrottle;
import apidrive.directory.account.Sessions;
import apidrive.directory.origin.Reviews;
import apidrive.directory.secret.TokenText;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestDesktop;
import apidrive.testing.TestThreads;
import apidrive.testing.Thorough;
import com.google.common.util.concurrent.Uninterruptibles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an intruder has set up must not work after a reset, until the owner keeps it. */
class ResetTest {
    private static final String REVIEW = "/api/drive/account/review";
    private static final String STORAGE = "/api/drive/storage/spaces/";
    private static final String CREDENTIALS = "/api/drive/account/credentials";
    private static final byte[] LOCK = ("<lockinfo xmlns='DAV:'><lockscope><exclusive/></lockscope>"
            + "<locktype><write/></locktype></lockinfo>").getBytes(StandardCharsets.UTF_8);
    private static final String NEW = "a new password";

    private static TestNode node;
    private static TestDatabase database;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient mallory;
    private static TestBucket bucket;

    @BeforeAll
    static void start() {
        node = TestNode.start(TestDesktop.nodeSettings(Map.of("allow-private-clouds", "true",
                "trusted-proxies", "127.0.0.1", "restore-window", "P2D",
                "network-key-file", TestNode.NETWORK_KEY_FILE.toString())));
        database = node.database();
        admin = administrator(node);
        stranger = TestClient.of(node);
        mallory = invite(admin, "mallory");
        bucket = new TestBucket(node);
        admin.ok("PUT", "/api/admin/policy", "PeopleAddStores", true);
    }

    @AfterAll
    static void stop() {
        bucket.close();
        node.close();
    }

    @BeforeEach
    void endLockOuts() {
        database.execute("DELETE FROM directory.sign_in_failure");
    }

    @Thorough
    @Test
    void a_flood_of_the_thiefs_requests_does_not_keep_a_reset_waiting() {
        TestClient thief = invite(admin, "flooded");
        thief.write(FILES + "flooded/d/file", "secret");
        CountDownLatch started = new CountDownLatch(50);
        AtomicBoolean hasEnded = new AtomicBoolean();

        concurrently(15, number -> {
            if (number == 0) {
                try {
                    Uninterruptibles.awaitUninterruptibly(started);
                    return admin.post("/api/admin/accounts/flooded/password-link?lockOut=true").is(200).status();
                } finally {
                    hasEnded.set(true);
                }
            }
            for (int round = 0; round < 10_000 && !hasEnded.get(); round++) {
                started.countDown();
                thief.json("POST", "/api/drive/shares", "Space", "flooded", "Path", "d/", "Rights", List.of("read"),
                        "With", "mallory");
            }
            return 0;
        });

        assertThat(thief.status("GET", FILES + "flooded/d/file")).isEqualTo(401);
        assertThat(mallory.status("GET", FILES + "flooded/d/file")).isEqualTo(404);
    }

    @Test
    void a_sign_in_waits_while_its_account_is_being_disabled_and_then_fails() throws SQLException {
        invite(admin, "disabled-meanwhile");
        try (Connection change = node.directory().superuser().getConnection()) {
            change.setAutoCommit(false);
            Accounts.setDisabled(change, "disabled-meanwhile", true, new Audit.Actor("operator", null));
            CompletableFuture<Integer> signIn = CompletableFuture.supplyAsync(() -> stranger
                    .json("POST", "/api/drive/jwt", "Name", "disabled-meanwhile", "Password", PASSWORD).status());
            await().until(() -> signIn.isDone() || node.directory().number("""
                    SELECT count(*) FROM pg_stat_activity
                     WHERE datname = current_database() AND wait_event_type = 'Lock' AND query ~ 'password'""") > 0);

            change.commit();

            assertThat(signIn.join()).isEqualTo(401);
        }
    }

    @Thorough
    @Test
    void the_reset_of_a_mover_suspends_all_links_that_came_along() {
        TestClient colleague = invite(admin, "taken-from");
        TestClient thief = invite(admin, "taker");
        String team = group("taken-team", "taken-from", "taker");
        colleague.write(FILES + team + "/folder/file", "secret");
        List<String> links = Stream.generate(() -> createLink(colleague, team + "/folder/")).limit(3).toList();
        thief.post(FILES + team + "/folder/?move=folder/&space=taker").is(200);
        links.forEach(link -> stranger.get(link + "/file").is(200));

        reset("taker");

        links.forEach(link -> stranger.get(link + "/file").is(404));
    }

    @Thorough
    @Test
    void a_link_that_a_colleague_has_moved_to_another_space_is_suspended_by_either_reset() {
        TestClient victim = invite(admin, "moved-victim");
        TestClient mover = invite(admin, "mover");
        String team = group("moved-team", "moved-victim");
        admin.ok("PUT", "/api/admin/accounts/" + team + "/members/mover");
        victim.write(FILES + team + "/folder/file", "secret");
        String link = createLink(stranger.basic(appPassword(victim)), team + "/folder/") + "/file";
        mover.post(FILES + team + "/folder/?move=folder/&space=mover").is(200);
        stranger.get(link).is(200);

        reset("moved-victim");
        stranger.get(link).is(404);
        TestClient owner = reset("mover");

        assertThat(kinds(owner)).containsExactly("share", "share");
        for (Document item : items(owner)) {
            stranger.get(link).is(404);
            owner.ok("POST", REVIEW + "/keep", "Ids", ids(List.of(item)), "KeepsUrls", true);
        }
        stranger.get(link).is(200);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"link", "cloudstrype", "lock-out", "change"})
    void every_kind_of_reset_suspends_every_kind_of_share(String way) {
        String name = "by-" + way;
        TestClient owner = invite(admin, name);
        TestClient thief = stranger.basic(appPassword(owner));
        String team = group(name + "-team", name);
        List<String> files = List.of(name + "/account", name + "/address", name + "/everybody", team + "/account");
        files.forEach(file -> owner.write(FILES + file, "secret"));
        String link = createLink(thief, name + "/");
        share(thief, name + "/account", "With", "mallory");
        share(thief, name + "/address", "Kind", "address", "With", "127.0.0.1");
        share(thief, name + "/everybody", "Kind", "everybody");
        share(thief, team + "/account", "With", "mallory");
        assertThat(files.stream().map(file -> mallory.read(FILES + file))).containsOnly("secret");

        TestClient back = switch (way) {
            case "link" -> reset(name);
            case "lock-out" -> {
                Document issued = admin.ok("POST", "/api/admin/accounts/" + name + "/password-link?lockOut=true");
                assertThat(List.of(owner.status("GET", "/api/drive/account"), stranger.status("GET", link),
                        stranger.json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD).status()))
                        .containsExactly(401, 404, 401);
                yield use(tokenOf(issued));
            }
            case "cloudstrype" -> {
                expect(stranger, 200, "POST /api/rest-auth/password/reset/confirm/", "token", resetLink(name),
                        "new_password1", NEW, "new_password2", NEW);
                yield stranger.session(stranger.json("POST", "/api/drive/session", "Name", name, "Password", NEW));
            }
            default -> {
                owner.ok("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", NEW,
                        "EndsEverythingElse", true);
                assertThat(owner.status("GET", "/api/drive/account")).as("a copy of the session").isEqualTo(401);
                yield stranger.session(stranger.json("POST", "/api/drive/session", "Name", name, "Password", NEW));
            }
        };

        assertThat(thief.status("GET", FILES + name + "/")).isEqualTo(401);
        assertThat(stranger.status("GET", link)).isEqualTo(404);
        assertThat(files.stream().map(file -> mallory.status("GET", FILES + file))).containsOnly(404);
        assertThat(mallory.read("/api/drive/shares/received")).doesNotContain(name);
        assertThat(back.ok("GET", "/api/drive/session").number("ToReview")).hasValue(5);

        back.ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        assertThat(files.stream().map(file -> mallory.read(FILES + file))).containsOnly("secret");
        assertThat(stranger.read(link + "/account")).isEqualTo("secret");
        assertThat(mallory.write(FILES + name + "/account", "changed")).isEqualTo(403);
        assertThat(items(back)).isEmpty();
    }

    @Test
    void the_review_names_a_credential_that_was_deleted_and_needs_a_session() {
        TestClient thief = stranger.basic(appPassword(invite(admin, "ann"))).with("X-Forwarded-For", "203.0.113.7");
        createLink(thief, "ann/", "Rights", List.of("add"));
        thief.ok("DELETE", "/api/drive/session");

        TestClient ann = reset("ann");

        Document item = items(ann).get(0);
        assertThat(item.members()).containsAllEntriesOf(Map.of("Kind", "share", "CredentialKind", "app-password",
                "CredentialName", "dav", "Client", "203.0.113.7", "IsSuspended", true));
        assertThat(item.get("Details", Document.class).orElseThrow().get("Rights")).contains(List.of("add"));
        assertThat(stranger.basic(appPassword(ann)).json("POST", REVIEW + "/keep", "IsAll", true).status())
                .isEqualTo(403);
        assertThat(mallory.json("POST", REVIEW + "/keep", "Ids", ids(List.of(item))).status()).isEqualTo(404);
        ann.ok("POST", REVIEW + "/remove", "Ids", ids(List.of(item)));
        assertThat(entries(ann, "/api/drive/shares")).isEmpty();
    }

    @Thorough
    @Test
    void a_kept_link_gets_a_new_secret_and_the_next_reset_suspends_it_again() {
        String listed = createLink(invite(admin, "bea"), "bea/");
        TestClient bea = reset("bea");

        bea.ok("POST", REVIEW + "/keep", "IsAll", true);

        String renewed = entries(bea, "/api/drive/shares").get(0).text("Url").map(URI::create).orElseThrow().getPath();
        assertThat(List.of(stranger.status("GET", listed), stranger.status("GET", renewed))).containsExactly(404, 200);
        reset("bea");
        assertThat(stranger.status("GET", renewed)).isEqualTo(404);
    }

    @Thorough
    @Test
    void the_review_has_pages_and_removes_all_at_once() {
        TestClient thief = invite(admin, "cal");
        IntStream.rangeClosed(0, Reviews.PAGE).forEach(number -> createLink(thief, "cal/"));
        TestClient cal = reset("cal");

        assertThat(entries(cal, REVIEW + "?after=" + cal.ok("GET", REVIEW).text("Next").orElseThrow())).hasSize(1);
        cal.ok("POST", REVIEW + "/remove", "IsAll", true);

        assertThat(entries(cal, "/api/drive/shares")).isEmpty();
    }

    @Thorough
    @Test
    void a_share_that_the_intruder_widened_is_suspended_and_those_of_other_members_stay() {
        TestClient thief = invite(admin, "dee");
        TestClient colleague = invite(admin, "dex");
        String team = group("widened", "dee", "dex");
        String link = createLink(colleague, team + "/");
        share(colleague, team + "/", "With", "mallory", "Rights", List.of("see"));
        share(thief, team + "/", "With", "mallory", "Rights", List.of("read", "delete"));

        reset("dee");

        assertThat(List.of(mallory.status("GET", FILES + team + "/"), stranger.status("GET", link)))
                .containsExactly(404, 200);
        assertThat(items(colleague)).isEmpty();
    }

    @Thorough
    @Test
    void files_come_back_from_a_store_that_withholds_them() {
        TestClient thief = invite(admin, "eva");
        thief.write(FILES + "eva/old", chunked("old"));
        moveToBucket(thief, "eva");
        await().atMost(Duration.ofMinutes(1)).until(() -> locations("eva").equals(List.of("clouds")));
        bucket.setDisabled(true);
        try {
            TestClient eva = reset("eva");
            eva.write(FILES + "eva/new", chunked("new"));

            await().atMost(Duration.ofMinutes(1)).until(() -> locations("eva").equals(List.of("servers")));
            assertThat(eva.read(FILES + "eva/old") + eva.read(FILES + "eva/new"))
                    .isEqualToIgnoringWhitespace("oldnew");
            assertThat(storage("eva")).containsExactly("servers", "suspended");
            assertThat(kinds(eva)).containsExactly("storage-policy", "store");
            assertThat(eva.json("PUT", STORAGE + "eva/policy", "Location", "clouds", "Copies", 1).status())
                    .isEqualTo(409);

            eva.ok("POST", REVIEW + "/remove", "IsAll", true);
            assertThat(storage("eva")).containsExactly("servers", "removing");
        } finally {
            bucket.setDisabled(false);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"removed", "disabled", "deleted"})
    void a_former_member_leaves_no_working_store_or_policy(String name) {
        TestClient leaving = invite(admin, name);
        TestClient colleague = invite(admin, name + "-colleague");
        String team = group(name + "-team", name, name + "-colleague");
        moveToBucket(leaving, team);

        switch (name) {
            case "removed" -> admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + name);
            case "disabled" -> admin.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", true);
            default -> admin.ok("DELETE", "/api/admin/accounts/" + name);
        }

        assertThat(storage(team)).containsExactly("servers", "suspended");
        assertThat(items(mallory)).isEmpty();
        assertThat(items(colleague)).hasSize(2).allMatch(item -> item.text("CreatedBy").orElseThrow().equals(name));
        colleague.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(storage(team)).containsExactly("clouds", "working");
    }

    @Thorough
    @Test
    void settings_address_application_lock_and_upload_of_an_intruder_stop_working() {
        TestClient thief = invite(admin, "fay");
        TestClient program = stranger.basic(appPassword(thief));
        thief.ok("PUT", "/api/drive/account/spaces/fay", "HistoryDays", 1, "Copies", 1);
        expect(thief, 200, "PATCH /api/auth/user/me", "email", "thief@example.org", "current_password", PASSWORD);
        String app = expect(thief, 201, "POST /oauth2/applications/", "name", "Backup", "redirect_uris",
                "https://app.example/").get("client_id");
        program.write("/dav/fay/locked", "old");
        program.call("LOCK", "/dav/fay/locked", LOCK).is(200);
        String upload = program.with("Tus-Resumable", "1.0.0", "Upload-Length", "9").post("/api/drive/upload").is(201)
                .header("Location");

        TestClient fay = reset("fay");

        assertThat(fay.read("/api/drive/account/spaces/fay")).contains("\"HistoryDays\":30", "\"Copies\":3");
        assertThat(expect(fay, 200, "GET /api/auth/me")).containsEntry("email", "");
        expect(fay, 404, "GET /oauth2/applications/" + app + "/");
        assertThat(fay.write(FILES + "fay/locked", "new")).isEqualTo(200);
        assertThat(stranger.head(upload, "Tus-Resumable", "1.0.0").status()).isEqualTo(404);
        assertThat(kinds(fay)).containsExactly("application", "email", "settings");

        fay.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(fay.read("/api/drive/account/spaces/fay")).contains("\"HistoryDays\":1,", "\"Copies\":1");
        assertThat(expect(fay, 200, "GET /api/auth/me")).containsEntry("email", "thief@example.org");
        expect(fay, 200, "GET /oauth2/applications/" + app + "/");
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"HistoryDays, 365, 30", "KeepsS3History, true, false", "Copies, 5, 3"})
    void a_lowered_setting_returns_to_its_highest_value(String setting, String high, String low) {
        String name = "low-" + low;
        String url = "/api/drive/account/spaces/" + name;
        String member = "\"" + setting + "\":";
        TestClient thief = invite(admin, name);
        thief.call("PUT", url, ("{" + member + high + "}").getBytes(UTF_8), "Content-Type", "application/json").ok();
        thief.call("PUT", url, ("{" + member + low + "}").getBytes(UTF_8), "Content-Type", "application/json").ok();
        thief.ok("PUT", url, "IsCompressed", true);  // a later change does not hide it

        TestClient owner = reset(name);

        assertThat(owner.read(url)).contains(member + high);
        assertThat(kinds(owner)).containsExactly("settings");
        owner.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(owner.read(url)).contains(member + low).doesNotContain(member + high);
    }

    @Test
    void an_encryption_key_is_shown_and_is_removed_only_by_its_id() {
        invite(admin, "gil").ok("POST", "/api/drive/encryption/key", "PublicKey", new byte[65], "ByPassword",
                new byte[1], "ByRecoveryKey", new byte[1]);
        TestClient gil = reset("gil");

        gil.ok("POST", REVIEW + "/remove", "IsAll", true);
        assertThat(kinds(gil)).containsExactly("encryption-key");
        gil.ok("POST", REVIEW + "/remove", "Ids", ids(items(gil)));

        assertThat(gil.ok("GET", "/api/drive/encryption").get("Key")).isEmpty();
        assertThat(items(gil)).isEmpty();
    }

    @Test
    void an_administrators_reset_suspends_tokens_and_links_also_those_made_with_them() {
        TestClient thief = inviteAdministrator("hal");
        TestClient first = newToken(thief);
        TestClient second = newToken(first);
        TestClient browser = stranger.session(stranger.json("POST", "/api/admin/session", "Token",
                tokenOf(second.ok("POST", "/api/admin/links", "Name", "command line"))));
        TestClient third = newToken(browser);
        String link = createLink(third, "mallory/");
        String password = tokenOf(third.ok("POST", "/api/admin/accounts/mallory/password-link"));
        thief.ok("POST", "/api/admin/join-tokens", "Role", "full");

        TestClient hal = reset("hal");

        assertThat(List.of(first, second, browser, third).stream()
                .map(client -> client.status("GET", "/api/admin/accounts"))).containsOnly(401);
        assertThat(stranger.status("GET", link)).isEqualTo(404);
        assertThat(stranger.json("POST", "/api/drive/password-link/check", "Token", password).status()).isEqualTo(401);
        assertThat(database.number("SELECT count(*) FROM directory.join_token")).isZero();
        assertThat(kinds(hal)).containsExactly("token", "account", "share", "token", "token", "token");

        hal.ok("POST", REVIEW + "/keep", "Ids", ids(items(hal).subList(5, 6)));
        assertThat(List.of(first.status("GET", "/api/admin/accounts"), second.status("GET", "/api/admin/accounts")))
                .containsExactly(200, 401);
        hal.ok("POST", REVIEW + "/remove", "IsAll", true);
        hal.ok("POST", REVIEW + "/keep", "IsAll", true);
    }

    @Thorough
    @Test
    void an_intruders_administrator_is_suspended_with_its_tokens_and_links() throws IOException {
        TestClient thief = inviteAdministrator("ida");
        TestClient accomplice = appoint(thief, "accomplice");
        TestClient token = newToken(accomplice);
        String link = createLink(accomplice, "ida/");
        thief.ok("PUT", "/api/admin/accounts/" + group("board") + "/members/accomplice");
        TestClient ida;

        try (Socket upload = begin("PUT " + FILES + "ida/late", credential(accomplice, "token"), "late")) {
            ida = reset("ida");
            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
        }

        assertThat(List.of(accomplice.status("GET", FILES + "ida/"), token.status("GET", "/api/admin/accounts"),
                stranger.status("GET", link))).containsExactly(404, 401, 404);
        assertThat(kinds(ida)).containsExactly("member", "token", "account", "administrator");
        ida.ok("POST", REVIEW + "/remove", "IsAll", true);
        assertThat(kinds(ida)).containsExactly("member", "account");
        ida.ok("POST", REVIEW + "/remove", "Ids", ids(items(ida)));
        assertThat(accomplice.status("GET", "/api/drive/account")).isEqualTo(401);
        assertThat(items(ida)).isEmpty();
    }

    @Thorough
    @Test
    void administrators_cannot_hide_by_appointing_and_approving_each_other() {
        TestClient thief = inviteAdministrator("ned");
        TestClient honest = inviteAdministrator("ned-honest");
        inviteAdministrator("ned-robbed");
        TestClient straw = appoint(thief, "ned-straw");
        TestClient first = appoint(newToken(straw), "ned-first");
        TestClient second = appoint(first, "ned-second");
        TestClient robbed = use(tokenOf(straw.ok("POST", "/api/admin/accounts/ned-robbed/password-link")));
        second.ok("PUT", "/api/admin/accounts/ned-first", "IsAdministrator", false);
        second.ok("PUT", "/api/admin/accounts/ned-first", "IsAdministrator", true);
        first.ok("DELETE", "/api/admin/accounts/ned-straw");
        List.of(first, second).forEach(one -> one.ok("POST", REVIEW + "/keep", "IsAll", true));

        thief.ok("PUT", "/api/drive/account/password", "OldPassword", NEW, "Password", PASSWORD,
                "EndsEverythingElse", true);

        assertThat(Stream.of(first, second, robbed).map(one -> one.status("GET", "/api/admin/accounts")))
                .containsOnly(403);
        assertThat(items(honest)).filteredOn(item -> item.text("Kind").orElseThrow().equals("administrator"))
                .hasSize(3).allMatch(item -> item.get("IsSuspended").equals(Optional.of(true)));
        honest.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(robbed.status("GET", "/api/admin/accounts")).isEqualTo(200);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"link", "token", "token-of-token"})
    void an_accomplice_is_not_spared_for_keeping_what_starts_the_reset(String means) {
        String linkOfRobbed = "/api/admin/accounts/robbed-" + means + "/password-link";
        TestClient accomplice = appoint(inviteAdministrator("robbed-" + means), "accomplice-" + means);
        TestClient honest = inviteAdministrator("honest-" + means);
        TestClient token = newToken(honest);
        String link = tokenOf(honest.ok("POST", linkOfRobbed));
        accomplice.ok("PUT", "/api/admin/accounts/honest-" + means, "IsAdministrator", false);
        accomplice.ok("POST", REVIEW + "/keep", "IsAll", true);

        assertThat(token.json("POST", linkOfRobbed + "?lockOut=true").is(403).text()).contains("your own account");
        TestClient robbed = use(means.equals("link") ? link
                : tokenOf((means.equals("token") ? token : newToken(token)).ok("POST", linkOfRobbed)));

        assertThat(accomplice.status("GET", "/api/admin/accounts")).isEqualTo(403);
        // Otherwise the administrators of other tests would see these items.
        List.of(robbed, accomplice).forEach(one -> one.ok("POST", REVIEW + "/keep", "IsAll", true));
    }

    @Test
    void an_appointee_that_resets_its_sponsor_with_its_own_token_stays_an_administrator() {
        TestClient colleague = appoint(inviteAdministrator("founder"), "founders-colleague");

        use(tokenOf(newToken(newToken(colleague))
                .ok("POST", "/api/admin/accounts/founder/password-link?lockOut=true")));

        assertThat(colleague.status("GET", "/api/admin/accounts")).isEqualTo(200);
    }

    @Thorough
    @Test
    void creating_the_robbed_account_again_hides_no_administrator() {
        TestClient accomplice = appoint(inviteAdministrator("quin"), "quin-accomplice");
        accomplice.ok("DELETE", "/api/admin/accounts/quin");
        appoint(accomplice, "quin");

        TestClient quin = reset("quin");

        assertThat(accomplice.status("GET", "/api/admin/accounts")).isEqualTo(403);
        quin.ok("POST", REVIEW + "/keep", "IsAll", true);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"kept", "taken-over"})
    void a_suspended_administrator_that_the_intruder_revives_is_suspended_again(String way) {
        TestClient founder = inviteAdministrator(way + "-founder");
        TestClient thief = inviteAdministrator(way + "-robbed");
        TestClient revived = appoint(founder, way);
        TestClient keeper = reset(way + "-founder");
        if (way.equals("kept")) {
            keeper = appoint(thief, way + "-straw");
        } else {
            revived = use(tokenOf(thief.ok("POST", "/api/admin/accounts/" + way + "/password-link")));
        }
        keeper.ok("POST", REVIEW + "/keep", "IsAll", true);
        revived.get("/api/admin/accounts").is(200);

        TestClient back = reset(way + "-robbed");

        assertThat(revived.status("GET", "/api/admin/accounts")).isEqualTo(403);
        back.ok("POST", REVIEW + "/keep", "IsAll", true);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"disable", "demote", "delete", "upload", "quota"})
    void a_request_that_waits_behind_the_reset_changes_nothing(String way) throws SQLException {
        String name = "queued-" + way;
        String path = "/api/admin/accounts/" + name;
        TestClient thief = inviteAdministrator(name);
        CompletableFuture<Integer> late;

        // Stands for a reset that gets the lock between the request's authentication and its transaction.
        try (Connection reset = database.owner().getConnection()) {
            reset.setAutoCommit(false);
            Sessions.signOutAll(reset, Accounts.lockForRevocation(reset, name).id(), Optional.empty());
            late = database.startWaiting(1, () -> switch (way) {
                case "disable" -> thief.json("PUT", path, "IsDisabled", true).status();
                case "demote" -> thief.json("PUT", path, "IsAdministrator", false).status();
                case "delete" -> thief.status("DELETE", path);
                case "upload" -> thief.with("Tus-Resumable", "1.0.0", "Upload-Length", "9")
                        .status("POST", "/api/drive/upload");
                default -> thief.json("PUT", "/api/admin/spaces/" + name, "Quota", 0).status();
            });
            reset.commit();
        }

        assertThat(late.join()).isEqualTo(401);
        reset(name).get("/api/admin/accounts").is(200);
    }

    @Test
    void a_listing_of_the_spaces_whose_body_arrives_after_the_reset_fails() throws IOException {
        String token = credential(invite(admin, "late-listing"), "token");
        String body = "<propfind xmlns='DAV:'><allprop/></propfind>";

        try (Socket listing = begin("PROPFIND /dav/", token, body)) {
            reset("late-listing");

            assertThat(finish(listing, body)).contains(" 401");
        }
    }

    @Test
    void importing_a_revoked_token_does_not_revive_its_slow_upload() throws IOException {
        TestClient thief = inviteAdministrator("rex");
        String token = credential(thief, "token");

        try (Socket upload = begin("PUT " + FILES + "rex/late", token, "late")) {
            stranger.bearer(token).ok("DELETE", "/api/drive/session");
            thief.ok("POST", "/api/admin/tokens", "Name", "same id", "Kind", "writer", "Token", token);
            reset("rex");

            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
        }
    }

    @Test
    void allowing_a_program_again_does_not_revive_its_slow_upload() throws IOException {
        String allow = "/api/drive/sign-on/program/allow";
        Document started = stranger.ok("POST", "/api/drive/sign-on/program", "Name", "a terminal");
        String request = started.text("Request").orElseThrow();
        invite(admin, "rhea").ok("POST", allow, "Request", request);
        String jwt = stranger.json("POST", "/api/drive/jwt",
                "RefreshToken", started.text("RefreshToken").orElseThrow()).one("AccessToken");

        try (Socket upload = begin("PUT " + FILES + "rhea/late", jwt, "late")) {
            reset("rhea");
            invite(admin, "rheas-thief").ok("POST", allow, "Request", request);

            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
        }
    }

    @Test
    void a_token_of_the_drive_cannot_read_the_links_of_other_tokens() {
        TestClient thief = newToken(inviteAdministrator("sue"));
        String link = createLink(admin, "sue/");

        assertThat(thief.read("/api/drive/shares")).contains("\"sue\"").doesNotContain(link);
    }

    @Thorough
    @Test
    void concurrent_requests_do_not_exceed_the_limit_on_stores() throws SQLException {
        TestClient owner = invite(admin, "many-stores");
        IntFunction<Integer> add = n -> owner.json("POST", "/api/drive/storage/members", "Name", "pc" + n).status();
        IntStream.range(0, 63).forEach(add::apply);

        try (Connection lock = database.owner().getConnection()) {
            lock.setAutoCommit(false);
            Accounts.lock(lock, "many-stores");
            CompletableFuture<List<Integer>> both = database.startWaiting(2, () ->
                    concurrently(2, n -> add.apply(63 + n)));
            lock.commit();

            assertThat(both.join()).containsOnlyOnce(403);
        }
    }

    @Thorough
    @Test
    void a_reset_wins_a_deadlock_that_postgresql_would_let_it_lose() throws SQLException {
        appPassword(invite(admin, "tess"));
        String account = "SELECT account FROM directory.account WHERE name = 'tess'";
        CompletableFuture<Document> lockOut;

        try (Connection thief = database.runner().getConnection();
                Connection delay = database.owner().getConnection()) {
            thief.setAutoCommit(false);
            delay.setAutoCommit(false);
            String credentials = "SELECT FROM directory.credential WHERE account = (" + account + ") AND kind = ?";
            Sql.run(delay, credentials + " FOR UPDATE", "password");
            Sql.run(thief, credentials + " FOR UPDATE", "app-password");
            lockOut = database.startWaiting(1, () ->
                    admin.ok("POST", "/api/admin/accounts/tess/password-link?lockOut=true"));
            CompletableFuture<SQLException> loser = database.startWaiting(2, () ->
                    catchThrowableOfType(SQLException.class, () -> Sql.run(thief, account + " FOR UPDATE")));
            delay.rollback();

            assertThat((Object) loser.join()).hasFieldOrPropertyWithValue("SQLState", SqlFailure.QUERY_CANCELED);
            thief.rollback();
        }

        use(tokenOf(lockOut.join())).get("/api/drive/account").is(200);
    }

    @Thorough
    @Test
    void a_token_whose_creator_changes_during_a_request_sets_nothing_up() throws SQLException {
        TestClient token = newToken(inviteAdministrator("uma"));

        try (Connection lock = database.owner().getConnection()) {
            lock.setAutoCommit(false);
            Sql.run(lock, """
                    UPDATE directory.origin SET account = NULL
                     WHERE account = (SELECT account FROM directory.account WHERE name = 'uma' FOR UPDATE)""");
            CompletableFuture<Integer> late =
                    database.startWaiting(1, () -> token.json("POST", "/api/admin/tokens", "Name", "hidden").status());
            lock.commit();

            assertThat(late.join()).isEqualTo(401);
        }
    }

    @Thorough
    @Test
    void a_password_link_that_waits_behind_the_reset_of_its_creator_sets_no_password() throws SQLException {
        TestClient thief = inviteAdministrator("linker");
        TestClient honest = inviteAdministrator("linkers-colleague");
        String link = tokenOf(thief.ok("POST", "/api/admin/accounts/linkers-colleague/password-link"));

        try (Connection lock = database.owner().getConnection()) {
            lock.setAutoCommit(false);
            Sql.run(lock, "SELECT FROM directory.account WHERE name = 'linker' FOR UPDATE");
            database.startWaiting(1, () -> resetLink("linker"));  // so the lock-out has frozen nothing yet
            database.startWaiting(2, () -> honest.ok("POST", "/api/admin/accounts/linker/password-link?lockOut=true"));
            CompletableFuture<Integer> late = database.startWaiting(3, () ->
                    stranger.json("POST", "/api/drive/password-link", "Token", link, "Password", PASSWORD).status());
            lock.rollback();

            assertThat(late.join()).isEqualTo(401);
        }

        honest.get("/api/admin/accounts").is(200);
    }

    @Thorough
    @Test
    void a_slow_reset_covers_the_mailed_links_and_sign_ins_of_its_whole_time() throws SQLException {
        invite(admin, "mailed");
        inviteAdministrator("mailer").ok("PUT", "/api/admin/accounts/mailed", "Email", "a@example.org");
        Instant during;

        try (Connection mail = database.owner().getConnection()) {
            mail.setAutoCommit(false);
            UUID account = Sql.first(mail, "SELECT account FROM directory.account WHERE name = 'mailed' "
                    + "FOR NO KEY UPDATE", row -> row.getObject(1, UUID.class)).orElseThrow();
            CompletableFuture<TestClient> reset = database.startWaiting(1, () -> reset("mailer"));
            during = node.now();
            TokenText link = Credentials.create(mail, new Credential.Draft(Optional.of(account), Credential.Kind.LINK,
                    Credential.MAILED_LINK, false, Optional.of(during.plusSeconds(3_600))));
            mail.commit();
            reset.join();

            stranger.json("POST", "/api/drive/password-link", "Token", link.text(), "Password", NEW).is(401);
        }

        assertThat(database.texts("SELECT name FROM directory.account WHERE reset_at > ?", during.minusSeconds(1)))
                .contains("mailer");
    }

    @Thorough
    @Test
    void a_reset_that_waits_for_its_own_space_holds_up_no_group() throws SQLException {
        TestClient vera = invite(admin, "vera");
        createLink(vera, group("a-team", "vera") + "/");
        vera.write(FILES + "vera/slow-change", "old");

        try (Connection lock = database.owner().getConnection()) {
            lock.setAutoCommit(false);
            Sql.run(lock, "SELECT FROM directory.entry WHERE key = 'slow-change' FOR UPDATE");
            CompletableFuture<Integer> slow = database.startWaiting(1, () ->
                    vera.write(FILES + "vera/slow-change", "new"));
            CompletableFuture<String> link = database.startWaiting(2, () -> resetLink("vera"));

            assertThat(admin.write(FILES + "a-team/file", "text")).isEqualTo(201);
            lock.rollback();
            assertThat(slow.join()).as("it has not timed out meanwhile").isEqualTo(200);
            link.join();
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"owner", "administrator"})
    void a_folder_that_comes_back_from_a_thiefs_space_brings_no_working_link(String mover) {
        String name = "fetching-" + mover;
        TestClient victim = mover.equals("owner") ? invite(admin, name) : inviteAdministrator(name);
        TestClient thief = invite(admin, name + "-thief");
        thief.write(FILES + name + "-thief/in/docs/file", "secret");
        share(thief, name + "-thief/in/", "With", name, "Rights", List.of("see", "read", "add", "change", "delete"));
        String link = createLink(thief, name + "-thief/in/docs/") + "/file";

        victim.post(FILES + name + "-thief/in/docs/?move=docs/&space=" + name).is(200);

        stranger.get(link).is(404);
        List<String> moved = database.texts("SELECT number FROM directory.origin WHERE actor = ?", name);
        assertThat(ids(items(victim))).containsAll(moved);
        victim.ok("POST", REVIEW + "/keep", "Ids", moved, "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reset_suspends_the_links_of_a_colleague_into_which_a_folder_was_moved(boolean isFromOwnSpace) {
        String name = "widening-" + isFromOwnSpace;
        TestClient thief = invite(admin, name);
        TestClient colleague = invite(admin, name + "-colleague");
        String team = name + "-team";
        TestAccounts.createGroup(admin, team, name + ":editor", name + "-colleague:editor");
        String source = FILES + (isFromOwnSpace ? name : team) + "/wages/";
        thief.write(source + "file", "secret");
        Stream.of("press", "other").forEach(top -> colleague.write(FILES + team + "/" + top + "/a/file", "open"));
        List<String> links = Stream.generate(() -> createLink(colleague, team + "/press/")).limit(2).toList();
        String other = createLink(colleague, team + "/other/");
        thief.post(source + "?move=press/a/wages/&space=" + team).is(200);
        thief.post(FILES + team + "/other/a/?move=other/b/a/").is(200);

        TestClient victim = reset(name);

        links.forEach(link -> stranger.get(link + "/a/wages/file").is(404));
        stranger.get(other + "/b/a/file").is(200);
        assertThat(kinds(victim)).containsExactly("share", "share");
        victim.ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        links.forEach(link -> stranger.get(link + "/a/file").is(200));
    }

    @Thorough
    @Test
    void a_reset_suspends_the_link_of_an_administrator_into_which_an_own_folder_was_moved() {
        TestClient thief = invite(admin, "helped");
        Stream.of("press", "wages").forEach(folder -> thief.write(FILES + "helped/" + folder + "/file", "text"));
        String link = createLink(inviteAdministrator("helping"), "helped/press/") + "/wages/file";
        thief.post(FILES + "helped/wages/?move=press/wages/").is(200);
        stranger.get(link).is(200);

        assertThat(kinds(reset("helped"))).containsExactly("share");

        stranger.get(link).is(404);
    }

    @Thorough
    @Test
    void a_share_that_got_a_folder_while_it_was_suspended_keeps_its_rights() {
        TestClient creator = invite(admin, "first-reset");
        TestClient mover = invite(admin, "second-reset");
        String team = group("two-resets", "first-reset", "second-reset");
        Stream.of("press", "news").forEach(folder -> creator.write(FILES + team + "/" + folder + "/file", "open"));
        String link = createLink(creator, team + "/press/") + "/news/file";
        TestClient first = reset("first-reset");
        mover.post(FILES + team + "/news/?move=press/news/").is(200);

        for (TestClient keeper : List.of(first, reset("second-reset"))) {
            stranger.get(link).is(404);
            keeper.ok("POST", REVIEW + "/keep", "IsAll", true, "KeepsUrls", true);
        }

        stranger.get(link).is(200);
    }

    @Test
    void a_list_of_links_that_runs_after_its_session_has_ended_shows_none() throws SQLException {
        TestClient thief = invite(admin, "parked");
        createLink(thief, "parked/");

        try (Connection slow = database.owner().getConnection()) {
            slow.setAutoCommit(false);
            Sql.run(slow, "LOCK directory.share");
            CompletableFuture<Integer> list = CompletableFuture.supplyAsync(
                    () -> thief.status("GET", "/api/drive/shares"), task -> Threads.start("list", task));
            await().until(() -> !TestThreads.in("Shares.given").isEmpty());
            Sql.run(slow, "DELETE FROM directory.session WHERE account = ?", Accounts.get(slow, "parked").id());
            slow.commit();

            assertThat(list.join()).isEqualTo(401);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_administrator_from_the_command_line_is_suspended_after_a_takeover(boolean hasOrigin) {
        String name = "scripted-" + hasOrigin;
        appoint(TestAdmin.commandLine(node), name);
        if (!hasOrigin) {  // as 1.0.0-rc.1 has left it
            database.execute("DELETE FROM directory.origin WHERE actor = 'command line'");
        }
        TestClient thief = use(tokenOf(
                inviteAdministrator(name + "-robbed").ok("POST", "/api/admin/accounts/" + name + "/password-link")));

        TestClient owner = reset(name + "-robbed");

        thief.get("/api/admin/accounts").is(403);
        owner.ok("POST", REVIEW + "/keep", "Ids",
                ids(items(owner).stream().filter(item -> item.text("Name").orElse("").equals(name)).toList()));
        thief.get("/api/admin/accounts").is(200);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"operator", "command-line", "administrator"})
    void a_folder_that_a_helper_fetches_from_a_thiefs_group_brings_no_working_link(String helper) {
        String name = "helped-by-" + helper;
        TestClient owner = invite(admin, name);
        TestClient thief = invite(admin, name + "-thief");
        String team = group(name + "-team", name + "-thief");
        thief.write(FILES + team + "/docs/file", "secret");
        String link = createLink(thief, team + "/docs/") + "/file";
        TestClient mover = switch (helper) {
            case "operator" -> admin;
            case "command-line" -> TestAdmin.commandLine(node);
            default -> inviteAdministrator(name + "-helper");
        };

        mover.post(FILES + team + "/docs/?move=docs/&space=" + name).is(200);

        stranger.get(link).is(404);
        (helper.equals("administrator") ? mover : owner).ok("POST", REVIEW + "/keep", "Ids", database.texts("""
                SELECT number FROM directory.origin JOIN directory.space USING (space)
                 WHERE name = ? AND needs_review""", name), "KeepsUrls", true);
        stranger.get(link).is(200);
    }

    @Thorough
    @Test
    void after_a_reset_a_folder_from_a_group_brings_no_working_link_either() {
        invite(admin, "lured");
        TestClient thief = invite(admin, "lurer");
        String team = group("lure", "lurer", "lured");
        thief.write(FILES + team + "/docs/file", "secret");
        String link = createLink(thief, team + "/docs/") + "/file";

        reset("lured").post(FILES + team + "/docs/?move=docs/&space=lured").is(200);

        stranger.get(link).is(404);
    }

    @Test
    void a_thief_who_knows_the_password_cannot_lock_the_account_from_two_addresses() {
        LoginThrottle throttle = new LoginThrottle(new Database(database.runner()), node::now);

        for (String address : List.of("192.0.2.1/32", "192.0.2.2/32")) {
            IntStream.rangeClosed(1, 62).forEach(number ->
                    throttle.attempt("account", address, () -> Optional.of(number).filter(n -> n % 5 == 0)));
        }

        assertThat(throttle.attempt("account", "192.0.2.3/32", () -> Optional.of("owner"))).isPresent();
    }

    @Thorough
    @Test
    void saving_an_unchanged_address_does_not_hide_it_from_the_reset() {
        invite(admin, "resaved");
        inviteAdministrator("resaver").ok("PUT", "/api/admin/accounts/resaved", "Email", "resaved@example.org");
        admin.ok("PUT", "/api/admin/accounts/resaved", "Email", "resaved@example.org");

        reset("resaver");

        assertThat(database.number("SELECT count(email) FROM directory.account WHERE name = 'resaved'")).isZero();
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"keep", "remove", "reset"})
    void disabling_an_account_cancels_its_slow_work_on_shares(String work) throws SQLException {
        String name = "slow-" + work;
        TestClient first = invite(admin, name);
        first.write(FILES + name + "/file", "text");
        createLink(first, name + "/file");
        TestClient owner = work.equals("reset") ? first : reset(name);

        try (Connection slow = database.owner().getConnection()) {
            slow.setAutoCommit(false);
            Sql.run(slow, "SELECT FROM directory.right WHERE subject LIKE 'link %' FOR UPDATE");
            CompletableFuture<Integer> status = database.startWaiting(1, () -> work.equals("reset")
                    ? owner.json("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", NEW,
                            "EndsEverythingElse", true).status()
                    : owner.json("POST", REVIEW + "/" + work, "IsAll", true).status());

            assertTimeoutPreemptively(Duration.ofSeconds(40),
                    () -> admin.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", true));

            assertThat(status.join()).isIn(401, 503);
        }
    }

    @Test
    void a_resumable_upload_by_a_token_of_the_drive_needs_a_working_one() {
        String token = inviteAdministrator("tus-token").ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "writer")
                .text("Token").orElseThrow();
        TestClient program = stranger.bearer(token);
        String upload = program.with("Tus-Resumable", "1.0.0", "Upload-Length", "9").post("/api/drive/upload")
                .header("Location");
        Function<TestClient, Integer> append = client -> client.call("PATCH", upload, new byte[0], "Tus-Resumable",
                "1.0.0", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream").status();
        assertThat(append.apply(program)).isEqualTo(204);

        reset("tus-token");

        assertThat(Stream.of(stranger, mallory).map(append)).containsOnly(403);
        await().until(() -> append.apply(program) != 204);
    }

    @Test
    void the_url_of_a_finished_upload_ends() {
        TestClient owner = invite(admin, "tus-finished").with("Tus-Resumable", "1.0.0");
        String upload = owner.with("Upload-Length", "1").post("/api/drive/upload").header("Location");
        owner.call("PATCH", upload, new byte[1], "Upload-Offset", "0", "Content-Type",
                "application/offset+octet-stream").is(204);
        TestClient thief = mallory.with("Tus-Resumable", "1.0.0");
        thief.head(upload).is(200);

        reset("tus-finished");

        thief.head(upload).is(404);
    }

    @Thorough
    @Test
    void a_download_does_not_wait_for_the_locked_row_of_its_link() throws SQLException {
        TestClient owner = invite(admin, "locked-link");
        owner.write(FILES + "locked-link/file", "text");
        String plain = createLink(owner, "locked-link/file");
        String limited = createLink(owner, "locked-link/file", "MaxDownloads", 1);

        try (Connection slow = database.owner().getConnection()) {
            slow.setAutoCommit(false);
            Sql.run(slow, "SELECT FROM directory.share FOR UPDATE");

            assertTimeoutPreemptively(Duration.ofSeconds(40), () -> {
                stranger.get(plain).is(200);
                stranger.get(limited).is(503);
            });
        }
        stranger.get(limited).is(200);
    }

    @Test
    void deleting_a_credential_waits_for_no_change_of_the_space() throws SQLException {
        TestClient owner = invite(admin, "revoker");
        String path = "/api/drive/account/credentials";
        String id = owner.ok("POST", path, "Kind", "app-password", "Name", "stolen").text("Id").orElseThrow();

        try (Connection slow = database.owner().getConnection()) {
            slow.setAutoCommit(false);
            Spaces.stopChanges(slow, "revoker");

            owner.delete(path + "/" + id).is(204);
        }
    }

    @Test
    void the_address_that_an_account_was_created_with_is_suspended() {
        expect(admin, 201, "POST /api/auth/user", "username", "wim", "password", PASSWORD, "email", "wim@example.org");

        TestClient wim = reset("wim");

        assertThat(expect(wim, 200, "GET /api/auth/me")).containsEntry("email", "");
        assertThat(kinds(wim)).containsExactly("email");
    }

    @Thorough
    @Test
    void the_administrator_who_resets_the_founder_keeps_the_rights() {
        TestClient founder = inviteAdministrator("ola");
        TestClient helper = appoint(founder, "ola-helper");
        TestClient other = appoint(founder, "ola-other");

        String link = tokenOf(helper.ok("POST", "/api/admin/accounts/ola/password-link?lockOut=true"));

        assertThat(other.status("GET", "/api/admin/accounts")).isEqualTo(403);
        TestClient ola = use(link);
        assertThat(helper.status("GET", "/api/admin/accounts")).isEqualTo(200);
        ola.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(other.status("GET", "/api/admin/accounts")).isEqualTo(200);
    }

    @Test
    void requests_that_began_before_the_reset_set_nothing_up_after_it() throws IOException {
        TestClient thief = inviteAdministrator("jan");
        String token = thief.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a").text("Secret")
                .orElseThrow();
        String password = appPassword(thief);
        String body = "{\"Name\":\"late\"}";

        try (Socket admins = begin("POST /api/admin/tokens", token, body);
                Socket upload = begin("PUT " + FILES + "jan/late", password, body)) {
            TestClient jan = reset("jan");

            assertThat(finish(admins, body)).contains(" 401");
            assertThat(finish(upload, body)).containsPattern(" 40[134]");
            assertThat(jan.status("GET", FILES + "jan/late")).isEqualTo(404);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"account", "drive"})
    void an_administrators_slow_requests_change_nothing_after_the_reset(String holder) throws IOException {
        String name = "slow-" + holder;
        TestClient thief = inviteAdministrator(name);
        String token = holder.equals("drive")
                ? thief.ok("POST", "/api/admin/tokens", "Name", "a").text("Token").orElseThrow()
                : thief.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a").text("Secret")
                        .orElseThrow();
        mallory.write(FILES + "mallory/" + name, "old");
        String disable = "{\"IsDisabled\":true}";
        String demote = "{\"is_admin\":false}";
        String group = "{\"name\":\"late\"}";

        try (Socket accounts = begin("PUT /api/admin/accounts/" + name, token, disable);
                Socket segment = begin("POST /api/admin/backup/segments/0", token, "raw");
                Socket groups = begin("POST /api/auth/group", token, group);
                Socket users = begin("PUT /api/auth/user/" + name, token, demote);
                Socket upload = begin("PUT " + FILES + "mallory/" + name, token, "new")) {
            TestClient back = reset(name);

            assertThat(List.of(finish(upload, "new"), finish(users, demote), finish(accounts, disable),
                    finish(segment, "raw"), finish(groups, group))).allMatch(status -> status.matches(".* 40[134].*"));
            assertThat(mallory.read(FILES + "mallory/" + name)).isEqualTo("old");
            assertThat(back.status("GET", "/api/admin/accounts")).isEqualTo(200);
        }
    }

    @Thorough
    @Test
    void a_suspended_administrators_slow_form_creates_no_account() throws IOException {
        TestClient straw = appoint(inviteAdministrator("slow-sponsor"), "slow-straw");
        String token = straw.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a").text("Secret")
                .orElseThrow();
        String user = "{\"username\":\"late-user\",\"password\":\"" + NEW + "\"}";

        try (Socket slow = begin("POST /api/auth/user", token, user)) {
            reset("slow-sponsor");

            assertThat(finish(slow, user)).matches(".* 40[13].*");
        }
        admin.ok("DELETE", "/api/admin/accounts/slow-straw");  // or it waits in the review of every administrator
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"deleted", "demoted", "disabled"})
    void an_intruder_cannot_hide_things_behind_a_former_administrator(String way) {
        TestClient thief = inviteAdministrator("behind-" + way);
        String path = "/api/admin/accounts/straw-" + way;
        TestClient straw = appoint(thief, "straw-" + way);
        TestClient token = newToken(straw);
        String link = createLink(token, "mallory/");
        TestClient browser = stranger.session(stranger.json("POST", "/api/admin/session", "Token",
                tokenOf(straw.ok("POST", "/api/admin/links", "Name", "browser"))));
        TestClient hidden = appoint(straw, "hidden-" + way);
        switch (way) {
            case "deleted" -> thief.ok("DELETE", path);
            case "demoted" -> thief.ok("PUT", path, "IsAdministrator", false);
            default -> thief.ok("PUT", path, "IsDisabled", true);
        }
        assertThat(kinds(hidden)).containsExactly("share", "token");

        TestClient back = reset("behind-" + way);

        assertThat(List.of(token.status("GET", "/api/admin/accounts"), browser.status("GET", "/api/admin/accounts"),
                stranger.status("GET", link))).containsExactly(401, 401, 404);
        assertThat(items(back)).filteredOn(item -> item.text("Name").equals(Optional.of("hidden-" + way))).hasSize(2);
        back.ok("POST", REVIEW + "/remove", "IsAll", true);
        back.ok("POST", REVIEW + "/keep", "IsAll", true);
    }

    @Test
    void a_slow_upload_stores_nothing_once_its_credential_is_suspended() throws IOException {
        TestClient max = invite(admin, "max");
        Document token = max.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a");

        try (Socket upload = begin("PUT " + FILES + "max/late", token.text("Secret").orElseThrow(), "late")) {
            max.ok("DELETE", "/api/drive/account/credentials/" + token.text("Id").orElseThrow() + "?suspend=true");

            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
            assertThat(max.status("GET", FILES + "max/late")).isEqualTo(404);
        }
    }

    @Test
    void revoking_a_credential_can_suspend_what_it_has_set_up() {
        TestClient kim = invite(admin, "kim");
        String own = createLink(kim, "kim/");
        String stolen = createLink(stranger.basic(appPassword(kim)), "kim/");
        Document credential = kim.documented().get("/api/drive/account/credentials").documents().get(0);
        assertThat(credential.number("SetUp")).hasValue(1);

        kim.ok("DELETE", "/api/drive/account/credentials/" + credential.text("Id").orElseThrow() + "?suspend=true");

        assertThat(List.of(stranger.status("GET", own), stranger.status("GET", stolen))).containsExactly(200, 404);
        assertThat(kinds(kim)).containsExactly("share");
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"sign-out", "logout", "expiry"})
    void a_credential_that_has_ended_stays_listed_and_can_be_suspended(String way) {
        TestClient owner = invite(admin, way);
        TestClient thief = stranger.basic(appPassword(owner));
        String link = createLink(thief, way + "/");
        String id = ids(owner.get(CREDENTIALS).documents()).get(0);
        switch (way) {
            case "sign-out" -> thief.ok("DELETE", "/api/drive/session");
            case "logout" -> thief.post("/api/auth/logout").is(204);
            default -> new Database(database.runner())
                    .update("UPDATE directory.credential SET ends_at = now() WHERE id = ?::uuid", id);
        }
        assertThat(stranger.status("GET", link)).as("an honest logout breaks no link").isEqualTo(200);
        assertThat(owner.documented().get(CREDENTIALS).documents()).singleElement().satisfies(ended ->
                assertThat(ended.members()).containsAllEntriesOf(Map.of("Id", id, "Name", "dav", "IsEnded", true)));
        assertThat(mallory.status("DELETE", CREDENTIALS + "/" + id)).isEqualTo(404);

        owner.ok("DELETE", CREDENTIALS + "/" + id + "?suspend=true");

        assertThat(stranger.status("GET", link)).isEqualTo(404);
        owner.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(owner.get(CREDENTIALS).documents()).isEmpty();
    }

    @Test
    void deleting_an_ended_credential_without_suspending_keeps_its_links() {
        TestClient nils = invite(admin, "nils");
        TestClient program = stranger.basic(appPassword(nils));
        String link = createLink(program, "nils/");
        program.ok("DELETE", "/api/drive/session");

        nils.ok("DELETE", CREDENTIALS + "/" + ids(nils.get(CREDENTIALS).documents()).get(0));

        assertThat(nils.get(CREDENTIALS).documents()).isEmpty();
        assertThat(stranger.status("GET", link)).isEqualTo(200);
    }

    @Test
    void a_stolen_token_cannot_hide_things_behind_a_token_that_it_deletes() {
        TestClient oda = inviteAdministrator("oda");
        TestClient own = newToken(oda);
        TestClient thief = stranger.bearer(credential(oda, "token"));
        String id = ids(oda.get(CREDENTIALS).documents()).get(0);
        String between = thief.ok("POST", "/api/admin/tokens", "Name", "between").text("Token").orElseThrow();
        TestClient hidden = newToken(stranger.bearer(between));
        thief.ok("DELETE", "/api/admin/tokens/" + TokenText.parse(between).orElseThrow().id());

        oda.ok("DELETE", CREDENTIALS + "/" + id + "?suspend=true");

        assertThat(Stream.of(own, hidden).map(token -> token.status("GET", "/api/admin/accounts")))
                .containsExactly(200, 401);
    }

    @Test
    void a_slow_upload_stores_nothing_once_its_credential_has_revoked_itself() throws IOException {
        String password = appPassword(invite(admin, "pia"));

        try (Socket upload = begin("PUT " + FILES + "pia/late", password, "late")) {
            stranger.basic(password).ok("DELETE", "/api/drive/session");

            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"account", "drive"})
    void a_slow_upload_to_the_public_space_stores_nothing_after_the_reset(String holder) throws IOException {
        String name = "public-" + holder;
        TestClient thief = inviteAdministrator(name);
        String token = holder.equals("account") ? appPassword(thief)
                : thief.ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "writer").text("Token").orElseThrow();

        try (Socket upload = begin("PUT " + FILES + "public/" + name, token, "late")) {
            reset(name);

            assertThat(finish(upload, "late")).containsPattern(" 40[134]");
            assertThat(admin.status("GET", FILES + "public/" + name)).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "unshare", "leave", "disable", "revoke"})
    void a_lock_ends_when_its_creator_loses_the_right_to_change(String way) {
        String name = "locked-" + way;
        TestClient owner = invite(admin, name);
        String guest = name + "-guest";
        TestClient program = stranger.basic(appPassword(invite(admin, guest)));
        String team = group(name + "-team", guest);
        List<String> rights = List.of("read", "change");
        owner.write(FILES + name + "/other", "old");
        Document share = share(owner, name + "/", "With", team, "Rights", rights);
        program.call("LOCK", "/dav/" + name + "/", LOCK).is(200);
        assertThat(owner.write(FILES + name + "/new", "new")).isEqualTo(423);

        switch (way) {
            case "reset" -> owner = reset(name);
            case "unshare" -> owner.ok("DELETE", "/api/drive/shares/" + share.text("Id").orElseThrow());
            case "leave" -> admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + guest);
            case "disable" -> admin.ok("PUT", "/api/admin/accounts/" + guest, "IsDisabled", true);
            default -> program.ok("DELETE", "/api/drive/session");
        }
        share(owner, name + "/other", "With", guest, "Rights", rights);  // a right to another path does not count

        assertThat(owner.write(FILES + name + "/new", "new")).isEqualTo(201);
    }

    @Test
    void a_rename_puts_no_id_of_a_session_into_the_dumps() {
        TestClient person = invite(admin, "renamer");
        person.write(FILES + "renamer/draft", "text");

        person.post(FILES + "renamer/draft?move=final").is(200);

        assertThat(database.number("SELECT count(*) FROM directory.place JOIN directory.session ON id = renamed_by"))
                .isZero();
    }

    @Test
    void a_plain_change_of_the_password_suspends_nothing() {
        TestClient lou = invite(admin, "lou");
        String link = createLink(lou, "lou/");

        lou.ok("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", NEW);

        assertThat(stranger.status("GET", link)).isEqualTo(200);
    }

    /** Sends the head of a request, and waits until the node has authenticated it and asks for the body. */
    private static Socket begin(String request, String token, String body) throws IOException {
        Socket socket = new Socket(node.uri("").getHost(), node.uri("").getPort());
        socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: " + node.uri("").getAuthority()
                + "\r\nAuthorization: Bearer " + token + "\r\nContent-Type: application/json\r\nConnection: close\r\n"
                + "Depth: 1\r\nExpect: 100-continue\r\nContent-Length: " + body.length() + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) socket.getInputStream().readNBytes(1)[0]);
        }
        assertThat(head).contains(" 100");
        return socket;
    }

    /** Sends the body; returns the status line. */
    private static String finish(Socket socket, String body) throws IOException {
        socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n")[0];
    }

    private static TestClient inviteAdministrator(String name) {
        return appoint(admin, name);
    }

    private static TestClient appoint(TestClient sponsor, String name) {
        return use(tokenOf(sponsor.ok("POST", "/api/admin/accounts", "Name", name, "IsAdministrator", true)));
    }

    private static TestClient newToken(TestClient creator) {
        return stranger.bearer(creator.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());
    }

    private static String group(String name, String... members) {
        TestAccounts.createGroup(admin, name,
                Stream.of(members).map(member -> member + ":manager").toArray(String[]::new));
        return name;
    }

    private static void moveToBucket(TestClient client, String space) {
        bucket.addTo(client, space, "bucket");
        client.ok("PUT", STORAGE + space + "/policy", "Location", "clouds", "Copies", 1);
    }

    /** Returns the location of the space's policy, and the state of its bucket. */
    private static List<String> storage(String space) {
        Document status = admin.ok("GET", STORAGE + space);
        Document store = documents(status, "Stores").stream()
                .filter(one -> one.text("Name").orElseThrow().equals("bucket")).findFirst().orElseThrow();
        return List.of(status.get("Policy", Document.class).orElseThrow().text("Location").orElseThrow(),
                store.text("State").orElseThrow());
    }

    private static List<String> locations(String space) {
        return database.texts("SELECT location FROM directory.piece_set JOIN directory.space USING (space) "
                + "WHERE state = 'active' AND name = ?", space);
    }

    private static String resetLink(String name) {
        return tokenOf(admin.ok("POST", "/api/admin/accounts/" + name + "/password-link"));
    }

    private static TestClient reset(String name) {
        return use(resetLink(name));
    }

    private static TestClient use(String token) {
        return stranger.session(stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", NEW));
    }

    private static List<Document> items(TestClient person) {
        return entries(person, REVIEW);
    }

    private static List<String> kinds(TestClient person) {
        return items(person).stream().map(item -> item.text("Kind").orElseThrow()).toList();
    }

    private static List<String> ids(List<Document> items) {
        return items.stream().map(item -> item.text("Id").orElseThrow()).toList();
    }

    private static List<Document> entries(TestClient person, String path) {
        return documents(person.ok("GET", path), "Entries");
    }

    private static List<Document> documents(Document parent, String name) {
        return ((List<?>) parent.get(name).orElseThrow()).stream().map(Document.class::cast).toList();
    }
}

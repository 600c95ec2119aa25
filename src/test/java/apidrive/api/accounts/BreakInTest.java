package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.jwt;
import static apidrive.testing.TestAccounts.reset;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.review.Reviews;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** A new password, the lock and the review. */
class BreakInTest {
    private static final String REVIEW = "/api/drive/review";
    private static final String ACCOUNTS = "/api/admin/accounts/";

    @Shared
    private static TestNode node;

    private final TestClient admin = administrator(node);
    private final TestClient stranger = TestClient.of(node);
    private final String name = "ada-" + UUID.randomUUID();
    private final String other = "eve-" + UUID.randomUUID();
    private final String team = "team-" + UUID.randomUUID();
    private final TestClient ada = invite(admin, name);
    private final String files = FILES + name + "/";

    @Test
    void lock_and_review_remove_all_that_a_thief_has_made() {
        admin.ok("PUT", ACCOUNTS + name, "IsAdministrator", true);
        ada.write(files + "offer", "text");
        String honestLink = createLink(ada, name + "/offer");
        TestClient colleague = invite(ada, "colleague-" + name);
        Instant theft = Instant.now();
        String link = createLink(ada, name + "/");
        TestClient key = stranger.bearer(credential(ada, "access-key"));
        TestClient account = invite(ada, other);
        TestClient accomplice = appoint(ada, "boss-" + other);
        TestClient hidden = appoint(accomplice, "hidden-" + other);
        String hiddenLink = createLink(hidden, name + "/");
        hidden.ok("DELETE", ACCOUNTS + "boss-" + other);
        key.get(files).is(200);

        admin.ok("POST", ACCOUNTS + name + "/lock");

        assertThat(List.of(ada, key)).allMatch(client -> client.get(files).status() == 401);
        stranger.get(link + "/offer").is(404);
        assertThat(removeAll(admin, "?account=" + name + "&since=" + theft))
                .containsExactlyInAnyOrder("share", "share", "account", "account", "administrator");

        admin.ok("PUT", ACCOUNTS + name, "IsDisabled", false);

        assertThat(List.of(ada, key, account, hidden))
                .allMatch(client -> client.get("/api/drive/account").status() == 401);
        assertThat(List.of(name, other, "hidden-" + other)).allMatch(one ->
                stranger.json("POST", "/api/drive/jwt", "Name", one, "Password", PASSWORD).status() == 401);
        assertThat(List.of(link, hiddenLink)).allMatch(one -> stranger.get(one + "/offer").status() == 404);
        assertThat(List.of(stranger.read(honestLink), reset(admin, name).read(files + "offer"))).containsOnly("text");
        colleague.get("/api/drive/account").is(200);
    }

    @Test
    void a_new_password_ends_only_sessions_and_password_links() {
        TestClient program = stranger.bearer(jwt(ada));
        TestClient token = stranger.bearer(credential(ada, "token"));
        String unused = tokenOf(admin.ok("POST", ACCOUNTS + name + "/password-link"));

        ada.ok("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", "another " + PASSWORD);

        assertThat(List.of(ada, program)).allMatch(client -> client.get("/api/drive/account").status() == 401);
        stranger.json("POST", "/api/drive/password-link", "Token", unused, "Password", PASSWORD).is(401);
        token.get(files).is(200);
    }

    @Test
    void a_lock_leaves_colleagues_their_shares_and_groups() {
        TestClient eve = invite(admin, other);
        createGroup(admin, team, name + ":manager");
        ada.ok("PUT", "/api/drive/groups/" + team + "/members/" + other, "Role", "editor");
        share(ada, name + "/", "With", other);

        admin.ok("POST", ACCOUNTS + name + "/lock");

        eve.get(files).is(200);
        eve.write(FILES + team + "/plan", "text");
    }

    @Test
    void a_token_of_the_drive_administers_only_while_its_creator_does() {
        admin.ok("PUT", ACCOUNTS + name, "IsAdministrator", true);
        TestClient token = stranger.bearer(ada.json("POST", "/api/admin/tokens", "Name", "script").one("Token"));
        List.of(ada, token).forEach(own -> own.json("POST", ACCOUNTS + name + "/lock").is(400));

        admin.ok("PUT", ACCOUNTS + name, "IsAdministrator", false);
        token.get("/api/admin/accounts").is(401);
        admin.ok("PUT", ACCOUNTS + name, "IsAdministrator", true);
        token.get("/api/admin/accounts").is(200);

        admin.ok("POST", ACCOUNTS + name + "/lock");
        admin.ok("PUT", ACCOUNTS + name, "IsDisabled", false);
        token.get("/api/admin/accounts").is(401);
    }

    @Test
    void the_review_of_an_ended_credential_has_only_its_grants() {
        String secret = credential(ada, "app-password");
        UUID id = TokenText.parse(secret).orElseThrow().id();
        String honest = createLink(ada, name + "/");
        String stolen = createLink(stranger.bearer(secret), name + "/");
        ada.ok("DELETE", "/api/drive/account/credentials/" + id);

        assertThat(removeAll(ada, "?credential=" + id)).containsExactly("share");

        stranger.get(stolen + "/").is(404);
        stranger.get(honest + "/").is(200);
    }

    @Test
    void a_later_change_does_not_hide_which_credential_made_a_link() {
        Document link = share(stranger.bearer(credential(ada, "app-password")), name + "/");

        ada.ok("PATCH", "/api/drive/shares/" + link.text("Id").orElseThrow(), "MaxDownloads", 5);

        assertThat(ada.get(REVIEW + "?kind=share").all("Entries.CredentialKind"))
                .containsExactly("password", "app-password");
    }

    @Test
    void a_deleted_account_can_still_be_reviewed() {
        createGroup(admin, team, name + ":editor");
        createLink(ada, team + "/");

        admin.ok("DELETE", ACCOUNTS + name);

        assertThat(admin.get(REVIEW + "?kind=share&account=" + name).all("Entries.Details.CreatorKind"))
                .containsExactly("deleted");
        assertThat(removeAll(admin, "?account=" + name)).containsExactly("share");
    }

    @Test
    void both_logs_record_the_account_and_the_credential() {
        admin.ok("PUT", ACCOUNTS + name, "IsAdministrator", true);
        String secret = credential(ada, "token");

        stranger.bearer(secret).write(files + "plan", "text");
        createGroup(stranger.bearer(secret), team);

        for (String log : List.of("change", "audit")) {
            assertThat(node.directory().texts("SELECT name FROM directory." + log
                    + " JOIN directory.account USING (account) WHERE credential = ?",
                    TokenText.parse(secret).orElseThrow().id())).containsExactly(name);
        }
    }

    @Test
    void only_the_signed_in_owner_and_administrators_can_review() {
        TestClient eve = invite(admin, other);
        TestClient token = stranger.bearer(credential(ada, "token"));
        List<String> ids = ada.get(REVIEW).all("Entries.Id");

        token.get(REVIEW).is(403);
        token.json("POST", REVIEW + "/remove", "Ids", ids).is(403);
        eve.get(REVIEW + "?account=" + name).is(403);
        eve.ok("POST", REVIEW + "/remove", "Ids", ids);

        assertThat(ada.get(REVIEW).all("Entries.Id")).isNotEmpty().isEqualTo(ids);
    }

    @Test
    void a_session_alone_cannot_remove_the_second_factor() {
        TestFactor.setUp(node, ada);
        List<String> ids = ada.get(REVIEW + "?kind=second-factor").all("Entries.Id");

        assertThat(ada.json("POST", REVIEW + "/remove", "Ids", ids).all("Failed.Id")).hasSize(1);
    }

    @Test
    void an_administrator_removes_the_other_kinds_of_grants() {
        try (TestS3 s3 = TestS3.on(node, other)) {
            TestClient thief = s3.person();
            admin.ok("PUT", ACCOUNTS + other, "IsAdministrator", true);
            createGroup(thief, team, name + ":editor");
            thief.ok("PUT", "/api/drive/account/email", "Email", other + "@example.org", "Password", PASSWORD);
            thief.post("/oauth2/applications/register/", "name=App&redirect_uris=https://app.example/back",
                    "Content-Type", "application/x-www-form-urlencoded").ok();
            thief.ok("POST", "/api/admin/tokens", "Name", "script", "Kind", "writer");
            TestFactor.setUp(node, thief);
            s3.client().createBucket(create -> create.bucket(other).objectLockEnabledForBucket(true));
            s3.client().putObjectLockConfiguration(put -> put.bucket(other).objectLockConfiguration(lock -> lock
                    .objectLockEnabled("Enabled")
                    .rule(rule -> rule.defaultRetention(keep -> keep.mode("GOVERNANCE").days(1)))));
            s3.client().putBucketLifecycleConfiguration(put -> put.bucket(other).lifecycleConfiguration(all -> all
                    .rules(LifecycleRule.builder().status("Enabled").filter(only -> only.prefix(""))
                            .expiration(after -> after.days(1)).build())));
        }
        admin.ok("POST", ACCOUNTS + other + "/lock");

        assertThat(removeAll(admin, "?account=" + other)).containsExactlyInAnyOrder("member", "email", "application",
                "credential", "second-factor", "object-lock", "lifecycle");
        ada.get(FILES + team + "/").is(404);
    }

    @Test
    void a_long_review_comes_in_pages() {
        IntStream.rangeClosed(0, Reviews.PAGE).forEach(_ -> createLink(ada, name + "/"));

        Reply first = ada.get(REVIEW);

        assertThat(ada.get(REVIEW + "?after=" + first.one("Next")).all("Entries.Id")).hasSize(1)
                .doesNotContainAnyElementsOf(first.all("Entries.Id"));
    }

    /** Removes all grants of a review, checks that it is empty then, and returns their kinds. */
    private static List<String> removeAll(TestClient reader, String query) {
        Reply review = reader.get(REVIEW + query).is(200);
        assertThat(reader.json("POST", REVIEW + "/remove", "Ids", review.all("Entries.Id")).all("Failed.Detail"))
                .isEmpty();
        assertThat(reader.get(REVIEW + query).all("Entries.Kind")).isEmpty();
        return review.all("Entries.Kind");
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.jwt;
import static apidrive.testing.TestAccounts.tokenOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.directory.account.Accounts;
import apidrive.testing.HangGuard;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An intruder can make a reset slow, and must have no access meanwhile. */
@Thorough
class SlowResetTest {
    private static final String ACCOUNTS = "/api/admin/accounts";
    private static final String SESSION = "/api/drive/session";

    private static TestNode node;
    private static TestClient operator;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of());
        operator = administrator(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock-out", "link", "password", "disable"})
    void no_session_or_credential_of_the_account_works(String way) {
        String name = "robbed-" + way;
        try (TestS3 s3 = TestS3.on(node, name)) {
            TestClient person = s3.person();
            List<TestClient> stolen = List.of(person, bearer(jwt(person)), bearer(credential(person, "token")));
            String link = tokenOf(operator.ok("POST", ACCOUNTS + "/" + name + "/password-link"));

            during(name, () -> switch (way) {
                case "lock-out" -> lockOut(operator, name);
                case "link" -> use(link);
                case "disable" -> operator.json("PUT", ACCOUNTS + "/" + name, "IsDisabled", true);
                default -> person.json("PUT", "/api/drive/account/password", "OldPassword", PASSWORD,
                        "Password", "ladder violet quarry mint", "EndsEverythingElse", true);
            }, () -> {
                stolen.forEach(client -> client.get(SESSION).is(503));
                assertThatThrownBy(() -> s3.client().listBuckets()).hasMessageContaining("503");
                TestClient.of(node).json("POST", "/api/drive/jwt", "Name", name, "Password", PASSWORD).is(503);
            }).ok();
        }
    }

    @Test
    void appointees_and_what_they_created_do_not_work_but_all_others_do() {
        TestClient robbed = appoint(operator, "sponsor");
        TestClient issuer = appoint(robbed, "issuer");
        TestClient appointee = appoint(robbed, "appointee");
        List<TestClient> frozen = List.of(appointee, newToken(robbed), newToken(appointee));
        List<TestClient> spared = List.of(operator, issuer, appoint(operator, "unrelated"), invite(robbed, "guest"));
        String link = tokenOf(appointee.ok("POST", ACCOUNTS + "/guest/password-link"));

        during("sponsor", () -> lockOut(issuer, "Sponsor"), () -> {
            frozen.forEach(client -> client.get(ACCOUNTS).is(503));
            use(link).is(503);
            spared.forEach(client -> client.get(SESSION).is(200));
        }).ok();

        appointee.get(SESSION).is(200);
    }

    @Test
    void appointees_do_not_work_while_a_distrusted_administrator_leaves() {
        TestClient appointee = appoint(appoint(operator, "leaver"), "deputy");

        during("leaver",
                () -> operator.json("POST", ACCOUNTS + "/leaver/departure", "Files", "keep", "IsDistrusted", true),
                () -> appointee.get(ACCOUNTS).is(503)).ok();
    }

    @Test
    void an_administrator_does_not_work_while_being_demoted() {
        TestClient demoted = appoint(operator, "demoted");

        during("demoted", () -> operator.json("PUT", ACCOUNTS + "/demoted", "IsAdministrator", false),
                () -> demoted.get(ACCOUNTS).is(503)).ok();

        demoted.get(SESSION).is(200);
    }

    @Test
    void an_appointee_cannot_hide_among_many() {
        TestClient robbed = appoint(operator, "crowded");
        IntStream.range(0, 40).forEach(n -> robbed.ok("POST", ACCOUNTS, "Name", "a" + n, "IsAdministrator", true));
        TestClient last = appoint(robbed, "last");
        List<TestClient> spared = List.of(operator, invite(operator, "ordinary"));

        during("crowded", () -> lockOut(operator, "crowded"), () -> {
            last.get(ACCOUNTS).is(503);
            spared.forEach(client -> client.get(SESSION).is(200));
        }).ok();
    }

    @Test
    void a_reset_that_is_not_allowed_is_refused_before_it_waits() {
        TestClient thief = invite(operator, "old-session");

        new Database(node.directory().owner()).run(delay -> {
            Accounts.lock(delay, "old-session");

            assertThat(CompletableFuture.supplyAsync(() -> thief.status("POST", "/api/drive/sign-on/reset")))
                    .succeedsWithin(HangGuard.MAX_WAIT).isEqualTo(403);
        });
    }

    /** Runs the checks while a reset waits for the row of this account, and returns its answer. */
    private static Reply during(String name, Supplier<Reply> reset, Runnable checks) {
        return new Database(node.directory().owner()).inTransaction(delay -> {
            Accounts.lock(delay, name);
            CompletableFuture<Reply> running = node.directory().startWaiting(1, reset);
            checks.run();
            return running;
        }).join();
    }

    private static Reply lockOut(TestClient administrator, String name) {
        return administrator.json("POST", ACCOUNTS + "/" + name + "/password-link?lockOut=true");
    }

    private static Reply use(String link) {
        return TestClient.of(node).json("POST", "/api/drive/password-link", "Token", link, "Password", PASSWORD);
    }

    private static TestClient newToken(TestClient creator) {
        return bearer(creator.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());
    }

    private static TestClient bearer(String token) {
        return TestClient.of(node).bearer(token);
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestAccounts.tokenOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Invitations and forgotten passwords, with a real mail server. */
class PasswordMailTest {
    private static final String ACCOUNTS = "/api/admin/accounts";
    private static final String LINK = "https://drive.example/account/#";
    private static final String NEW = "another long password";

    private static TestMailServer smtp;
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    @BeforeAll
    static void start() {
        smtp = new TestMailServer();
        Map<String, String> settings = new HashMap<>(smtp.settings());
        settings.put("url", "https://drive.example");
        node = TestNode.startWithMovableClock(settings);
        admin = administrator(node);
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
        smtp.close();
    }

    @BeforeEach
    void forgetAttempts() {
        node.directory().texts("DELETE FROM directory.sign_in_failure RETURNING failures");
    }

    @Test
    void an_invited_person_signs_in_with_the_address() {
        Document invited = admin.ok("POST", ACCOUNTS, "Name", "Maria", "Email", "Maria@Example.org",
                "SendsMail", true);

        assertThat(invited.text("SentTo")).hasValue("maria@example.org");
        use(mailedToken("maria@example.org"), PASSWORD, null).is(200);
        stranger.ok("POST", "/api/drive/session", "Name", "maria@example.org", "Password", PASSWORD);
        admin.json("POST", ACCOUNTS + "/maria/invitation", "Email", "maria@example.org").is(400);
    }

    @Test
    void correcting_the_address_ends_the_invitation_to_the_wrong_one() {
        String wrong = tokenOf(admin.ok("POST", ACCOUNTS, "Name", "ben", "Email", "bne@example.org"));

        admin.ok("PUT", ACCOUNTS + "/ben", "Email", "ben@example.org");

        use(wrong, PASSWORD, null).is(401);
        admin.json("POST", ACCOUNTS + "/ben/invitation", "Email", "bne@example.org").is(400);
        admin.ok("POST", ACCOUNTS + "/ben/invitation", "Email", "ben@example.org", "SendsMail", true);
        use(mailedToken("ben@example.org"), PASSWORD, null).is(200);
        assertThat(smtp.textsTo("bne@example.org")).isEmpty();
    }

    @Test
    void a_forgotten_password_reveals_no_account_and_ignores_forged_hosts() {
        TestClient earlier = person("cem");
        String ofAdministrator = tokenOf(admin.ok("POST", ACCOUNTS + "/cem/password-link"));

        Reply unknown = forget(stranger, "nobody@example.org");
        Reply known = forget(stranger.with("X-Forwarded-Host", "evil.example"), "cem@example.org");

        assertThat(known.is(204).bytes()).isEqualTo(unknown.is(204).bytes());
        String token = mailedToken("cem@example.org");
        assertThat(smtp.textsTo("nobody@example.org")).isEmpty();
        stranger.ok("POST", "/api/drive/password-link/check", "Token", ofAdministrator);
        use(token, NEW, null).is(200);
        use(token, NEW, null).is(401);
        earlier.get("/api/drive/account").is(401);
    }

    @Test
    void removing_an_address_in_the_review_ends_the_link_that_was_mailed_to_it() {
        person("colleague");
        appoint(admin, "robbed").ok("PUT", ACCOUNTS + "/colleague", "Email", "intruder@example.org");
        forget(stranger, "intruder@example.org").is(204);
        String token = mailedToken("intruder@example.org");

        removeInReview(admin, "account=robbed&kind=email");

        use(token, NEW, null).is(401);
    }

    @Test
    void a_recipient_gets_five_links_and_colleagues_get_theirs() {
        assertThat(IntStream.range(0, 6).map(_ -> forget(stranger, "one@example.org").status()))
                .containsExactly(204, 204, 204, 204, 204, 429);
        forget(stranger, "other@example.org").is(204);
    }

    @Test
    void a_mailed_link_does_not_get_round_the_second_factor() {
        TestClient dan = person("dan");
        TestFactor factor = TestFactor.setUp(node, dan);
        forget(stranger, "dan@example.org").is(204);
        String token = mailedToken("dan@example.org");

        assertThat(use(token, NEW, null).problem()).isEqualTo("second-factor");
        use(token, NEW, "aaaa-aaaa-aaaa-aaaa").is(403);
        stranger.postJson("/api/rest-auth/password/reset/confirm/",
                "{\"token\":\"%s\",\"new_password1\":\"%2$s\",\"new_password2\":\"%2$s\"}".formatted(token, NEW))
                .is(403);

        dan.get("/api/drive/account").is(200);
        use(token, NEW, factor.nextCode()).is(200);
        stranger.json("POST", "/api/drive/session", "Name", "dan", "Password", NEW).is(403);
    }

    @Test
    void changing_the_own_address_needs_the_password() {
        TestClient eve = person("eve");

        eve.json("PUT", "/api/drive/account/email", "Email", "thief@example.org", "Password", NEW).is(403);
        eve.ok("PUT", "/api/drive/account/email", "Email", "eve@home.example", "Password", PASSWORD);

        assertThat(eve.ok("GET", "/api/drive/account").text("Email")).hasValue("eve@home.example");
    }

    @Test
    void every_node_shows_why_the_mail_of_one_has_failed() {
        assertThat(admin.ok("POST", "/api/admin/mail/test", "To", "it@example.org").get("Failure")).isEmpty();
        assertThat(smtp.textsTo("it@example.org")).hasSize(1);
        String closed = "127.0.0.1:" + Ports.next();
        try (TestNode broken = TestNode.start(node.database(),
                Map.of("smtp-url", "smtp://" + closed, "smtp-from", "drive@example.org"))) {
            Document invited = admin.at(broken).ok("POST", ACCOUNTS, "Name", "fay", "Email", "fay@example.org",
                    "SendsMail", true);

            assertThat(invited.get("SentTo")).isEmpty();
            assertThat(invited.text("MailFailure").orElseThrow()).contains(closed, "refused");
            use(tokenOf(invited), PASSWORD, null).is(200);
        }
        assertThat(admin.ok("GET", "/api/admin/mail").get("Failure", Document.class).orElseThrow().text("To"))
                .hasValue("fay@example.org");
    }

    private static TestClient person(String name) {
        Document invited = admin.ok("POST", ACCOUNTS, "Name", name, "Email", name + "@example.org");
        return stranger.session(use(tokenOf(invited), PASSWORD, null));
    }

    private static Reply forget(TestClient client, String email) {
        return client.json("POST", "/api/drive/password-link/mail", "Email", email);
    }

    private static Reply use(String token, String password, String code) {
        return stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", password, "Code", code);
    }

    private static String mailedToken(String address) {
        return smtp.awaitTextTo(address).lines().filter(line -> line.startsWith(LINK)).findFirst().orElseThrow()
                .substring(LINK.length());
    }
}

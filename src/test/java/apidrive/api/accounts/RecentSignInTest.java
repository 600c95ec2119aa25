package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.setSignInAge;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A credential never creates a stronger one, and the logs say whose it is. */
class RecentSignInTest {
    private static final String CONFIRM = "/api/drive/account/recent-sign-in";
    private static final String JOIN_TOKENS = "/api/admin/join-tokens";
    private static final Duration TOO_OLD = Duration.ofMinutes(11);
    /** Method, path below /api/, and body. */
    private static final String STEPS = """
            POST   admin/accounts                    {"Name":"new","IsAdministrator":true}
            PUT    admin/accounts/bob                {"IsAdministrator":true}
            PUT    admin/accounts/bob                {"Email":"thief@example.org"}
            POST   admin/accounts/bob/password-link  {}
            POST   admin/accounts/bob/access-keys    {"Name":"a","KeyId":"thief","Secret":"12345678"}
            POST   admin/accounts/bob/invitation     {"Email":"thief@example.org"}
            PUT    admin/second-factor               {"RequiredFor":"nobody"}
            DELETE admin/second-factor/bob           {}
            PUT    admin/backup-plan                 {"Maker":"dba"}
            PUT    admin/ldap                        {}
            POST   admin/ldap/test                   {}
            POST   admin/ldap/confirm                {}
            PUT    admin/oidc                        {}
            PUT    admin/providers                   {}
            DELETE admin/providers/oidc              {}
            POST   admin/providers/oidc/link         {"Subject":"1","Account":"bob"}
            POST   admin/providers/oidc/unlink       {"Subject":"1"}
            POST   admin/join-tokens                 {"Role":"storage"}
            POST   admin/tokens                      {"Name":"a"}
            POST   admin/links                       {"Name":"a"}
            POST   drive/storage/clouds              {"IsShared":true}
            POST   drive/storage/members             {"IsShared":true,"Name":"a"}""";

    private static TestNode node;
    private static TestClient bob;

    private final String name = "boss-" + UUID.randomUUID();
    private final TestClient boss = appoint(administrator(node), name);

    @BeforeAll
    static void start() {
        node = TestNode.start(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));  // an open network has no join tokens
        bob = invite(administrator(node), "bob");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void refuses_the_steps_to_old_sessions_and_administrators_tokens() {
        String token = createToken(boss, "token");
        List<TestClient> weak = List.of(boss, bearer(credential(boss, "token")), bearer(token), sessionOf(token));
        setSignInAge(node, name, TOO_OLD);

        for (TestClient client : weak) {
            STEPS.lines().map(line -> line.split(" +")).forEach(step -> assertAsksForSignIn(
                    client.json(step[0], "/api/" + step[1], Format.readSmallJson(step[2].getBytes(UTF_8)))));
        }
        assertAsksForSignIn(boss.json("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a"));
    }

    @Test
    void cloudstrype_follows_the_same_rule() {
        TestClient token = bearer(credential(boss, "token")).with("Content-Type", Format.JSON_TYPE);

        token.call("PATCH", "/api/auth/user/bob", "{\"is_admin\":true}".getBytes(UTF_8)).is(403);
        token.call("PATCH", "/api/auth/user/bob", "{\"email\":\"thief@example.org\"}".getBytes(UTF_8)).is(403);
        token.call("PATCH", "/api/auth/user/bob", "{\"is_admin\":false}".getBytes(UTF_8)).is(200);
    }

    @Test
    void everyday_work_needs_no_recent_sign_in() {
        setSignInAge(node, name, TOO_OLD);
        setSignInAge(node, "bob", TOO_OLD);

        boss.ok("POST", "/api/admin/accounts", "Name", "cleo", "Email", "cleo@example.org");
        boss.ok("PUT", "/api/admin/accounts/cleo", "Email", "cleo@example.org", "IsDisabled", true);
        createToken(boss, "writer");
        credential(boss, "app-password");
        credential(bob, "token");
    }

    @Test
    void the_password_renews_the_sign_in_of_one_session() {
        TestClient other = bearer(TestAccounts.jwt(boss));
        setSignInAge(node, name, TOO_OLD);
        boss.json("POST", CONFIRM, "Password", "not the password").is(401);
        assertAsksForSignIn(boss.get(CONFIRM));

        boss.ok("POST", CONFIRM, "Password", PASSWORD);

        boss.post(JOIN_TOKENS).is(200);
        assertAsksForSignIn(other.post(JOIN_TOKENS));
        assertThat(boss.get("/api/drive/account/sessions").documents()).hasSize(2);
    }

    @Test
    void the_operators_link_and_its_tokens_never_get_too_old() {
        TestClient operator = adminSession(node);
        setSignInAge(node, Audit.Actor.COMMAND_LINE, TOO_OLD);
        String token = createToken(operator, "token");

        Stream.of(operator, bearer(token), sessionOf(token), TestAdmin.commandLine(node))
                .forEach(client -> client.post(JOIN_TOKENS).is(200));
    }

    @Test
    void an_administrators_link_is_no_sign_in_and_ends_with_the_password() {
        TestClient link = sessionOf(tokenOf(boss.ok("POST", "/api/admin/links", "Name", "command line")));
        assertAsksForSignIn(link.post(JOIN_TOKENS));

        TestAccounts.reset(administrator(node), name);

        link.get("/api/admin/accounts").is(401);
    }

    @Test
    void the_logs_name_tokens_and_links_after_their_maker() {
        TestClient link = sessionOf(tokenOf(boss.ok("POST", "/api/admin/links", "Name", "bob")));
        TestClient token = bearer(boss.json("POST", "/api/admin/tokens", "Name", "bob").one("Token"));

        link.write("/api/drive/files/bob/contract", "forged");
        token.write("/api/drive/files/bob/contract", "forged again");

        assertThat(node.directory().texts("SELECT actor FROM directory.change JOIN directory.space USING (space) "
                + "WHERE name = 'bob'")).containsOnly(name + "'s link \"bob\"", name + "'s token \"bob\"");
        assertThat(node.directory().texts("SELECT action FROM directory.audit WHERE actor = ?",
                name + "'s link \"bob\"")).containsOnly("sign-in");
    }

    private static void assertAsksForSignIn(Reply reply) {
        assertThat(reply.is(403).text()).as("%s", reply).contains(Problem.SIGN_IN_AGAIN.type());
    }

    private static TestClient bearer(String token) {
        return TestClient.of(node).bearer(token);
    }

    private static TestClient sessionOf(String token) {
        return TestClient.of(node).session(TestAdmin.signIn(TestClient.of(node), token));
    }
}

package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.reset;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.account.ExternalSignIn;
import apidrive.directory.origin.PolicyOrigins;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An intruder in an administrator's account must not come back as a stranger, a new account or a node. */
@Thorough
class ResetPolicyTest {
    private static final String POLICY = "/api/admin/policy";
    private static final String REVIEW = "/api/drive/account/review";

    private static TestNode node;
    private static Database directory;
    private static TestClient operator;
    private static TestClient stranger;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("network-key-file", TestNode.NETWORK_KEY_FILE.toString(),
                "remote-join-tokens", "false"));
        directory = new Database(node.directory().runner());
        operator = administrator(node);
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void makePrivate() {
        operator.ok("PUT", POLICY, "PublicAccess", "none", "Registration", false);
    }

    @Test
    void a_reset_closes_the_drive_again_until_the_changes_are_kept() {
        TestClient robbed = appoint(operator, "ada");
        robbed.ok("PUT", POLICY, "PublicAccess", "read", "Registration", true);
        robbed.ok("PUT", POLICY, "PublicAccess", "write");

        TestClient owner = reset(operator, "ada");

        assertThat(register("late")).isEqualTo(403);
        assertThat(accessAndRegistration()).containsExactly("none", false);
        owner.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(accessAndRegistration()).containsExactly("write", true);
    }

    @Test
    void the_name_of_a_deleted_administrator_locks_out_its_appointees() {
        TestClient intruder = appoint(appoint(appoint(operator, "erased"), "between"), "remaining");
        TestClient colleague = appoint(operator, "unrelated");
        intruder.ok("DELETE", "/api/admin/accounts/erased");
        intruder.ok("DELETE", "/api/admin/accounts/between");
        operator.post("/api/admin/accounts/erased/password-link").is(404);
        operator.post("/api/admin/accounts/mistyped/password-link?lockOut=true").is(404);
        intruder.get(POLICY).is(200);

        operator.ok("POST", "/api/admin/accounts/Erased/password-link?lockOut=true");

        intruder.get(POLICY).is(403);
        colleague.get(POLICY).is(200);
    }

    @Test
    void a_colleague_who_saves_or_narrows_the_policy_hides_nothing() {
        appoint(operator, "bea").ok("PUT", POLICY, "PublicAccess", "write", "Registration", true);
        operator.ok("PUT", POLICY, "PublicAccess", "read", "Registration", true, "MaxLinkDays", 7);

        TestClient owner = reset(operator, "bea");

        assertThat(accessAndRegistration()).containsExactly("none", false);
        owner.ok("POST", REVIEW + "/keep", "IsAll", true);
        assertThat(accessAndRegistration()).containsExactly("read", true);
    }

    @Test
    void an_appointed_administrator_hides_nothing_and_a_removed_change_stays_undone() {
        TestClient robbed = appoint(operator, "cy");
        TestClient accomplice = invite(robbed, "accomplice");
        robbed.ok("PUT", "/api/admin/accounts/accomplice", "IsAdministrator", true);
        accomplice.ok("PUT", POLICY, "PublicAccess", "write", "Registration", true);

        TestClient owner = reset(operator, "cy");
        owner.ok("POST", REVIEW + "/remove", "IsAll", true);

        assertThat(accessAndRegistration()).containsExactly("none", false);
        assertThat(owner.read(REVIEW)).doesNotContain("\"settings\"");
    }

    @Test
    void the_review_shows_an_account_that_registered_while_that_was_open_for_a_moment() {
        TestClient robbed = appoint(operator, "dan");
        robbed.ok("PUT", POLICY, "Registration", true);
        assertThat(register("sleeper")).isEqualTo(200);
        robbed.ok("PUT", POLICY, "Registration", false);

        assertThat(reset(operator, "dan").read(REVIEW)).contains("\"sleeper\"").doesNotContain("\"settings\"");
    }

    @Test
    void a_registration_that_the_node_has_admitted_fails_once_registration_is_closed() {
        assertThatThrownBy(() -> directory.run(connection ->
                ExternalSignIn.register(connection, Optional.empty(), Optional.empty(), "127.0.0.1")))
                .hasMessageContaining("registration has just been closed");
    }

    @Test
    void a_drive_that_has_been_open_for_a_month_stays_open() {
        appoint(operator, "eve").ok("PUT", POLICY, "PublicAccess", "write", "Registration", true);
        directory.update("UPDATE directory.origin SET created_at = now() - interval '31 days'");
        PolicyOrigins.deleteOld(directory);
        assertThat(register("customer")).isEqualTo(200);

        assertThat(reset(operator, "eve").read(REVIEW)).doesNotContain("customer");
        assertThat(accessAndRegistration()).containsExactly("write", true);
    }

    @Test
    void an_administrator_gets_no_join_token_if_the_operator_has_turned_that_off() {
        TestClient robbed = appoint(operator, "fay");

        assertThat(robbed.json("POST", "/api/admin/join-tokens", "Role", "full").is(403).text())
                .contains("apidrive join-token");
    }

    private static List<Object> accessAndRegistration() {
        Document policy = operator.ok("GET", POLICY);
        return List.of(policy.get("PublicAccess").orElseThrow(), policy.get("Registration").orElseThrow());
    }

    private static int register(String name) {
        return stranger.json("POST", "/api/drive/registration", "Name", name, "Password", PASSWORD).status();
    }
}

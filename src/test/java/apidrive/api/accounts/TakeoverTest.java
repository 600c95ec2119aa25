package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.reset;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.directory.Spaces;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An administrator's intruder sets the passwords of colleagues. Then the robbed account is locked out. */
class TakeoverTest {
    private static final String ACCOUNTS = "/api/admin/accounts/";
    private static final String OWN = "/api/drive/account";

    private static TestNode node;
    private static TestClient operator;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        operator = administrator(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Thorough
    @Test
    void ends_the_password_credentials_and_links_in_an_account_that_was_taken_over() {
        TestClient thief = appoint(operator, "ada");
        invite(operator, "abe").write(FILES + "abe/file", "secret");
        TestClient taken = reset(thief, "abe");
        TestClient program = taken.signedOut().bearer(credential(taken, "token"));
        String link = createLink(taken, "abe/file");

        lockOut(operator, "ada");

        taken.get(OWN).is(401);
        program.get(FILES + "abe/file").is(401);
        taken.signedOut().get(link).is(404);
        taken.signedOut().json("POST", "/api/drive/jwt", "Name", "abe", "Password", PASSWORD).is(401);
        assertThat(reset(operator, "abe").read(FILES + "abe/file")).isEqualTo("secret");
    }

    @Thorough
    @Test
    void follows_a_chain_of_administrators_also_if_they_reset_themselves_or_lock_the_owner_out_first() {
        TestClient thief = appoint(operator, "bea");
        appoint(operator, "ben");
        invite(operator, "bob");
        TestClient second = reset(reset(thief, "ben"), "ben");
        lockOut(second, "bob");
        TestClient third = reset(second, "bob");

        Reply answer = lockOut(operator, "bea");

        assertThat(answer.text()).contains("\"AlsoLocked\":[\"ben\",\"bob\"]", "\"AlsoLockedCount\":2");
        second.get(OWN).is(401);
        third.get(OWN).is(401);
    }

    @Thorough
    @Test
    void spares_the_actor_new_accounts_old_resets_and_accounts_that_another_administrator_has_reset_since() {
        TestClient robbed = appoint(operator, "dan");
        appoint(operator, "actor");
        List.of("old", "rescued").forEach(name -> invite(operator, name));
        TestClient old = reset(robbed, "old");
        node.directory().execute("UPDATE directory.exposure SET since = since - interval '31 days'");
        reset(robbed, "rescued");
        TestClient actor = reset(robbed, "actor");
        List<TestClient> spared = List.of(old, reset(operator, "rescued"), invite(robbed, "newcomer"),
                actor.signedOut().bearer(credential(actor, "token")));

        lockOut(actor, "dan");

        spared.forEach(person -> person.get(OWN).is(200));
    }

    @Test
    void ends_the_access_to_an_account_whose_owner_had_not_accepted_the_invitation() {
        TestClient thief = appoint(operator, "hal");
        operator.ok("POST", "/api/admin/accounts", "Name", "hanna");
        backdate("hanna", "2 hours");
        TestClient taken = reset(thief, "hanna");

        lockOut(operator, "hal");

        taken.get(OWN).is(401);
    }

    @Thorough
    @Test
    void on_request_locks_the_new_accounts_that_came_through_the_robbed_one() {
        TestClient robbed = appoint(operator, "ida");
        TestClient actor = appoint(robbed, "ivo");
        List<TestClient> spared = List.of(actor, invite(robbed, "veteran"), invite(operator, "unrelated"));
        backdate("veteran", "31 days");
        TestClient helper = appoint(robbed, "helper");
        TestClient hidden = invite(helper, "hidden");
        TestClient program = hidden.signedOut().bearer(credential(hidden, "token"));
        robbed.ok("DELETE", ACCOUNTS + "helper");

        actor.ok("POST", ACCOUNTS + "ida/password-link?lockNewAccounts=true");

        List.of(robbed, hidden, program).forEach(client -> client.get(OWN).is(401));
        spared.forEach(person -> person.get(OWN).is(200));
    }

    @Thorough
    @Test
    void on_request_suspends_new_members_and_what_they_have_set_up_until_they_are_kept() {
        TestClient robbed = appoint(operator, "lea");
        TestClient actor = appoint(operator, "lou");
        TestClient accomplice = invite(operator, "lars");
        TestClient friend = invite(operator, "lena");
        List<TestClient> spared = List.of(invite(operator, "long-standing"), invite(operator, "lucy"));
        createGroup(robbed, "legal", "long-standing:editor");
        node.directory().execute(
                "UPDATE directory.origin SET created_at = now() - interval '31 days' WHERE kind = 'member'");
        operator.ok("PUT", ACCOUNTS + "legal/members/lucy");
        robbed.ok("PUT", ACCOUNTS + "legal/members/lou");
        robbed.ok("PUT", ACCOUNTS + "legal/members/lars?role=viewer");
        appoint(robbed, "leo").ok("PUT", ACCOUNTS + "legal/members/lars?role=manager");
        accomplice.ok("PUT", "/api/drive/groups/legal/members/lena", "Role", "viewer");
        accomplice.write(FILES + "legal/file", "secret");
        String link = createLink(accomplice, "legal/file");

        Reply answer = actor.json("POST", ACCOUNTS + "lea/password-link?lockNewAccounts=true").is(200);

        List.of(accomplice, friend).forEach(person -> person.get(FILES + "legal/file").is(404));
        friend.signedOut().get(link).is(404);
        spared.forEach(person -> person.get(FILES + "legal/file").is(200));
        assertThat(answer.text()).contains("\"SuspendedMemberships\":1");

        actor.ok("POST", OWN + "/review/keep", "IsAll", true);

        friend.get(FILES + "legal/file").is(200);
        accomplice.ok("PUT", "/api/drive/groups/legal/members/lena", "Role", "editor");
    }

    @Thorough
    @Test
    void deleting_the_robbed_account_hides_no_new_member() {
        TestClient accomplice = invite(operator, "max");
        String token = appoint(operator, "mia").ok("POST", "/api/admin/tokens", "Name", "script")
                .text("Token").orElseThrow();
        createGroup(operator.signedOut().bearer(token), "marketing", "max:editor");
        accomplice.write(FILES + "marketing/file", "secret");
        operator.ok("DELETE", ACCOUNTS + "mia");

        operator.ok("POST", ACCOUNTS + "mia/password-link?lockNewAccounts=true");

        accomplice.get(FILES + "marketing/file").is(404);
    }

    @Test
    void on_request_disables_an_account_that_was_enabled_again() {
        TestClient robbed = appoint(operator, "nina");
        TestClient leaver = operator.signedOut().bearer(credential(invite(operator, "ned"), "token"));
        backdate("ned", "1 year");
        operator.ok("PUT", ACCOUNTS + "ned", "IsDisabled", true);
        robbed.ok("PUT", ACCOUNTS + "ned", "IsDisabled", false);
        lockOut(operator, "nina");
        leaver.get(OWN).is(200);

        reset(operator, "nina").ok("POST", ACCOUNTS + "nina/password-link?lockNewAccounts=true");

        leaver.get(OWN).is(401);
        assertThat(node.directory().texts("SELECT name FROM directory.account WHERE is_disabled"))
                .containsExactly("ned");
    }

    @Thorough
    @Test
    void ends_the_access_to_an_account_whose_second_factor_was_removed() {
        TestFactor.setUp(node, invite(operator, "olga"));
        appoint(operator, "otto").ok("DELETE", "/api/admin/second-factor/olga");

        lockOut(operator, "otto");

        operator.signedOut().json("POST", "/api/drive/jwt", "Name", "olga", "Password", PASSWORD).is(401);
    }

    @Test
    void a_new_account_that_deletes_itself_meanwhile_does_not_make_the_lock_out_fail() throws SQLException {
        TestClient robbed = appoint(operator, "jo");
        invite(robbed, "vanishing");
        TestClient thief = reset(robbed, "jo");  // so the lock-out finds no origin of the new account to wait for

        node.directory().overlap(deletion -> {
            Spaces.delete(deletion, "vanishing");
            Sql.run(deletion, "DELETE FROM directory.account WHERE name = 'vanishing'");
        }, unused -> operator.ok("POST", ACCOUNTS + "jo/password-link?lockNewAccounts=true"));

        thief.get(OWN).is(401);
    }

    @Thorough
    @Test
    void removes_the_second_factor_of_an_account_that_was_taken_over_but_not_that_of_a_newcomer() {
        TestClient thief = appoint(operator, "kim");
        invite(operator, "kai");
        TestFactor.setUp(node, reset(thief, "kai"));
        TestFactor.setUp(node, invite(thief, "kurt"));

        operator.ok("POST", ACCOUNTS + "kim/password-link?lockNewAccounts=true");

        assertThat(node.directory().texts(
                "SELECT name FROM directory.second_factor JOIN directory.account USING (account)"))
                .containsExactly("kurt");
    }

    @Thorough
    @Test
    void a_forgotten_password_ends_nothing_in_other_accounts_and_hides_nothing_from_a_later_lock_out() {
        TestClient forgetful = appoint(operator, "eva");
        invite(operator, "emil");
        TestClient colleague = reset(forgetful, "emil");

        reset(operator, "eva");
        colleague.get(OWN).is(200);

        lockOut(operator, "eva");
        colleague.get(OWN).is(401);
    }

    @Test
    void an_administrator_can_lock_their_own_account() {
        TestClient robbed = appoint(operator, "fay");
        invite(operator, "finn");
        TestClient taken = reset(robbed, "finn");

        lockOut(robbed, "fay");

        taken.get(OWN).is(401);
    }

    @Test
    void an_administrator_who_has_unlinked_an_account_from_its_provider_can_lock_their_own_account() {
        TestClient robbed = appoint(operator, "gil");
        TestClient unlinked = invite(operator, "gus");
        node.directory().execute("""
                INSERT INTO directory.exposure (account, sponsor, server)
                SELECT account, 'gil', 'unlink' FROM directory.account WHERE name = 'gus'""");

        lockOut(robbed, "gil");

        robbed.get(OWN).is(401);
        unlinked.get(OWN).is(401);
    }

    private static void backdate(String name, String age) {
        node.directory().update("UPDATE directory.account SET created_at = now() - ?::interval WHERE name = ?", age,
                name);
    }

    private static Reply lockOut(TestClient actor, String name) {
        return actor.json("POST", ACCOUNTS + name + "/password-link?lockOut=true").is(200);
    }
}

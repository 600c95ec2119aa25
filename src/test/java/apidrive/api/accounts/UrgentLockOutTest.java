package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.directory.account.Accounts;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

/** An intruder in an administrator's account must not be able to delay the operator's lock-out. */
@Thorough
class UrgentLockOutTest {
    private static final String ACCOUNTS = "/api/admin/accounts/";

    @Test
    void the_changes_of_administrators_begin_again_behind_the_lock_out_although_they_fill_the_pool() {
        try (TestNode node = TestNode.start(Map.of("directory-pool", "3", "trusted-proxies", "127.0.0.1"))) {
            TestClient operator = administrator(node);
            TestClient intruder = appoint(operator, "robbed").with("X-Forwarded-For", "192.0.2.1");
            TestClient colleague = appoint(operator, "colleague").with("X-Forwarded-For", "192.0.2.2");
            invite(operator, "slow");
            disableSlow(operator);
            List<CompletableFuture<Integer>> changes = new ArrayList<>();

            new Database(node.directory().owner()).run(delay -> {
                Accounts.lock(delay, "slow");
                changes.add(node.directory().startWaiting(1, () -> disableSlow(intruder)));
                changes.add(node.directory().startWaiting(2, () -> disableSlow(colleague)));
                assertThat(CompletableFuture.supplyAsync(
                        () -> operator.ok("POST", ACCOUNTS + "robbed/password-link?lockOut=true")))
                        .succeedsWithin(Duration.ofSeconds(40));
            });

            assertThat(changes).extracting(CompletableFuture::join).containsExactly(401, 204);
        }
    }

    private static int disableSlow(TestClient client) {
        return client.json("PUT", ACCOUNTS + "slow", "IsDisabled", true).status();
    }
}

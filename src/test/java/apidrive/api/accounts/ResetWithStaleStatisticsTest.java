package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

/** An intruder can create thousands of links before PostgreSQL updates its statistics. */
@Thorough
class ResetWithStaleStatisticsTest {
    private static final String ANALYZE_WITHOUT_SHARES = """
            ALTER TABLE directory.origin SET (autovacuum_enabled = false);
            INSERT INTO directory.origin (kind, target, actor, client, needs_review, credential_kind, credential_name,
                                          created_at)
            SELECT 'account', account, name, '127.0.0.1', false, 'password', name, now()
              FROM directory.account, generate_series(1, 150);
            ANALYZE directory.origin, directory.right""";
    private static final String COPY_LINK = """
            WITH granted AS (
                INSERT INTO directory.right
                       (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
                SELECT space, entry, 'link ' || encode(sha256(int4send(number)), 'hex'),
                       true, true, true, false, false, false
                  FROM directory.share, generate_series(1, 2000) AS number RETURNING subject),
            shared AS (
                INSERT INTO directory.share (space, entry, subject, id, creator, created_at, secret)
                SELECT space, entry, granted.subject, gen_random_uuid(), creator, created_at, secret
                  FROM directory.share, granted RETURNING id)
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential_kind,
                                          credential_name, created_at)
            SELECT kind, id, space, account, actor, client, false, credential_kind, credential_name, created_at
              FROM directory.origin, shared WHERE kind = 'share'""";

    @Test
    void a_lock_out_is_quick_although_the_statistics_know_no_share() {
        try (TestNode node = TestNode.start(Map.of())) {
            TestClient operator = administrator(node);
            TestClient intruder = invite(operator, "robbed");
            intruder.write(FILES + "robbed/file", "text");
            node.directory().execute(ANALYZE_WITHOUT_SHARES);
            String link = createLink(intruder, "robbed/file");
            node.directory().execute(COPY_LINK);

            CompletableFuture<?> lockOut = CompletableFuture.supplyAsync(
                    () -> operator.ok("POST", "/api/admin/accounts/robbed/password-link?lockOut=true"));
            try {
                assertThat(lockOut).succeedsWithin(Duration.ofSeconds(30));
            } catch (AssertionError e) {
                node.directory().refuseConnections();  // ends the statement, for which closing the node would wait
                throw e;
            }

            TestClient.of(node).get(link).is(404);
        }
    }
}

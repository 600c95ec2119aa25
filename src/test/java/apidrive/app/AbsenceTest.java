package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/** A node that was off for longer than any lease. */
class AbsenceTest {
    private static final byte[] CHUNK = "a single chunk".getBytes(StandardCharsets.UTF_8);
    private static final byte[] FILE = new byte[200_000];

    @Test
    void a_node_that_was_off_for_a_year_has_all_files_and_chunks() {
        try (TestDatabase database = TestDatabase.migrated()) {
            String chunk = "/api/drive/chunk/" + Chunk.of(CHUNK).id();
            try (TestNode node = TestNode.start(database, Map.of())) {
                call(node, "PUT", "/api/drive/files/public/kept/file", FILE);
                call(node, "PUT", chunk, CHUNK);
            }
            letYearPass(database);
            try (TestNode node = TestNode.start(database, Map.of())) {
                TestClient admin = adminSession(node);
                for (String job : List.of("expiry", "objects", "trash", "pins", "releases", "pin-deletion")) {
                    assertThat(admin.post("jobs/" + job + "/run").status()).isEqualTo(204);
                }
                String end = call(node, "HEAD", chunk, new byte[0]).headers().firstValue("Lease-Expires")
                        .orElseThrow();
                assertThat(Duration.between(Instant.now(), Instant.parse(end)))
                        .isBetween(Duration.ofDays(29), Duration.ofDays(30).plusMinutes(2));
                assertThat(call(node, "GET", chunk, new byte[0]).bytes()).isEqualTo(CHUNK);
                assertThat(call(node, "GET", "/api/drive/files/public/kept/file", new byte[0]).bytes())
                        .isEqualTo(FILE);
            }
        }
    }

    /** Moves the timestamps that the node recorded back by a year. */
    private static void letYearPass(TestDatabase database) {
        database.execute("""
                UPDATE apidrive.running_period SET real_start = real_start - interval '365 days',
                    seen_at = seen_at - interval '365 days';
                UPDATE directory.content SET stored_at = stored_at - interval '365 days'""");
    }

    private Reply call(TestNode node, String method, String path, byte[] body) {
        Reply answer = TestClient.of(node).call(method, path, body);
        assertThat(answer.status()).as(method + " " + path).isIn(200, 201);
        return answer;
    }
}

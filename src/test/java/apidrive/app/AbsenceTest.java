package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import apidrive.api.admin.AdminCaller;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/** A node that was off for longer than any lease. */
class AbsenceTest {
    private static final byte[] CHUNK = "a single chunk".getBytes(StandardCharsets.UTF_8);
    private static final byte[] FILE = new byte[200_000];

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void a_node_that_was_off_for_a_year_has_all_files_and_chunks() throws Exception {
        try (TestDatabase database = TestDatabase.migrated()) {
            String chunk = "/api/drive/chunk/" + Chunk.of(CHUNK).id();
            try (TestNode node = TestNode.start(database, Map.of())) {
                call(node, "PUT", "/api/drive/files/public/kept/file", FILE);
                call(node, "PUT", chunk, CHUNK);
            }
            letYearPass(database);
            try (TestNode node = TestNode.start(database, Map.of())) {
                AdminCaller admin = new AdminCaller(node).signedIn();
                for (String job : List.of("expiry", "objects", "trash", "pins", "releases")) {
                    assertThat(admin.send("POST", "jobs/" + job + "/run", null).statusCode()).isEqualTo(204);
                }
                String end = call(node, "HEAD", chunk, new byte[0]).headers().firstValue("Lease-Expires")
                        .orElseThrow();
                assertThat(Duration.between(Instant.now(), Instant.parse(end)))
                        .isBetween(Duration.ofDays(29), Duration.ofDays(30).plusMinutes(2));
                assertThat(call(node, "GET", chunk, new byte[0]).body()).isEqualTo(CHUNK);
                assertThat(call(node, "GET", "/api/drive/files/public/kept/file", new byte[0]).body()).isEqualTo(FILE);
            }
        }
    }

    /** Moves the timestamps that the node recorded back by a year. */
    private static void letYearPass(TestDatabase database) {
        database.execute("""
                UPDATE apidrive.running_period SET real_start = real_start - interval '365 days',
                    seen_at = seen_at - interval '365 days';
                UPDATE apidrive.content SET stored_at = stored_at - interval '365 days'""");
    }

    private HttpResponse<byte[]> call(TestNode node, String method, String path, byte[] body) throws Exception {
        HttpResponse<byte[]> answer = http.send(HttpRequest.newBuilder(node.uri(path))
                .method(method, BodyPublishers.ofByteArray(body)).build(),
                BodyHandlers.ofByteArray());
        assertThat(answer.statusCode()).as(method + " " + path).isIn(200, 201);
        return answer;
    }
}

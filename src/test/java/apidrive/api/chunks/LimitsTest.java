package apidrive.api.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Quotas, slots and slow clients. */
class LimitsTest {
    @Test
    void batch_items_over_the_quota_fail_with_a_retry_time() {
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "2"))) {
            Document[] items = IntStream.range(0, 3).mapToObj(i -> new Document().with("Data", new byte[] {(byte) i}))
                    .toArray(Document[]::new);
            List<Document> results = Format.BSON.readDocuments(
                    TestClient.of(node).postBson("/api/drive/batch/store", items).bytes());

            assertThat(results.get(1).number("status")).isEmpty();
            assertThat(results.get(2).number("status")).hasValue(429);
            assertThat(results.get(2).number("RetryAfter").getAsLong()).isPositive();
        }
    }

    @Test
    void limits_chunks_per_address_and_reports_the_remaining_quota() {
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "2"))) {
            TestClient caller = TestClient.of(node);
            Reply first = caller.put("/api/drive/chunk", new byte[] {1});
            caller.put("/api/drive/chunk", new byte[] {2});
            Reply third = caller.put("/api/drive/chunk", new byte[] {3});

            assertThat(first.header("RateLimit-Policy")).isEqualTo("\"chunks\";q=2;w=86400");
            assertThat(first.header("RateLimit")).startsWith("\"chunks\";r=1;t=");
            assertThat(third.problem()).isEqualTo("rate-limited");
            assertThat(Integer.parseInt(third.header("Retry-After"))).isBetween(1, 86_400);
            assertThat(third.header("RateLimit")).startsWith("\"chunks\";r=0;t=");
            assertThat(caller.postJson("/api/drive/retrieve", "{\"Id\":\"" + Chunk.of(new byte[] {1}).id()
                    + "\"}").status()).as("retrieving is not counted").isEqualTo(200);
        }
    }

    @Test
    void accepts_forwarded_addresses_only_from_trusted_proxies_and_groups_ipv6_by_64() {
        try (TestNode open = TestNode.start(Map.of("rate-chunks", "1"));
             TestNode proxied =
                     TestNode.start(Map.of("rate-chunks", "1", "trusted-proxies", "127.0.0.0/8, 10.0.0.1"))) {
            assertThat(statusFrom(open, 1, "192.0.2.1")).isEqualTo(200);
            assertThat(statusFrom(open, 2, "192.0.2.2")).as("the header is ignored").isEqualTo(429);

            assertThat(statusFrom(proxied, 1, "192.0.2.1")).isEqualTo(200);
            assertThat(statusFrom(proxied, 2, "192.0.2.2")).isEqualTo(200);
            assertThat(statusFrom(proxied, 3, "203.0.113.9, 192.0.2.2")).as("an address forged by the client")
                    .isEqualTo(429);
            assertThat(statusFrom(proxied, 4, "192.0.2.3, 10.0.0.1")).isEqualTo(200);
            assertThat(statusFrom(proxied, 5, "2001:db8:1:2::5")).isEqualTo(200);
            assertThat(statusFrom(proxied, 6, "2001:db8:1:2:ffff::6")).as("the same /64").isEqualTo(429);
            assertThat(statusFrom(proxied, 7, "2001:db8:1:3::7")).isEqualTo(200);
        }
    }

    @Test
    void quota_usage_survives_a_restart_with_two_wars() {
        try (TestDatabase database = TestDatabase.migrated()) {
            Map<String, String> settings = Map.of("rate-chunks", "2");
            try (TestNode node = TestNode.start(database, settings)) {
                assertThat(TestClient.of(node).put("/api/drive/chunk", new byte[] {1}).status()).isEqualTo(200);
            }
            try (TestNode one = TestNode.start(database, settings);
                    TestNode other = TestNode.start(database, settings)) {
                assertThat(TestClient.of(one).put("/api/drive/chunk", new byte[] {2}).status()).isEqualTo(200);
                assertThat(TestClient.of(one).put("/api/drive/chunk", new byte[] {3}).status()).isEqualTo(429);
                assertThat(TestClient.of(other).get("/api/drive/chunk/"
                        + Chunk.of(new byte[] {2}).id()).text()).isEqualTo("\2");
            }
        }
    }

    @Test
    void a_full_node_refuses_only_new_chunks_with_507() {
        try (TestNode node = TestNode.start(Map.of("slots", "2"))) {
            TestClient caller = TestClient.of(node);
            caller.put("/api/drive/chunk", new byte[] {1});
            caller.put("/api/drive/chunk", new byte[] {2});

            assertThat(caller.put("/api/drive/chunk", new byte[] {3}).problem()).isEqualTo("no-free-slot");
            assertThat(caller.put("/api/drive/chunk", new byte[] {1}).status()).isEqualTo(200);
            assertThat(caller.get("/api/drive/slots").text()).startsWith("{\"Total\":2,\"Used\":2,\"Free\":0");
        }
    }

    @Test
    void slow_or_aborted_uploads_hold_no_connection_and_store_nothing() throws IOException {
        try (TestNode node = TestNode.start(Map.of("pool", "4"))) {
            TestClient caller = TestClient.of(node);
            List<Socket> slow = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                Socket socket = new Socket("127.0.0.1", node.uri("/").getPort());
                OutputStream out = socket.getOutputStream();
                out.write(("PUT /api/drive/chunk HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\n" + "half of it")
                        .getBytes(StandardCharsets.US_ASCII));
                out.flush();
                slow.add(socket);
            }
            for (int i = 0; i < 20; i++) {
                assertThat(caller.put("/api/drive/chunk", new byte[] {(byte) i}).status()).isEqualTo(200);
            }
            for (Socket socket : slow) {
                socket.close();
            }
            Awaitility.await().untilAsserted(() -> assertThat(caller.get("/api/drive/load").text())
                    .startsWith("{\"InFlight\":1,"));
            assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk")).isEqualTo(20);
        }
    }

    private static int statusFrom(TestNode node, int number, String forwardedFor) {
        return TestClient.of(node).put("/api/drive/chunk", new byte[] {(byte) number}, "X-Forwarded-For", forwardedFor)
                .status();
    }
}

package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

/** The nodes of a closed network share the limit of an owner, and remove its chunks together. */
class StrangersInNetworkIT {
    private static final String CHUNKS = "SELECT count(*) FROM apidrive.chunk";

    @Test
    void a_new_node_copies_the_owners_and_removes_only_the_strangers_chunks() {
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        settings.putAll(Map.of("slots", "40", "anonymous-share", "10", "trusted-proxies", "127.0.0.1"));
        try (TestNode first = TestNode.start(settings)) {
            TestClient eve = TestClient.of(first).with("X-Forwarded-For", "2001:db8::1");
            eve.put("/api/drive/chunk", "of both").is(200);
            TestClient.of(first).put("/api/drive/chunk", "of both").is(200);
            assertThat(StrangersTest.fill(eve)).isEqualTo(9);

            try (TestNode second = first.startPeer(
                    Map.of("slots", "40", "anonymous-share", "10", "trusted-proxies", "127.0.0.1"))) {
                TestClient admin = TestAdmin.adminSession(second);
                await().until(() -> second.database().number(CHUNKS) == 10);
                assertThat(admin.get("strangers").all("Largest.Chunks")).containsExactly("10", "1");
                eve.at(second).put("/api/drive/chunk", "more").is(507);

                admin.delete("strangers/2001:db8::7").is(204);

                assertThat(Stream.of(first, second).map(node -> node.database().number(CHUNKS))).containsOnly(1L);
                eve.at(second).put("/api/drive/chunk?ack=all", "more").is(200);
                assertThat(first.database().texts("SELECT owner FROM apidrive.lease_owner"))
                        .containsExactlyInAnyOrder("address 127.0.0.1/32", "address 2001:db8::/64");
            }
        }
    }

    @Test
    void chunks_whose_only_copies_are_on_one_node_count_in_full() {
        try (TestNode first = TestNode.start(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
                TestNode second = first.startPeer(Map.of("slots", "0"))) {
            for (int i = 0; i < 6; i++) {
                TestClient.of(first).put("/api/drive/chunk?copies=1", "chunk " + i).is(200);
            }

            TestClient admin = TestAdmin.adminSession(second);
            await().untilAsserted(() -> assertThat(admin.get("strangers").all("Largest.Chunks")).containsExactly("6"));
        }
    }

    @Test
    void an_address_at_its_limit_gets_no_further_copies_of_its_chunks() {
        Map<String, String> settings = Map.of("slots", "40", "anonymous-share", "10", "trusted-proxies", "127.0.0.1");
        try (TestNode node = TestNode.start(settings)) {
            TestClient eve = TestClient.of(node).with("X-Forwarded-For", "192.0.2.1");
            eve.put("/api/drive/chunk?copies=1", "cheap").is(200);
            StrangersTest.fill(eve);

            eve.put("/api/drive/chunk?copies=1", "cheap").is(200);
            eve.put("/api/drive/chunk?copies=8", "cheap").is(507);
        }
    }

    @Test
    void the_files_and_objects_of_strangers_get_no_extra_copies() {
        Map<String, String> oneCopy =
                Map.of("copies", "1", "ack", "1", "anonymous-share", "10", "trusted-proxies", "127.0.0.1");
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        settings.putAll(oneCopy);
        try (TestNode first = TestNode.start(settings); TestNode second = first.startPeer(oneCopy)) {
            TestClient eve = TestClient.of(second).with("X-Forwarded-For", "192.0.2.1");

            await().until(() -> eve.put("/api/drive/object?copies=2", "two").status() == 507);

            eve.put(TestFiles.FILES + "public/two?copies=2", "two").is(507);
            eve.post("/api/drive/upload?copies=2", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1").is(507);
            eve.put(TestFiles.FILES + "public/one", "one").is(201);
        }
    }
}

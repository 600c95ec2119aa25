package apidrive.app;

import static org.awaitility.Awaitility.await;

import java.util.HashMap;
import java.util.Map;

import apidrive.common.wire.Chunk;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The size of a drive whose nodes differ much. */
class NetworkCapacityIT {
    private static final long SMALL = 1_000;
    private static final long LARGE = 99_000;

    @Test
    void a_small_node_limits_the_drive_only_while_writes_need_it() {
        try (TestNode large = start(LARGE, Map.of());
                TestNode small = start(SMALL, Map.of("join", large.uri("").toString()))) {
            TestClient admin = TestAdmin.adminSession(large);
            await().until(() -> slots(admin), slots -> slots == SMALL);

            TestAdmin.adminSession(small).json("PUT", "network/state", "State", "read-only").ok();

            await().until(() -> slots(admin), slots -> slots == (SMALL + LARGE) / 2);
        }
    }

    private static TestNode start(long slots, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("allow-private-peers", "true", "gossip-period", "PT0.5S", "slots", "" + slots));
        return TestNode.start(settings);
    }

    private static long slots(TestClient admin) {
        return admin.get("storage").document().number("TotalBytes").orElseThrow() / Chunk.MAX_BYTES;
    }
}

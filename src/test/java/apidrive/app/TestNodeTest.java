package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

class TestNodeTest {
    @Shared
    private static TestNode node;

    @Test
    void a_node_is_ready_when_it_has_started() {
        Reply ready = TestClient.of(node).get("/health/ready");
        assertThat(ready.status()).as(ready.text()).isEqualTo(200);
    }
}

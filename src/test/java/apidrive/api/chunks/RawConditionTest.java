package apidrive.api.chunks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

class RawConditionTest {
    @Shared
    private static TestNode node;

    @Test
    void only_a_failed_precondition_returns_a_problem_document() {
        TestClient caller = TestClient.of(node);
        Chunk chunk = Chunk.of("a chunk with conditions".getBytes(UTF_8));
        String path = "/api/drive/chunk/" + chunk.id();
        Reply created = caller.put(path, chunk.data(), "If-None-Match", "*");
        Reply unmet = caller.get(path, "If-Match", "\"other\"");

        assertThat(created.status()).isEqualTo(200);
        assertThat(unmet.problem()).isEqualTo("precondition-failed");
        assertThat(caller.get(path, "If-Match", "*").status()).isEqualTo(200);
        assertThat(caller.get(path, "If-None-Match", "*").status()).isEqualTo(304);
    }
}

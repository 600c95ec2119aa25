package apidrive.api.chunks;

import static apidrive.api.chunks.Caller.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import org.junit.jupiter.api.Test;

class RawConditionTest {
    @Test
    void only_a_failed_precondition_returns_a_problem_document() {
        try (TestNode node = TestNode.start()) {
            Caller caller = new Caller(node);
            Chunk chunk = Chunk.of(new byte[] {1, 2, 3});
            String path = "/api/drive/chunk/" + chunk.id();
            HttpResponse<byte[]> created = caller.call("PUT", path, chunk.data(), "If-None-Match", "*");
            HttpResponse<byte[]> unmet = caller.call("GET", path, null, "If-Match", "\"other\"");

            assertThat(created.statusCode()).isEqualTo(200);
            assertThat(problem(unmet)).isEqualTo("precondition-failed");
            assertThat(caller.call("GET", path, null, "If-Match", "*").statusCode()).isEqualTo(200);
            assertThat(caller.call("GET", path, null, "If-None-Match", "*").statusCode()).isEqualTo(304);
        }
    }
}

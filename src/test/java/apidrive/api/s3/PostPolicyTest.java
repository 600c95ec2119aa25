package apidrive.api.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;

import apidrive.api.s3.request.PostPolicy;
import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class PostPolicyTest {
    @Test
    @MaxProcessorTime(seconds = 10)
    void many_conditions_on_many_media_types_cost_little() {
        PostPolicy policy = new PostPolicy(Instant.MAX,
                Collections.nCopies(50_000, new PostPolicy.Condition("content-type", true, "image/")), 0, 1);
        String images = "image/png, image/gif,".repeat(25_000);

        policy.check(Map.of("content-type", images + "image/jpeg"), Instant.EPOCH);

        assertThatThrownBy(() -> policy.check(Map.of("content-type", images + "text/html"), Instant.EPOCH))
                .hasMessageContaining("does not meet the policy");
    }
}

package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

class RequestScopeTest {
    private final AtomicInteger held = new AtomicInteger(1);

    @Test
    void holds_a_resource_until_the_request_ends() throws Exception {
        new RequestScope().doFilter(null, null, (request, response) -> {
            RequestScope.onEnd(held::decrementAndGet);
            assertThat(held.get()).isOne();
        });

        assertThat(held.get()).isZero();
    }

    @Test
    void releases_a_resource_whose_answer_is_never_written() {
        assertThatThrownBy(() -> new RequestScope().doFilter(null, null, (request, response) -> {
            RequestScope.onEnd(held::decrementAndGet);
            throw new StackOverflowError();
        })).isInstanceOf(StackOverflowError.class);

        assertThat(held.get()).isZero();
    }
}

package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.Client;
import org.junit.jupiter.api.Test;

class RequestScopeTest {
    private final Bulkhead downloads = new Bulkhead("downloads", 1);

    @Test
    void holds_a_permit_until_the_request_ends() throws Exception {
        new RequestScope().doFilter(null, null, (request, response) -> {
            RequestScope.hold(downloads);
            assertThat(downloads.running()).isOne();
        });

        assertThat(downloads.running()).isZero();
    }

    @Test
    void a_release_may_wait_for_the_database_although_its_request_was_cancelled() throws Exception {
        AtomicBoolean mayWait = new AtomicBoolean();

        new RequestScope().doFilter(null, null, (request, response) ->
                RequestScope.onEnd(() -> mayWait.set(Client.WAIT.get() == Client.Wait.UNLIMITED)));

        assertThat(mayWait).isTrue();
    }

    @Test
    void releases_a_permit_whose_answer_is_never_written() {
        assertThatThrownBy(() -> new RequestScope().doFilter(null, null, (request, response) -> {
            RequestScope.hold(downloads);
            throw new StackOverflowError();
        })).isInstanceOf(StackOverflowError.class);

        assertThat(downloads.running()).isZero();
    }
}

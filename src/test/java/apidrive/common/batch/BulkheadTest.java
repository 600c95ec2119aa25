package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BulkheadTest {
    private final ExecutorService others = Executors.newCachedThreadPool();
    private final CountDownLatch inside = new CountDownLatch(1);
    private final CountDownLatch leave = new CountDownLatch(1);

    @AfterEach
    void close() {
        leave.countDown();
        others.shutdown();
    }

    @Test
    void returns_what_the_work_returns() {
        assertThat(new Bulkhead(1, 0, "busy", Duration.ZERO).run(() -> "done")).isEqualTo("done");
    }

    @Test
    void runs_a_waiting_call_when_another_one_finishes() throws Exception {
        Bulkhead bulkhead = new Bulkhead(1, 1, "busy", Duration.ZERO);
        Future<String> first = others.submit(() -> bulkhead.run(this::stay));
        inside.await();
        Future<String> second = others.submit(() -> bulkhead.run(() -> "second"));
        await().until(() -> bulkhead.waiting() == 1);
        assertThat(second).isNotDone();
        leave.countDown();

        assertThat(first.get()).isEqualTo("first");
        assertThat(second.get()).isEqualTo("second");
        assertThat(bulkhead.waiting()).isZero();
    }

    @Test
    void refuses_a_call_when_the_queue_is_full() throws Exception {
        Bulkhead bulkhead = new Bulkhead(1, 0, "busy", Duration.ZERO);
        others.submit(() -> bulkhead.run(this::stay));
        inside.await();

        assertThatThrownBy(() -> bulkhead.run(() -> "too many")).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(BUSY));
        assertThat(bulkhead.waiting()).isZero();
    }

    @Test
    void work_that_throws_releases_its_permit() {
        Bulkhead bulkhead = new Bulkhead(1, 0, "busy", Duration.ZERO);
        assertThatThrownBy(() -> bulkhead.run(() -> {
            throw new IllegalArgumentException("broken");
        })).hasMessage("broken");

        assertThat(bulkhead.run(() -> "next")).isEqualTo("next");
    }

    private String stay() {
        inside.countDown();
        try {
            leave.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return "first";
    }
}

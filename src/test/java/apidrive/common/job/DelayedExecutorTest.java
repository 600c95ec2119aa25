package apidrive.common.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class DelayedExecutorTest {
    @Test
    void runs_tasks_in_order_after_the_delay() {
        Duration delay = Duration.ofMillis(400);
        List<Integer> ran = new CopyOnWriteArrayList<>();
        try (DelayedExecutor later = new DelayedExecutor(delay)) {
            long began = System.nanoTime();
            for (int number = 0; number < 100; number++) {
                int own = number;
                later.execute(() -> ran.add(own));
            }
            Awaitility.await().until(() -> ran.size() == 100);

            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(delay);
            assertThat(ran).isSorted();
        }
    }

    @Test
    void closing_discards_waiting_tasks() throws Exception {
        List<Integer> ran = new CopyOnWriteArrayList<>();
        try (DelayedExecutor later = new DelayedExecutor(Duration.ofMillis(100))) {
            later.execute(() -> ran.add(1));
        }
        Thread.sleep(300);

        assertThat(ran).isEmpty();
    }
}

package apidrive.piece;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import com.google.common.collect.Maps;
import org.junit.jupiter.api.Test;

class ParallelJobTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Deque<Runnable> started = new ArrayDeque<>();
    private final List<String> steps = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    @Test
    void a_task_that_hangs_holds_up_no_other() {
        ParallelJob<String> job = job(2, "a", "b");
        job.step(now);
        started.remove();  // this task never ends

        runFor(job, 3);

        assertThat(steps).hasSize(3).containsOnly(steps.get(0));
    }

    @Test
    void one_owner_gets_half_of_the_threads() {
        job(4, "a1", "a2", "a3", "a4", "b1").step(now);

        started.forEach(Runnable::run);

        assertThat(steps).hasSize(3).contains("b1");
    }

    @Test
    void tasks_take_turns_if_only_one_may_run() {
        ParallelJob<String> job = job(1, "a", "b", "c");
        job.step(now);
        job.step(now);
        assertThat(started).hasSize(1);

        runFor(job, 6);

        assertThat(steps.subList(0, 3)).containsExactlyInAnyOrder("a", "b", "c").isEqualTo(steps.subList(3, 6));
    }

    @Test
    void reports_the_failure_of_a_task_and_tries_it_again() {
        ParallelJob<String> job = job(1, "failing");
        job.step(now);
        started.remove().run();

        assertThatThrownBy(() -> job.step(now)).hasMessage("failed");
        job.step(now.plus(MINUTE));

        assertThat(started).hasSize(1);
    }

    @Test
    void goes_on_after_the_clock_was_set_back() {
        ParallelJob<String> job = job(1, "a");
        job.step(now);
        started.remove().run();

        job.step(now.minus(Duration.ofDays(40)));

        assertThat(started).hasSize(1);
    }

    private void runFor(ParallelJob<String> job, int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            while (!started.isEmpty()) {
                started.remove().run();
            }
            now = now.plus(MINUTE);
            job.step(now);
        }
    }

    /** The first letter of a key is its owner. */
    private ParallelJob<String> job(int maxRunning, String... keys) {
        return new ParallelJob<>(new ParallelJob.Settings("test", "test", maxRunning),
                _ -> Maps.toMap(List.of(keys), key -> key.charAt(0)),
                key -> _ -> {
                    if (key.equals("failing")) {
                        throw new IllegalStateException("failed");
                    }
                    steps.add(key);
                    return MINUTE;
                }, started::add, () -> now);
    }
}

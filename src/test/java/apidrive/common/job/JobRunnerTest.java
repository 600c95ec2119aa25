package apidrive.common.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobRunnerTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration NEVER = Duration.ofDays(1_000);

    private final AtomicLong nanos = new AtomicLong();
    private final Activity activity = new Activity(nanos::get);
    private final JobRunner runner = new JobRunner(() -> NOON, activity, Duration.ZERO);

    @AfterEach
    void close() {
        runner.close();
    }

    @Test
    void runs_steps_without_a_pause_while_work_remains() {
        AtomicInteger left = new AtomicInteger(1_000);
        runner.start(job("busy", _ -> left.decrementAndGet() > 0 ? Duration.ZERO : NEVER));

        Awaitility.await().until(() -> left.get() == 0);
        Awaitility.await().untilAsserted(() -> assertThat(status("busy").steps()).isEqualTo(1_000));
        assertThat(status("busy").lastRun()).contains(NOON);
        assertThat(status("busy").lastError()).isEmpty();
    }

    @Test
    void reports_and_retries_a_step_that_throws() {
        AtomicBoolean broken = new AtomicBoolean(true);
        runner.start(job("shaky", _ -> {
            if (broken.get()) {
                throw new IllegalStateException("not today");
            }
            return NEVER;
        }));
        Awaitility.await().untilAsserted(() -> assertThat(status("shaky").lastError()).hasValueSatisfying(
                error -> assertThat(error).contains("not today")));
        broken.set(false);
        Awaitility.await().untilAsserted(() -> assertThat(status("shaky").steps()).isEqualTo(1));

        assertThat(status("shaky").failures()).isPositive();
        assertThat(status("shaky").lastError()).isEmpty();
    }

    @Test
    void reports_the_progress_of_the_last_step() {
        Progress half = new Progress(5, 10, "things");
        runner.start(new TestJob("long", _ -> NEVER, Optional.of(half)));

        Awaitility.await().untilAsserted(() -> assertThat(status("long").steps()).isEqualTo(1));
        assertThat(status("long").progress()).contains(half);
    }

    @Test
    void an_error_of_the_virtual_machine_does_not_end_a_job() {
        AtomicInteger runs = new AtomicInteger();
        runner.start(job("hit", _ -> {
            if (runs.incrementAndGet() == 1) {
                throw new StackOverflowError("deep");
            }
            return NEVER;
        }));

        Awaitility.await().untilAsserted(() -> assertThat(status("hit").steps()).isEqualTo(1));
    }

    @Test
    void one_slow_job_does_not_hold_up_another() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        runner.start(job("slow", _ -> {
            hold(release);
            return NEVER;
        }));
        runner.start(job("quick", _ -> NEVER));

        Awaitility.await().untilAsserted(() -> assertThat(status("quick").steps()).isEqualTo(1));
        assertThat(status("slow").steps()).isZero();
        release.countDown();
    }

    @Test
    void closing_waits_for_the_running_step_and_starts_no_other() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger ended = new AtomicInteger();
        runner.start(job("long", _ -> {
            running.countDown();
            hold(release);
            ended.incrementAndGet();
            return Duration.ZERO;
        }));
        running.await();
        Thread closer = new Thread(runner::close);
        closer.start();
        Awaitility.await().until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        release.countDown();
        closer.join();

        assertThat(ended).hasValue(1);
    }

    @Test
    void run_now_never_overlaps_a_running_step() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger concurrent = new AtomicInteger();
        AtomicInteger maxConcurrent = new AtomicInteger();
        CountDownLatch release = new CountDownLatch(1);
        runner.start(job("told", _ -> {
            maxConcurrent.accumulateAndGet(concurrent.incrementAndGet(), Math::max);
            if (runs.incrementAndGet() == 1) {
                hold(release);
            }
            concurrent.decrementAndGet();
            return NEVER;
        }));
        Awaitility.await().until(() -> status("told").isRunning());
        assertThat(runner.runNow("told")).isTrue();
        release.countDown();
        awaitIdle("told");
        long steps = status("told").steps();
        for (int i = 0; i < 50; i++) {
            runner.runNow("told");
        }

        Awaitility.await().untilAsserted(() -> assertThat(status("told").steps()).isGreaterThan(steps));
        awaitIdle("told");
        assertThat(maxConcurrent).hasValue(1);
        assertThat(runner.runNow("unknown")).isFalse();
    }

    @Test
    void requests_during_a_step_start_one_more_step() {
        CountDownLatch release = new CountDownLatch(1);
        runner.start(job("told", _ -> {
            hold(release);
            return NEVER;
        }));
        Awaitility.await().until(() -> status("told").isRunning());

        runner.runNow("told");
        runner.runNow("told");
        release.countDown();

        awaitIdle("told");
        assertThat(status("told").steps()).isEqualTo(2);
    }

    @Test
    void a_job_of_an_idle_node_sleeps_until_the_next_change() {
        becomeIdle();
        runner.start(new Sleeper(job("poll", _ -> Duration.ofMillis(1))));
        Awaitility.await().until(() -> status("poll").nextRun().equals(Optional.of(NOON.plus(Activity.SLEEP))));

        activity.recordChange();

        assertThat(status("poll").nextRun()).isNotEqualTo(Optional.of(NOON.plus(Activity.SLEEP)));
        Awaitility.await().until(() -> status("poll").steps() > 10);
    }

    @Test
    void an_idle_node_delays_neither_remaining_work_nor_other_jobs() {
        becomeIdle();
        AtomicInteger left = new AtomicInteger(10);
        runner.start(new Sleeper(job("busy", _ -> left.decrementAndGet() > 0 ? Duration.ZERO : NEVER)));
        runner.start(job("timer", _ -> Duration.ofMillis(1)));

        awaitIdle("busy");
        Awaitility.await().until(() -> status("timer").steps() > 10);
    }

    private void becomeIdle() {
        nanos.addAndGet(Activity.IDLE_AFTER.toNanos());
        activity.recordNoChange();
    }

    private void awaitIdle(String name) {
        Awaitility.await().until(() -> status(name).nextRun().filter(NOON.plus(NEVER)::equals).isPresent());
    }

    private JobRunner.Status status(String name) {
        return runner.statuses().stream().filter(status -> status.name().equals(name)).findFirst().orElseThrow();
    }

    private static void hold(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Job job(String name, Function<Instant, Duration> step) {
        return new TestJob(name, step, Optional.empty());
    }

    private record Sleeper(Job job) implements SleepingJob {
        @Override
        public String name() {
            return job.name();
        }

        @Override
        public String description() {
            return job.description();
        }

        @Override
        public Duration step(Instant now) {
            return job.step(now);
        }
    }

    private record TestJob(String name, Function<Instant, Duration> work, Optional<Progress> progress) implements Job {
        @Override
        public String description() {
            return "does " + name;
        }

        @Override
        public Duration step(Instant now) {
            return work.apply(now);
        }
    }
}

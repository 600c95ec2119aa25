package apidrive.common.job;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Outage;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs jobs until it is closed. A step that throws is logged and retried with exponential back-off. */
public final class JobRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobRunner.class);
    private static final int THREADS = 10;  // some steps wait for other servers, and must not delay short steps
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /**
     * The state and statistics of a job.
     *
     * @param steps            successful steps since the start
     * @param failures         failed steps since the start
     * @param consecutiveSteps steps since the job was last idle; 0 while it is idle
     * @param lastRun          when the last step began; empty before the first
     * @param lastDuration     duration of the last step; empty before the first has ended
     * @param nextRun          when the next step is due; empty while a step runs
     * @param lastError        why the last step failed; empty if it succeeded
     * @param progress         progress as of the last step; empty while the job is idle
     */
    public record Status(String name, String description, long steps, long failures, long consecutiveSteps,
            boolean isRunning, Optional<Instant> lastRun, Optional<Duration> lastDuration, Optional<Instant> nextRun,
            Optional<String> lastError, Optional<Progress> progress) {
        private static Status ofNew(Job job) {
            return new Status(job.name(), job.description(), 0, 0, 0, false, Optional.empty(), Optional.empty(),
                    Optional.empty(), Optional.empty(), Optional.empty());
        }

        private Status withStart(Instant now) {
            return new Status(name, description, steps, failures, consecutiveSteps, true, Optional.of(now),
                    lastDuration, Optional.empty(), lastError, progress);
        }

        private Status withSuccess(Duration took, Duration wait, Optional<Progress> reached) {
            return new Status(name, description, steps + 1, failures, wait.isZero() ? consecutiveSteps + 1 : 0, false,
                    lastRun, Optional.of(took), Optional.empty(), Optional.empty(), reached);
        }

        private Status withFailure(Duration took, Throwable failure) {
            return new Status(name, description, steps, failures + 1, 0, false, lastRun, Optional.of(took),
                    Optional.empty(), Optional.of(failure.toString()), progress);
        }

        private Status withNextRun(Instant next) {
            return new Status(name, description, steps, failures, consecutiveSteps, isRunning, lastRun, lastDuration,
                    Optional.of(next), lastError, progress);
        }
    }

    private final InstantSource clock;
    private final Activity activity;
    private final Duration minWait;
    private final ScheduledThreadPoolExecutor executor;
    private final List<ScheduledJob> jobs = new ArrayList<>();

    /** Creates a runner whose jobs never sleep. */
    public JobRunner(InstantSource clock) {
        this(clock, new Activity(System::nanoTime), Duration.ZERO);
    }

    /**
     * Creates a runner whose jobs {@link Job#maySleep may sleep} while {@code activity} is idle. It waits at least
     * {@code minWait} before each step, unless {@link #runNow} requests it.
     */
    public JobRunner(InstantSource clock, Activity activity, Duration minWait) {
        this.clock = clock;
        this.minWait = minWait;
        this.activity = activity;
        this.executor = new ScheduledThreadPoolExecutor(THREADS, Threads.named("apidrive-job"));
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        activity.onWake(this::wake);
    }

    /** Starts a job. Its first step runs at once. */
    public void start(Job job) {
        start(job, clock);
    }

    /** Starts a job whose steps get their time from {@code time}. */
    public void start(Job job, InstantSource time) {
        ScheduledJob scheduled = new ScheduledJob(job, time);
        synchronized (jobs) {
            jobs.add(scheduled);
        }
        scheduled.schedule(Duration.ZERO);
    }

    /** Returns the status of each job, in the order in which they were started. */
    public List<Status> statuses() {
        synchronized (jobs) {
            return jobs.stream().map(scheduled -> scheduled.status).toList();
        }
    }

    /** Runs the job's next step now, or as soon as its running step ends. Returns false if there is no such job. */
    public boolean runNow(String name) {
        synchronized (jobs) {
            Optional<ScheduledJob> found = jobs.stream()
                    .filter(scheduled -> scheduled.job.name().equals(name)).findFirst();
            found.ifPresent(ScheduledJob::scheduleNow);
            return found.isPresent();
        }
    }

    /** Waits up to 20 seconds for running steps, and starts no new ones. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("a job did not stop within {}", STOP_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void wake() {
        synchronized (jobs) {
            jobs.forEach(ScheduledJob::wake);
        }
    }

    private final class ScheduledJob implements Runnable {
        private final Job job;
        private final InstantSource time;
        private volatile Status status;
        private Duration pause = FIRST_PAUSE;
        private Future<?> next;
        private boolean isDue;  // cleared when a step starts, so a step that was scheduled twice runs once
        private boolean isRequested;  // by runNow, since the last step started
        private boolean isAsleep;
        private long awakeDueNanos;  // when the next step would be due if the job were not asleep

        ScheduledJob(Job job, InstantSource time) {
            this.job = job;
            this.time = time;
            this.status = Status.ofNew(job);
        }

        synchronized void schedule(Duration usualWait) {
            Duration wait = isRequested ? Duration.ZERO : Collections.max(List.of(usualWait, minWait));
            try {
                status = status.withNextRun(clock.instant().plus(wait));
                isDue = true;
                next = executor.schedule(this, wait.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException _) {
                LOG.debug("job stopped name={}", job.name());
            }
        }

        synchronized void scheduleOrSleep(Duration wait) {
            isAsleep = activity.isIdle() && job.maySleep() && !wait.isZero() && wait.compareTo(Activity.SLEEP) < 0;
            awakeDueNanos = System.nanoTime() + wait.toNanos();
            schedule(isAsleep ? Activity.SLEEP : wait);
        }

        synchronized void wake() {
            if (isAsleep) {
                isAsleep = false;
                next.cancel(false);
                schedule(Duration.ofNanos(Math.max(0, awakeDueNanos - System.nanoTime())));
            }
        }

        synchronized void scheduleNow() {
            isRequested = true;
            if (isDue) {
                next.cancel(false);
                schedule(Duration.ZERO);
            }
        }

        @Override
        public void run() {
            if (!tryStart(clock.instant())) {
                return;
            }
            long startNanos = System.nanoTime();
            try {
                Duration wait = job.step(time.instant());
                status = status.withSuccess(Duration.ofNanos(System.nanoTime() - startNanos), wait, job.progress());
                pause = FIRST_PAUSE;
                scheduleOrSleep(wait);
            } catch (RuntimeException | Error e) {
                status = status.withFailure(Duration.ofNanos(System.nanoTime() - startNanos), e);
                if (!Outage.logIfOutage(e) && !DIRECTORY_UNAVAILABLE.matches(e)) {  // the node has logged that once
                    logFailure(e);
                }
                Duration wait = pause;
                pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
                schedule(wait);
            }
        }

        /** Only a failure that may be a bug gets a stack trace. */
        private void logFailure(Throwable failure) {
            boolean isExpected = failure instanceof ProblemException || failure instanceof SqlFailure sql
                    && (sql.isOutage() || sql.is(SqlFailure.LOCK_NOT_AVAILABLE) || SqlFailure.isDamagedPage(sql));
            if (isExpected) {
                LOG.warn("job failed name={} retry_after={} cause={}", job.name(), pause, failure.getMessage());
            } else {
                LOG.warn("job failed name={} retry_after={}", job.name(), pause, failure);
            }
        }

        private synchronized boolean tryStart(Instant now) {
            boolean wasDue = isDue;
            if (wasDue) {
                isDue = false;
                isRequested = false;
                isAsleep = false;
                status = status.withStart(now);
            }
            return wasDue;
        }
    }
}

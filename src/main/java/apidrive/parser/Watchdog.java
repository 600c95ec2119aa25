package apidrive.parser;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Kills a parser process that works too long on a file, or has been idle too long. Thread-safe. */
final class Watchdog {
    private static final long CHECK_MILLIS = 500;

    private final Process process;
    private final ParserLimits limits;
    private long deadlineNanos;
    private Optional<Duration> maxProcessorTime = Optional.empty();  // empty while the process is idle
    private boolean hasExceededProcessorTime;

    Watchdog(Process process, ParserLimits limits) {
        this.process = process;
        this.limits = limits;
        this.deadlineNanos = System.nanoTime() + limits.realTime().toNanos();
    }

    /** Returns when the process has ended. */
    void watch() {
        try {
            while (!process.waitFor(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                check();
            }
        } catch (InterruptedException _) {
            kill();
        }
    }

    synchronized void beginFile() {
        deadlineNanos = System.nanoTime() + limits.realTime().toNanos();
        maxProcessorTime = Optional.of(totalProcessorTime().plus(limits.processorTime()));
    }

    synchronized void endFile() {
        deadlineNanos = System.nanoTime() + limits.idleTime().toNanos();
        maxProcessorTime = Optional.empty();
    }

    synchronized boolean hasExceededProcessorTime() {
        return hasExceededProcessorTime;
    }

    void kill() {
        new ProcessTree(process).kill();
    }

    private synchronized void check() {
        hasExceededProcessorTime |=
                maxProcessorTime.filter(max -> totalProcessorTime().compareTo(max) > 0).isPresent();
        if (hasExceededProcessorTime || System.nanoTime() - deadlineNanos > 0) {
            kill();
        }
    }

    private Duration totalProcessorTime() {
        return new ProcessTree(process).processorTime().orElse(Duration.ZERO);
    }
}

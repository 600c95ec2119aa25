package apidrive.parser;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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
        } catch (InterruptedException e) {
            kill();
        }
    }

    synchronized void beginFile() {
        deadlineNanos = System.nanoTime() + limits.realTime().toNanos();
        maxProcessorTime = Optional.of(processorTime(process.toHandle()).plus(limits.processorTime()));
    }

    synchronized void endFile() {
        deadlineNanos = System.nanoTime() + limits.idleTime().toNanos();
        maxProcessorTime = Optional.empty();
    }

    synchronized boolean hasExceededProcessorTime() {
        return hasExceededProcessorTime;
    }

    /** Kills the process before the programs that it has started, so that it cannot blame the file for their end. */
    void kill() {
        withDescendants().toList().forEach(ProcessHandle::destroyForcibly);
    }

    private synchronized void check() {
        hasExceededProcessorTime |=
                maxProcessorTime.filter(max -> totalProcessorTime().compareTo(max) > 0).isPresent();
        if (hasExceededProcessorTime || System.nanoTime() - deadlineNanos > 0) {
            kill();
        }
    }

    private Duration totalProcessorTime() {
        return withDescendants().map(Watchdog::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    /** The id of an ended process may already belong to another one. */
    private Stream<ProcessHandle> withDescendants() {
        return process.isAlive() ? Stream.concat(Stream.of(process.toHandle()), process.descendants())
                : Stream.empty();
    }

    private static Duration processorTime(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }
}

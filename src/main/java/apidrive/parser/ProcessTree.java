package apidrive.parser;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** A process with all programs that it has started. */
public record ProcessTree(Process root) {
    /** Returns the processor time of those that still run; empty if there are none, or the system does not show it. */
    public Optional<Duration> processorTime() {
        return all().flatMap(process -> process.info().totalCpuDuration().stream()).reduce(Duration::plus);
    }

    /** Kills the root before the programs that it has started, so that it cannot blame a file for their end. */
    public void kill() {
        all().toList().forEach(ProcessHandle::destroyForcibly);
    }

    /** The id of an ended process may already belong to another one. */
    private Stream<ProcessHandle> all() {
        return root.isAlive() ? Stream.concat(Stream.of(root.toHandle()), root.descendants()) : Stream.empty();
    }
}

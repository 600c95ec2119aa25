package apidrive.directory.dump;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;

/**
 * Dumps the directory whenever it has changed, as often as the cost allows, and has the dump sent to other nodes. The
 * first step dumps at once, and so does a step that an administrator requests. Thread-safe.
 */
public final class DumpJob implements Job {
    /** The time between two steps, and so the shortest time between two dumps. */
    static final Duration POLL = Duration.ofSeconds(10);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    private static final int PAUSE_FACTOR = 19;  // dumps take at most a twentieth of the time

    private final DumpWriter writer;
    private final DumpSender sender;
    private Optional<SignedDump> last = Optional.empty();
    private Optional<ProblemException> lackOfRoom = Optional.empty();  // if that has stopped the last dump
    private String writeCounter = "";  // as it was just before the last check
    private Instant checkedAt = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;
    private Instant nextStep = Instant.MIN;

    public DumpJob(DumpWriter writer, DumpSender sender) {
        this.writer = writer;
        this.sender = sender;
    }

    @Override
    public String name() {
        return "directory-dump";
    }

    @Override
    public String description() {
        return "Stores a dump of all accounts, folders and files on three servers whenever they have changed";
    }

    @Override
    public synchronized Duration step(Instant now) {
        boolean isRequested = now.isBefore(nextStep);
        nextStep = Instant.MIN;  // a retry after a failure is no request
        String counter = writer.writeCounter();
        boolean hasWrites = !counter.equals(writeCounter);
        if (hasWrites) {
            writer.markChanged();
        }
        // The hourly check covers a server whose statistics are switched off.
        if (isRequested || hasWrites && !now.isBefore(pausedUntil) || !now.isBefore(checkedAt.plus(MAX_PAUSE))) {
            checkedAt = now;
            long startNanos = System.nanoTime();
            lackOfRoom = Optional.empty();
            try {
                dumpNow();
            } catch (ProblemException e) {
                lackOfRoom = Optional.of(e).filter(NO_FREE_SLOT::matches);
                throw e;
            } finally {
                Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
                pausedUntil = now.plus(took)
                        .plus(Collections.min(List.of(took.multipliedBy(PAUSE_FACTOR), MAX_PAUSE)));
            }
            writeCounter = counter;
        } else {
            last.ifPresent(this::send);
            if (hasWrites && lackOfRoom.isPresent()) {
                throw lackOfRoom.get();  // the admin page shows only the failure of the last step
            }
        }
        nextStep = now.plus(POLL);
        return POLL;
    }

    /** Dumps the directory unless the last dump has all changes, and waits for the copies. Returns their number. */
    public synchronized int dumpNow() {
        last = Optional.of(writer.dumpIfChanged(sender::store));
        return send(last.get());
    }

    private int send(SignedDump dump) {
        int copies = sender.send(dump);
        writer.recordCopies(dump, copies);
        return copies;
    }
}

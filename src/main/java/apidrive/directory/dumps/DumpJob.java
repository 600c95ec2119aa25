package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import com.google.common.collect.Comparators;

/**
 * Dumps the directory whenever it has changed, as often as the cost allows, and has the dump sent to other nodes. The
 * first step dumps at once, and so does a step that an administrator requests. Only the work of a successful dump
 * counts as cost, so slow peers and failures do not make dumps rarer. Thread-safe.
 */
public final class DumpJob implements Job {
    /** The time between two steps, and so the shortest time between two dumps. */
    static final Duration POLL = Duration.ofSeconds(10);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    private static final int INTERVAL_FACTOR = 20;  // reading the directory takes a twentieth of the time

    private final DumpWriter writer;
    private final DumpSender sender;
    private Optional<SignedDump> last = Optional.empty();
    private Optional<ProblemException> lackOfRoom = Optional.empty();  // if that has stopped the last dump
    private String writeCounter = "";  // as it was just before the last check
    private Instant checkedAt = Instant.MIN;
    private Duration interval = POLL;  // from the start of one attempt to that of the next
    private Duration longestReading = Duration.ZERO;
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
        boolean isRequested = now.isBefore(nextStep) || now.isBefore(checkedAt);  // or the clock was set back
        nextStep = Instant.MIN;  // a retry after a failure is no request
        String counter = writer.writeCounter();
        boolean hasWrites = !counter.equals(writeCounter);
        if (hasWrites) {
            writer.markChanged();
        }
        // The hourly check covers a server whose statistics are switched off.
        if (isRequested || hasWrites && !now.isBefore(checkedAt.plus(interval))
                || !now.isBefore(checkedAt.plus(MAX_PAUSE))) {
            checkedAt = now;
            lackOfRoom = Optional.empty();
            try {
                dumpNow();
            } catch (ProblemException e) {
                lackOfRoom = Optional.of(e).filter(NO_FREE_SLOT::matches);
                throw e;
            }
            writeCounter = counter;
        } else {
            if (!hasWrites && !now.isBefore(checkedAt.plus(interval))) {
                writer.recordNextDump(POLL.plus(longestReading));
            }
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
        interval = Comparators.min(writer.readingTime().multipliedBy(INTERVAL_FACTOR), MAX_PAUSE);
        longestReading = Comparators.max(longestReading, writer.readingTime());
        writer.recordNextDump(interval.plus(longestReading));
        return send(last.get());
    }

    private int send(SignedDump dump) {
        int copies = sender.send(dump);
        writer.recordCopies(dump, copies);
        return copies;
    }
}

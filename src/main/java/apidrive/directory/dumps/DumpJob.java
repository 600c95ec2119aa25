package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import com.google.common.collect.Comparators;

/**
 * Dumps the directory whenever it has changed, at the {@link DumpPace}, and has the dump sent to other nodes. A step
 * that an administrator requests dumps at once. Thread-safe.
 */
public final class DumpJob implements Job {
    /** The time between two steps, and so the shortest time between two dumps. */
    static final Duration POLL = Duration.ofSeconds(10);
    /** The longest wait after a failure, and the shortest between two checks of a directory that seems idle. */
    private static final Duration RECHECK = Duration.ofHours(1);
    private static final long MAX_BYTES_AT_STOP = 200_000_000;  // takes about 20 seconds; systemd waits for 45

    private final DumpWriter writer;
    private final DumpSender sender;
    private final Duration restoreWindow;
    private Optional<SignedDump> last = Optional.empty();
    private Optional<ProblemException> lackOfRoom = Optional.empty();  // if that has stopped the last dump
    private String writeCounter = "";  // as it was just before the last check
    private Instant attemptedAt = Instant.MIN;
    private Instant nextStep = Instant.MIN;

    public DumpJob(DumpWriter writer, DumpSender sender, Duration restoreWindow) {
        this.writer = writer;
        this.sender = sender;
        this.restoreWindow = restoreWindow;
    }

    @Override
    public String name() {
        return "directory-dump";
    }

    @Override
    public String description() {
        return "Stores a dump of all accounts, folders and files on three servers after they have changed";
    }

    @Override
    public synchronized Duration step(Instant now) {
        boolean isRequested = now.isBefore(nextStep) || now.isBefore(attemptedAt);  // or the clock was set back
        nextStep = Instant.MIN;  // a retry after a failure is no request
        String counter = writer.writeCounter();
        boolean hasWrites = !counter.equals(writeCounter);
        if (hasWrites) {
            writer.markChanged();
        }
        DumpPace pace = writer.pace(restoreWindow);
        // The check without writes covers a server whose statistics are switched off.
        Duration pause = hasWrites ? Comparators.min(Comparators.max(pace.interval(), POLL), RECHECK) : RECHECK;
        // Another node or process may have made the last dump. Without its bytes, this one cannot replace lost copies.
        last = writer.dumpedAt().flatMap(at -> last.filter(one -> one.at().equals(at)).or(() -> writer.findHere(at)));
        if (isRequested || (pace.remaining().isZero() || last.isEmpty()) && !now.isBefore(attemptedAt.plus(pause))) {
            attemptedAt = now;
            lackOfRoom = Optional.empty();
            try {
                dumpNow();
            } catch (ProblemException e) {
                lackOfRoom = Optional.of(e).filter(NO_FREE_SLOT::matches);
                throw e;
            }
            writeCounter = counter;
        } else {
            if (!hasWrites || !pace.remaining().isZero()) {
                writer.recordNextDump(POLL.plus(pace.untilNextEnds()));
            }
            last.ifPresent(this::send);
            if (hasWrites && lackOfRoom.isPresent()) {
                throw lackOfRoom.get();  // the admin page shows only the failure of the last step
            }
        }
        nextStep = now.plus(POLL);
        return POLL;
    }

    /**
     * Dumps the last changes before a stop, and waits for the copies. Returns their number; empty if the last dump
     * was so large that the stop cannot wait for another.
     */
    public synchronized OptionalInt dumpBeforeStop() {
        boolean isLarge = writer.pace(restoreWindow).lastBytes() > MAX_BYTES_AT_STOP;
        return isLarge ? OptionalInt.empty() : OptionalInt.of(dumpNow());
    }

    private int dumpNow() {
        last = Optional.of(writer.dumpIfChanged(sender::store));
        writer.recordNextDump(POLL.plus(writer.pace(restoreWindow).untilNextEnds()));
        return send(last.get());
    }

    private int send(SignedDump dump) {
        int copies = sender.send(dump);
        writer.recordCopies(dump, copies);
        return copies;
    }
}

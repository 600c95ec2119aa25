package apidrive.directory.files.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.status.Capacity;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.files.history.HistoryVisit.Outcome;
import apidrive.directory.files.trash.CleanupTurns;

/**
 * Deletes the versions whose time has ended, and keeps the history of each private space within its budget. It visits
 * one space at a time: soon if the ledger says that it is over the budget, and otherwise now and then after a change.
 * While the drive is almost full, the space with the most history loses some of it.
 */
public final class HistoryJob implements Job {
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final int PAUSE_FACTOR = 2;  // times a step that has ended a count or removed versions
    /** After a longer break, another node may have run the job, and the count is out of date. */
    private static final Duration MAX_BREAK = Duration.ofMinutes(10);
    private static final int RESERVE_DIVISOR = 50;  // history gives way when less than 2 % of the drive are free
    /** How long a shortage must last before each cut. Servers report late, and freeing takes time. */
    private static final Duration SHORTAGE_TIME = Duration.ofMinutes(5);

    private final Database database;
    private final Supplier<Optional<Capacity>> capacity;
    private final HistoryRemoval removal;
    private final CleanupTurns turns;
    private Optional<HistoryVisit> visit = Optional.empty();
    private Instant lastStep = Instant.EPOCH;
    private Instant shortSince;
    private boolean isForShortage;  // the visit

    /** {@code restoreWindow} must be the same as for the directory. {@code capacity} is the drive's, if known. */
    public HistoryJob(Database database, Duration restoreWindow, Supplier<Optional<Capacity>> capacity) {
        this.database = database;
        this.capacity = capacity;
        this.removal = new HistoryRemoval(restoreWindow);
        this.turns = new CleanupTurns(database, HistoryQueue.EXPIRING, removal::deleteExpired);
    }

    @Override
    public String name() {
        return "file-history";
    }

    @Override
    public String description() {
        return "Deletes old versions when their time has ended, and versions and trash that exceed their budget";
    }

    @Override
    public Duration step(Instant now) {
        if (Duration.between(lastStep, now).abs().compareTo(MAX_BREAK) > 0) {
            visit = Optional.empty();
        }
        lastStep = now;
        int visited = visit.map(HistoryVisit::space).orElse(0);
        boolean hasMore = database.inTransactionByIndex(same -> HistoryQueue.scheduleChanged(same, visited, now));
        hasMore |= turns.runNext(now);
        long missing = missingBytes(now);
        visit = visit.or(() -> nextVisit(shortage(missing, now), now));
        if (visit.isEmpty()) {
            return hasMore ? PAUSE : IDLE;
        }
        if (missing <= 0) {
            visit.get().endShortage();
        }
        return advance(visit.get(), now);
    }

    private Optional<HistoryVisit> nextVisit(long shortage, Instant now) {
        isForShortage = shortage > 0;
        return database.inTransactionByIndex(connection ->
                shortage > 0 ? HistoryQueue.largestInSlots(connection) : HistoryQueue.due(connection, now))
                .map(space -> new HistoryVisit(database, turns, removal, space, shortage, now));
    }

    /** Returns no pause between the pages of a count, because an idle node would prolong it. */
    private Duration advance(HistoryVisit current, Instant now) {
        long start = System.nanoTime();
        Outcome outcome = Outcome.GIVEN_UP;
        try {
            outcome = current.step(now);
        } finally {  // a space that fails must not come first again
            if (outcome == Outcome.FINISHED || outcome == Outcome.GIVEN_UP) {
                visit = Optional.empty();
                current.end(outcome == Outcome.FINISHED, now);
            }
        }
        return outcome == Outcome.COUNTING ? Duration.ZERO
                : PAUSE.plusNanos(PAUSE_FACTOR * (System.nanoTime() - start));
    }

    /** Returns the bytes that the drive lacks for its reserve, and notes since when. Each cut restarts that time. */
    private long missingBytes(Instant now) {
        long missing = capacity.get().map(drive -> drive.total() / RESERVE_DIVISOR - drive.free()).orElse(0L);
        if (missing <= 0 || shortSince == null || isForShortage) {
            shortSince = missing <= 0 ? null : now;
        }
        return missing;
    }

    /** Returns the bytes that the drive needs from the history now. */
    private long shortage(long missing, Instant now) {
        if (missing <= 0 || now.isBefore(shortSince.plus(SHORTAGE_TIME))) {
            return 0;
        }
        shortSince = now;
        return Math.max(0, missing - PendingReleases.bytes(database));
    }
}

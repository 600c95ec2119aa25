package apidrive.directory.files.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.cluster.status.Capacity;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.files.trash.CleanupTurns;
import com.google.common.collect.Lists;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the versions whose time has ended, and keeps the history of each private space within its budget. A step
 * measures one space: soon if its counters are over the budget, and otherwise now and then after a change. While the
 * drive is almost full, the space with the most history loses some of it.
 */
public final class HistoryJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryJob.class);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration REST = Duration.ofMinutes(1);
    // Pauses are multiples of the time that a space took, so that large spaces do not keep the database busy.
    private static final int PAUSE_FACTOR = 2;
    private static final int REST_FACTOR = 200;
    private static final Duration MAX_SCAN = Duration.ofHours(1);  // other statements end after a minute
    private static final int MAX_CUT = 5 * HistoryRemoval.BATCH;  // versions in one step: a few seconds
    private static final int RESERVE_DIVISOR = 50;  // history gives way when less than 2 % of the drive are free
    /** How long a shortage must last before each cut. Servers report late, and freeing takes time. */
    private static final Duration SHORTAGE_TIME = Duration.ofMinutes(5);
    /** Leaves out a space during a rewind, whose first steps add to the history that its later ones need. */
    private static final String SPACES = """
            SELECT space, name, (SELECT max(number) FROM (
                       (SELECT number FROM directory.change WHERE change.space = space.space
                         ORDER BY position DESC, number DESC LIMIT 1)
                        UNION ALL
                       SELECT max(number) FROM directory.change WHERE change.space = space.space AND position = 0)
                       AS newest),
                   (SELECT stored_bytes - current_bytes FROM directory.balance('space ' || space)) > %s
              FROM directory.space WHERE account IS NOT NULL
               AND NOT EXISTS (SELECT FROM directory.rewind WHERE rewind.space = space.space AND done < steps)"""
            .formatted(History.BUDGET);
    private static final String IN_OTHER_STORES = """
            SELECT DISTINCT piece.space FROM directory.piece JOIN directory.store USING (store)
             WHERE store.kind <> 'server'""";
    private static final String BEING_FREED = "SELECT sum(size) FROM directory.pending_release";

    private record Space(int number, String name, long lastChange, boolean isOver) {
    }

    /** The last visit to a space. {@code isFinished} is false if it failed, or had to remove versions. */
    private record Visit(Instant at, Duration took, long lastChange, long bytes, boolean isFinished) {
        static final Visit NEVER = new Visit(Instant.MIN, Duration.ZERO, 0, 0, true);

        Instant nextAt(Space space) {
            if (space.isOver() || !isFinished) {
                return at.plus(IDLE);
            }
            return space.lastChange() == lastChange ? Instant.MAX
                    : at.plus(REST).plus(took.multipliedBy(REST_FACTOR));
        }
    }

    private final Database database;
    private final Supplier<Optional<Capacity>> capacity;
    private final HistoryRemoval removal;
    private final CleanupTurns turns;
    private final Map<Integer, Visit> visits = new HashMap<>();
    private Instant shortSince;

    /** {@code restoreWindow} must be the same as for the directory. {@code capacity} is the drive's, if known. */
    public HistoryJob(Database database, Duration restoreWindow, Supplier<Optional<Capacity>> capacity) {
        this.database = database;
        this.capacity = capacity;
        this.removal = new HistoryRemoval(restoreWindow);
        this.turns = new CleanupTurns(database, HistoryRemoval.EXPIRING, removal::deleteExpired);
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
        visits.values().removeIf(visit -> visit.at().isAfter(now.plus(REST)));  // the clock was set back
        boolean hasExpired = turns.runNext(now);
        List<Space> spaces = database.inTransactionByIndex(connection -> Sql.rows(connection, SPACES,
                row -> new Space(row.getInt(1), row.getString(2), row.getLong(3), row.getBoolean(4))));
        long shortage = shortage(now);
        Optional<Space> due = shortage > 0 ? largestInSlots(spaces)
                : spaces.stream().filter(space -> !last(space).nextAt(space).isAfter(now))
                        .min(Comparator.comparing(space -> last(space).nextAt(space)));
        if (due.isEmpty()) {
            return hasExpired ? PAUSE : IDLE;
        }
        visit(due.get(), shortage, now);
        return PAUSE.plus(last(due.get()).took().multipliedBy(PAUSE_FACTOR));
    }

    /** Leaves out the spaces with pieces in other stores, because removing these frees no slot. */
    private Optional<Space> largestInSlots(List<Space> spaces) {
        Set<Integer> elsewhere = Set.copyOf(database.rows(IN_OTHER_STORES, row -> row.getInt(1)));
        return spaces.stream().filter(space -> !elsewhere.contains(space.number()))
                .max(Comparator.comparing(space -> last(space).bytes()));
    }

    private Visit last(Space space) {
        return visits.getOrDefault(space.number(), Visit.NEVER);
    }

    /** Returns the bytes that the drive needs from the history now. */
    private long shortage(Instant now) {
        long missing = capacity.get().map(drive -> drive.total() / RESERVE_DIVISOR - drive.free()).orElse(0L);
        if (missing <= 0 || shortSince == null) {
            shortSince = missing <= 0 ? null : now;
            return 0;
        }
        if (now.isBefore(shortSince.plus(SHORTAGE_TIME))) {
            return 0;
        }
        shortSince = now;
        return Math.max(0, missing - database.first(BEING_FREED, row -> row.getLong(1)).orElseThrow());
    }

    /** Cuts the history to its budget, and by at least {@code shortage} bytes. */
    private void visit(Space space, long shortage, Instant now) {
        long start = System.nanoTime();
        long keptBytes = 0;
        boolean isFinished = false;
        try {
            History.Size size = scan(connection -> History.measure(connection, space.name(), now))
                    .orElse(new History.Size(0, 0));
            keptBytes = Math.max(0, Math.min(size.budget(), size.bytes() - shortage));
            isFinished = keptBytes == size.bytes();
            if (!isFinished) {
                cut(space, keptBytes, now);
            }
        } finally {  // a space that fails must not come first again
            visits.put(space.number(), new Visit(now, Duration.ofNanos(System.nanoTime() - start), space.lastChange(),
                    keptBytes, isFinished));
        }
    }

    private void cut(Space space, long keptBytes, Instant now) {
        List<History.Version> surplus =
                scan(connection -> History.surplus(connection, space.name(), now, keptBytes, MAX_CUT));
        for (List<History.Version> batch : Lists.partition(surplus, HistoryRemoval.BATCH)) {
            turns.runUnlessLocked(space.name(), connection -> removal.cut(connection, space.number(), batch, now));
        }
        LOG.debug("history cut space={} versions={} kept_bytes={}", space.name(), surplus.size(), keptBytes);
    }

    private <T> T scan(Database.Work<T> work) {
        return database.inTransactionByIndex(connection -> TimeLimit.extend(connection, MAX_SCAN, work));
    }
}

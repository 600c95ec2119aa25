package apidrive.directory.files.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.files.trash.CleanupTurns;
import com.google.common.collect.Lists;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the history of one space, and then cuts it to its budget. It removes versions only after a complete count,
 * and only while the ledger agrees that the space is over its budget. For one thread.
 */
final class HistoryVisit {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryVisit.class);
    private static final int MAX_CUT = 5 * HistoryRemoval.BATCH;  // versions in one step: a few seconds
    private static final Duration MAX_PAGE_TIME = Duration.ofHours(1);  // a content can have millions of copies

    /** What a step has achieved. */
    enum Outcome {
        /** More pages are to be counted. */
        COUNTING,
        /** More versions are to be removed. */
        CUTTING,
        /** The history fits. */
        FINISHED,
        /** The visit cannot go on, and the space needs another. */
        GIVEN_UP
    }

    private final Database database;
    private final CleanupTurns turns;
    private final HistoryRemoval removal;
    private final HistoryQueue.Space space;
    private final HistoryCount count;
    private long shortage;
    private Duration took = Duration.ZERO;

    /** Removes at least {@code shortage} bytes, also within the budget. */
    HistoryVisit(Database database, CleanupTurns turns, HistoryRemoval removal, HistoryQueue.Space space,
            long shortage, Instant now) {
        this.database = database;
        this.turns = turns;
        this.removal = removal;
        this.space = space;
        this.shortage = shortage;
        this.count = new HistoryCount(space.number(), now);
    }

    int space() {
        return space.number();
    }

    /** From now on, removes only what is over the budget. */
    void endShortage() {
        shortage = 0;
    }

    /** Counts a page, and cuts a batch if the count is complete. After an exception, only {@link #end} may follow. */
    Outcome step(Instant now) {
        long start = System.nanoTime();
        try {
            if (!count.isComplete()) {
                readPage(now);
            }
            return count.isComplete() ? cut(now) : Outcome.COUNTING;
        } finally {
            took = took.plusNanos(System.nanoTime() - start);
        }
    }

    /** Decides when the space is due again. */
    void end(boolean isFinished, Instant now) {
        database.runByIndex(connection -> HistoryQueue.endVisit(connection, space.number(), now, took, isFinished));
    }

    private void readPage(Instant now) {
        database.inSnapshot(transaction -> TimeLimit.extend(transaction, MAX_PAGE_TIME, connection -> {
            count.readPage(connection, now);
            return null;
        }));
        if (count.isComplete()) {
            database.runByIndex(connection -> {
                History.savePeak(connection, space.number(), count.peak(), now);
                HistoryQueue.save(connection, space.number(), count);
            });
        }
    }

    private Outcome cut(Instant now) {
        Optional<History.Size> size =
                database.inTransactionByIndex(same -> History.estimate(same, space.number(), count.peak().bytes()));
        if (size.isEmpty()) {
            return Outcome.GIVEN_UP;
        }
        long before = count.bytes();
        long overBudget = Math.min(before, size.get().bytes()) - size.get().budget();
        long excess = Math.max(overBudget, Math.min(before, shortage));
        if (excess <= 0) {
            return Outcome.FINISHED;
        }
        List<HistoryCount.Content> contents = count.take(excess);
        if (contents.isEmpty() || !remove(contents, now)) {
            return Outcome.GIVEN_UP;
        }
        database.run(connection -> HistoryQueue.save(connection, space.number(), count));
        long removed = before - count.bytes();
        shortage -= removed;
        return removed < excess ? Outcome.CUTTING : Outcome.FINISHED;
    }

    /** Returns false if some versions may be left. Those that were current for longer must not go before them. */
    private boolean remove(List<HistoryCount.Content> contents, Instant now) {
        List<History.Version> versions =
                database.inTransactionByIndex(connection -> count.versions(connection, contents, now, MAX_CUT));
        for (List<History.Version> batch : Lists.partition(versions, HistoryRemoval.BATCH)) {
            if (!turns.runUnlessLocked(space.name(), same -> removal.cut(same, space.number(), batch, now))) {
                return false;
            }
        }
        LOG.debug("history cut space={} versions={} kept_bytes={}", space.name(), versions.size(), count.bytes());
        return versions.size() < MAX_CUT;
    }
}

package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.common.batch.Combiner;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.connection.UnconfirmedReads;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.lookup.PathLookup.Request;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.space.SpaceLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the concurrent changes of files by one caller in one private space together. Different callers do not share
 * a transaction: one whose changes are slow, or who has used up its connections, would delay the others. Thread-safe.
 *
 * <p>A transaction looks up and locks the paths of all its changes at once. Each change then runs the usual rules,
 * while a {@link RowWriter} collects its rows. So a change that is refused leaves nothing to roll back, and a few
 * statements write the rows of all the others.
 *
 * <p>A change runs afterwards in a transaction of its own if an earlier one may have changed what was looked up for
 * it: one of the same name, or one that ran its own statements. All do so if the transaction fails, as it does at a
 * quota or a lock. So each change gets the result that it would get alone.
 */
final class SharedTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(SharedTransactions.class);
    private static final int MAX_PATHS = 64;  // more would save little; each can have 40 KB of metadata
    private static final Duration MAX_WAIT = Duration.ofMillis(100);  // ten times what a transaction takes

    /** A change of files that waits for a transaction, and then its outcome. */
    static final class Queued<T> {
        private final Action action;
        private final List<Request> requests;
        private final Change.Work<T> work;
        private final Optional<UnconfirmedReads> reads = UnconfirmedReads.current();
        private Optional<Supplier<T>> outcome = Optional.empty();

        Queued(Action action, List<Request> requests, Change.Work<T> work) {
            this.action = action;
            this.requests = requests;
            this.work = work;
        }

        /** Returns the result, or throws the error of the change; empty if it needs a transaction of its own. */
        Optional<Supplier<T>> outcome() {
            return outcome;
        }

        /** Runs the change, and returns whether it was accepted. If it was refused, its rows are discarded. */
        private boolean run(Change change, RowWriter rows) throws SQLException {
            int before = rows.mark();
            try {
                T result = work.on(change);
                change.require(action);
                outcome = Optional.of(() -> result);
                return true;
            } catch (RuntimeException refusal) {
                if (!rows.isCollecting()) {
                    throw refusal;  // only a rollback undoes its statements
                }
                rows.discardSince(before);
                fail(refusal);
                return false;
            }
        }

        private void fail(RuntimeException error) {
            outcome = Optional.of(() -> {
                throw error;
            });
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final Duration restoreWindow;
    private final Combiner<Queued<?>> combiner = new Combiner<>(MAX_PATHS, MAX_WAIT);

    SharedTransactions(Database database, InstantSource clock, Duration restoreWindow) {
        this.database = database;
        this.clock = clock;
        this.restoreWindow = restoreWindow;
    }

    /** Returns when a transaction with this change has ended. Throws if this thread gets no connection. */
    void run(String space, Queued<?> change) {
        combiner.run(List.of(space, change.requests.get(0).caller()), change, change.requests.size(),
                batch -> commit(space, batch));
    }

    /** Runs one transaction, which asks for its changes when it has its connection. */
    void commit(String space, Supplier<List<Queued<?>>> waiting) {
        List<Queued<?>> batch = new ArrayList<>();
        boolean isCommitted = false;
        Optional<RuntimeException> outage = Optional.empty();
        try (UnconfirmedReads.Others others = UnconfirmedReads.forOthers()) {
            database.inTransaction(connection -> {
                if (batch.isEmpty()) {
                    batch.addAll(waiting.get());
                    batch.forEach(queued -> queued.reads.ifPresent(others::add));
                }
                return TimeLimit.run(connection, TimeLimit.OF_REQUEST, same -> write(same, space, batch));
            });
            isCommitted = true;
        } catch (RuntimeException e) {
            if (batch.isEmpty()) {
                throw e;
            }
            LOG.debug("changes run alone count={}", batch.size(), e);
            // A transaction that was cancelled or has timed out has not committed, and one change may be the cause.
            outage = Optional.of(e).filter(_ -> e instanceof SqlFailure sql && sql.isOutage()
                    && !sql.is(SqlFailure.QUERY_CANCELED));
        } finally {
            if (!isCommitted) {
                batch.forEach(queued -> queued.outcome = Optional.empty());
            }
        }
        outage.ifPresent(failure -> batch.forEach(queued -> queued.fail(failure)));  // it may have committed
    }

    private Void write(Connection connection, String space, List<Queued<?>> batch) throws SQLException {
        SpaceLock.acquireForSeveral(connection, space);
        ChangeTime time = ChangeTime.start(clock, restoreWindow);
        List<Request> requests = batch.stream().flatMap(queued -> queued.requests.stream()).toList();
        Map<Request, LockedPath> paths = LockedPath.lock(connection, requests, time.now());
        RowWriter rows = RowWriter.collecting(connection, time);
        List<Change> accepted = runAll(batch, paths, rows);
        rows.flush();
        if (!accepted.isEmpty()) {
            Ledger.charge(connection, space, accepted.stream().map(Change::addedBytes).toList());
        }
        return null;
    }

    private static List<Change> runAll(List<Queued<?>> batch, Map<Request, LockedPath> paths, RowWriter rows)
            throws SQLException {
        List<Change> accepted = new ArrayList<>();
        Set<FilePath> claimed = new HashSet<>();
        for (Queued<?> queued : batch) {
            queued.outcome = Optional.empty();
            List<LockedPath> own = queued.requests.stream().map(paths::get).toList();
            List<FilePath> claims = own.stream().map(LockedPath::claim).toList();
            Change change = new Change(rows, false, queued.requests.get(0).caller(), own.get(0).encryption(), own);
            boolean isLookupCurrent = rows.isCollecting() && claims.stream().noneMatch(claimed::contains);
            if (isLookupCurrent && queued.run(change, rows)) {
                claimed.addAll(claims);
                accepted.add(change);
            }
        }
        return accepted;
    }
}

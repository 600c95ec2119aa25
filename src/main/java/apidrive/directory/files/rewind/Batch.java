package apidrive.directory.files.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FolderRows;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rewind.BatchRows.Row;
import apidrive.directory.files.rows.LockRows;
import com.google.common.collect.Sets;

/**
 * Runs the next steps of a rewind, in one transaction with the exclusive lock of the space. Clients may have changed
 * anything since the plan was made, so each step is checked again. One that is no longer possible, or that object
 * lock or the lock of a colleague forbids, is skipped, and never makes the batch fail.
 *
 * <p>A step that moves a folder may read all that is in it. After a timeout, the next batch therefore has a tenth of
 * the steps, and after a fast batch twice as many. So it is after the violation of a constraint. A step that fails
 * alone is skipped, so every rewind ends.
 */
final class Batch {
    private static final int MAX_STEPS = 1_000;  // usually a fraction of a second
    /** The time limit of a batch of several steps, and so about the longest wait of other writers and rewinds. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);
    private static final Duration FAST = Duration.ofSeconds(1);

    /** Finds nothing if another rewind has begun since the caller read this one. */
    private static final String SIZE = "SELECT batch_size FROM directory.rewind WHERE space = ? AND started_at = ?";
    private static final String NEXT = """
            SELECT * FROM directory.rewind_step
             WHERE space = ? AND number > (SELECT done FROM directory.rewind WHERE space = ?)
             ORDER BY number LIMIT ?""";
    private static final String FINISH = """
            WITH deleted AS (DELETE FROM directory.rewind_step WHERE space = ? AND number BETWEEN ? AND ?)
            UPDATE directory.rewind SET done = ?, skipped = skipped + ?, batch_size = ? WHERE space = ?""";
    /** Changes nothing if another node has run these steps meanwhile. */
    private static final String SHRINK = """
            UPDATE directory.rewind SET batch_size = ? WHERE space = ? AND started_at = ? AND done = ?""";
    private static final String FIND = Rewind.SELECT + "WHERE space = ?";

    /** The steps have exceeded their time limit or violated a constraint, and are rolled back. */
    private static final class Failed extends RuntimeException {
        private final int space;
        private final int done;
        private final int nextSize;

        Failed(int space, int done, int size) {
            this.space = space;
            this.done = done;
            this.nextSize = size == 1 ? 0 : Math.max(1, size / 10);
        }
    }

    private final Connection connection;
    private final int space;
    private final Rewind rewind;
    private final BatchRows rows;
    private final Set<Long> lockedByOthers;

    private Batch(Change change, Found top, Rewind rewind) throws SQLException {
        this.connection = change.connection();
        this.space = top.space();
        this.rewind = rewind;
        this.rows = new BatchRows(change, top, rewind.id());
        this.lockedByOthers =
                rewind.mayBreakLocks() ? Set.of() : LockRows.ofOthers(connection, space, rewind.starter());
    }

    /** Runs one batch, unless the rewind has finished. Returns the state of the space's rewind afterwards. */
    static Rewind runNext(Directory directory, Database database, Rewind rewind) {
        FilePath top = new FilePath(rewind.path().space(), List.of());
        try {
            return directory.change(Action.REWIND, top, rewind.starter(), change ->
                    new Batch(change, PathLookup.find(change.connection(), top, change.caller()), rewind).run());
        } catch (Failed batch) {
            database.update(SHRINK, batch.nextSize, batch.space, rewind.startedAt(), batch.done);
            return rewind;
        }
    }

    private Rewind run() throws SQLException {
        Optional<Integer> size = Sql.first(connection, SIZE, row -> row.getInt(1), space, rewind.startedAt());
        List<Step> next = size.isEmpty() ? List.of()
                : Sql.rows(connection, NEXT, Step::of, space, space, Math.max(1, size.get()));
        List<Step> steps = next.stream().takeWhile(step -> step.isLike(next.get(0))).toList();
        if (!steps.isEmpty()) {
            long start = System.nanoTime();
            int succeeded = size.get() == 0 ? 0 : runInTime(steps, size.get());
            boolean isFast = System.nanoTime() - start < FAST.toNanos();
            int nextSize = Math.clamp(isFast ? 2L * size.get() : size.get(), 1, MAX_STEPS);
            int last = steps.getLast().number();
            Sql.run(connection, FINISH, space, steps.get(0).number(), last, last, steps.size() - succeeded, nextSize,
                    space);
        }
        return Sql.first(connection, FIND, Rewind::of, space).orElse(rewind);
    }

    /** Returns how many steps have succeeded. A batch of size 1 may take as long as any other change. */
    private int runInTime(List<Step> steps, int size) throws SQLException {
        Duration limit = size == 1 ? TimeLimit.OF_REQUEST : MAX_TIME;
        try {
            TimeLimit.setStatementTimeout(connection, limit);
            int succeeded = TimeLimit.run(connection, limit, _ -> apply(steps));
            TimeLimit.setStatementTimeout(connection, TimeLimit.OF_REQUEST);
            return succeeded;
        } catch (SQLException e) {
            SqlFailure failure = new SqlFailure(e);
            if (failure.is(SqlFailure.QUERY_CANCELED) || failure.isConstraintViolation()) {
                throw new Failed(space, steps.get(0).number() - 1, size);
            }
            throw e;
        }
    }

    /** Returns how many steps have succeeded. All have the same kind. */
    private int apply(List<Step> planned) throws SQLException {
        List<Step> steps = (rewind.undone().isPresent() ? withoutChanged(planned) : planned).stream()
                .filter(step -> !lockedByOthers.contains(step.entry())).toList();
        int succeeded = switch (planned.get(0).kind()) {
            case LEAVE, PLACE -> move(steps);
            case TRASH -> trash(steps);
            case REVERT -> revert(steps);
        };
        TimeLimit.runDeferredTriggers(connection);
        return succeeded;
    }

    /** An undo leaves alone what has been changed since it was planned, and moves nothing of that to the trash. */
    private List<Step> withoutChanged(List<Step> steps) throws SQLException {
        Step.Kind kind = steps.get(0).kind();
        List<Long> entries = steps.stream().map(Step::entry).toList();
        Map<Long, Row> holders = kind == Step.Kind.PLACE ? rows.holders(steps) : Map.of();
        Set<Long> changed = UndoStart.changedSince(connection, space, entries,
                kind == Step.Kind.TRASH ? entries : holders.values().stream().map(Row::entry).toList());
        return steps.stream().filter(step -> !changed.contains(step.entry()))
                .filter(step -> !holders.containsKey(step.entry())
                        || !changed.contains(holders.get(step.entry()).entry())).toList();
    }

    /** An entry that a client has deleted or moved away meanwhile needs no step. */
    private int trash(List<Step> steps) throws SQLException {
        Map<Long, Row> found = rows.read(steps);
        List<Row> present = steps.stream().filter(step -> found.containsKey(step.entry())
                && found.get(step.entry()).parent() == step.parent()).map(step -> found.get(step.entry())).toList();
        Set<Long> locked = rows.locked(present);
        rows.moveToTrash(present.stream().filter(row -> !locked.contains(row.entry())).toList());
        return steps.size() - locked.size();
    }

    private int revert(List<Step> steps) throws SQLException {
        Map<Long, Row> found = rows.read(steps);
        return rows.revert(steps.stream().filter(step -> found.containsKey(step.entry())
                && found.get(step.entry()).folder().isLive()).toList(), found);
    }

    /**
     * An entry that has the name of another goes to the trash. If it has a step too, as when two files have swapped
     * their names, that takes it out again. So no entry ever has a temporary name.
     */
    private int move(List<Step> planned) throws SQLException {
        Map<Long, Row> holders = rows.holders(planned);
        List<Step> steps = withoutLocked(planned, holders);
        Map<Long, Row> found = rows.read(steps);
        Map<Long, Location> targets = rows.locate(steps.stream().map(Step::parent).toList());
        Set<Long> moving = new HashSet<>(found.keySet());
        holders.values().forEach(holder -> moving.add(holder.entry()));
        Set<List<Object>> places = new HashSet<>();
        List<Step> possible = new ArrayList<>();
        for (Step step : steps) {
            Optional<EntryPath> to = Optional.ofNullable(targets.get(step.parent()))
                    .filter(folder -> folder.isLive() && Collections.disjoint(moving, folder.entries()))
                    .flatMap(folder -> folder.child(step.key(), step.entry()));
            Optional<Row> row = Optional.ofNullable(found.get(step.entry()));
            boolean isPossible = to.isPresent() && (row.isEmpty()
                    ? step.kind() == Step.Kind.PLACE && step.key().endsWith("/")
                    : (step.kind() == Step.Kind.PLACE || !holders.containsKey(step.entry()))
                            && fits(row.get(), to.get()));
            if (isPossible && places.add(List.of(step.parent(), step.key()))) {
                possible.add(step);
            }
        }
        rows.moveToTrash(possible.stream().filter(step -> holders.containsKey(step.entry()))
                .map(step -> holders.get(step.entry())).toList());
        rows.move(possible, holders.isEmpty() ? found : rows.read(possible), targets);
        return possible.size();
    }

    /** Leaves out the steps that would move a locked version, or take the place of one or of a locked file. */
    private List<Step> withoutLocked(List<Step> steps, Map<Long, Row> holders) throws SQLException {
        Set<Long> locked = rows.lockedAgainst(steps);
        Set<Long> staying = Sets.union(rows.locked(holders.values()), lockedByOthers);
        return steps.stream().filter(step -> !locked.contains(step.entry()))
                .filter(step -> !holders.containsKey(step.entry())
                        || !staying.contains(holders.get(step.entry()).entry())).toList();
    }

    /** Whether all paths in a folder stay within their limits. The plan has checked only those of the earlier tree. */
    private boolean fits(Row row, EntryPath to) throws SQLException {
        FilePath from = row.folder().isLive() ? row.path().path() : to.path().first(0);
        try {
            FolderRows.requirePathsFit(connection, space, row.entry(), from, to.path());
            return true;
        } catch (ProblemException tooLong) {
            return false;
        }
    }
}

package apidrive.directory.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.Action;
import apidrive.directory.Change;
import apidrive.directory.Directory;
import apidrive.directory.FilePath;
import apidrive.directory.FolderRows;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.RowUsage;
import apidrive.directory.log.EntryPath;
import apidrive.directory.rewind.BatchRows.Row;

/**
 * Runs the next steps of a rewind, in one transaction with the exclusive lock of the space. Clients may have changed
 * anything since the plan was made, so each step is checked again. One that is no longer possible, or that object
 * lock forbids, is skipped, and never makes the batch fail.
 */
final class Batch {
    private static final int STEPS = 1_000;  // other writers wait a fraction of a second

    /** Finds nothing if another rewind has begun since the caller read this one. */
    private static final String NEXT = """
            SELECT step.* FROM directory.rewind, LATERAL (
                   SELECT * FROM directory.rewind_step WHERE space = rewind.space AND number > done
                    ORDER BY number LIMIT %d) AS step
             WHERE rewind.space = ? AND started_at = ? ORDER BY number""".formatted(STEPS);
    private static final String FINISH = """
            WITH deleted AS (DELETE FROM directory.rewind_step WHERE space = ? AND number BETWEEN ? AND ?)
            UPDATE directory.rewind SET done = ?, skipped = skipped + ? WHERE space = ?""";
    private static final String FIND = Rewind.SELECT + "WHERE space = ?";

    private final Connection connection;
    private final int space;
    private final BatchRows rows;

    private Batch(Change change, Found top) {
        this.connection = change.connection();
        this.space = top.space();
        this.rows = new BatchRows(change, top);
    }

    /** Runs one batch, unless the rewind has finished. Returns the state of the space's rewind afterwards. */
    static Rewind runNext(Directory directory, Rewind rewind) {
        FilePath top = new FilePath(rewind.path().space(), List.of());
        return directory.change(Action.REWIND, top, rewind.starter(),
                change -> new Batch(change, PathLookup.find(change.connection(), top, change.caller())).run(rewind));
    }

    private Rewind run(Rewind rewind) throws SQLException {
        List<Step> next = Sql.rows(connection, NEXT, Step::of, space, rewind.startedAt());
        List<Step> steps = next.stream().takeWhile(step -> step.isLike(next.get(0))).toList();
        if (!steps.isEmpty()) {
            boolean isFull = RowUsage.endsRewind(connection, rewind.path().space());
            int succeeded = isFull ? 0 : switch (steps.get(0).kind()) {
                case LEAVE, PLACE -> move(steps);
                case TRASH -> trash(steps);
                case REVERT -> revert(steps);
            };
            int last = steps.get(steps.size() - 1).number();
            Sql.run(connection, FINISH, space, steps.get(0).number(), last, last, steps.size() - succeeded, space);
        }
        return Sql.first(connection, FIND, Rewind::of, space).orElse(rewind);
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

    /** Leaves out the steps that would move a locked version, or take its place. */
    private List<Step> withoutLocked(List<Step> steps, Map<Long, Row> holders) throws SQLException {
        Set<Long> locked = rows.lockedAgainst(steps);
        Set<Long> staying = rows.locked(holders.values());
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

package apidrive.directory.files.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import com.google.common.collect.Lists;

/**
 * Stores the steps of an undo, and how much of the log its plan has seen. A step leaves alone what has been changed
 * after that. The calling method owns the transaction.
 *
 * @param position the last position in the log of the space
 * @param number   the last number among the rows that had no position yet; 0 if there was none
 */
record UndoStart(long position, long number) {
    private static final int BATCH = 5_000;  // steps in a statement

    private static final String END_OF_LOG = """
            SELECT (SELECT max(position) FROM directory.change WHERE space = ?),
                   (SELECT max(number) FROM directory.change WHERE space = ? AND position = 0)""";
    private static final String NEW_NUMBER = "SELECT nextval('directory.entry_entry_seq')";
    private static final String ADD_STEPS = """
            INSERT INTO directory.rewind_step (space, kind, depth, entry, parent, key, version, number)
            SELECT ?, kind, depth, entry, parent, key, version, ? + number
              FROM unnest(?::text[], ?::integer[], ?::bigint[], ?::bigint[], ?::text[], ?::integer[]) WITH ORDINALITY
                   AS step (kind, depth, entry, parent, key, version, number)""";
    private static final String SET = """
            UPDATE directory.rewind SET steps = ?, seen_position = ?, seen_number = ? WHERE space = ?""";
    private static final String CHANGED = """
            WITH later AS MATERIALIZED (
                SELECT entry, folders FROM directory.rewind AS undo, LATERAL (
                       SELECT * FROM directory.change WHERE space = undo.space AND position = 0
                        UNION ALL
                       SELECT * FROM directory.change WHERE space = undo.space AND position > seen_position) AS change
                 WHERE undo.space = ? AND number > seen_number AND rewind IS DISTINCT FROM undo.id AND %s)
            SELECT entry FROM later WHERE entry = ANY (?)
             UNION
            SELECT above FROM later, unnest(folders || entry) AS above WHERE above = ANY (?)"""
            .formatted(Chart.IS_CHANGE);

    /** Reads the end of the log. The transaction has the exclusive lock of the space, so no row is on its way. */
    static UndoStart read(Connection connection, int space) throws SQLException {
        return Sql.first(connection, END_OF_LOG, row -> new UndoStart(row.getLong(1), row.getLong(2)), space, space)
                .orElseThrow();
    }

    /**
     * Returns those of {@code entries} and {@code wholes} that have been changed since the running undo was planned.
     * For {@code wholes}, a change within a folder counts too.
     */
    static Set<Long> changedSince(Connection connection, int space, List<Long> entries, List<Long> wholes)
            throws SQLException {
        return Set.copyOf(Sql.rows(connection, CHANGED, row -> row.getLong(1), space,
                Sql.array(connection, "bigint", entries, entry -> entry),
                Sql.array(connection, "bigint", wholes, entry -> entry)));
    }

    /** Stores the steps. The folders that they create get their numbers. */
    void store(Connection connection, int space, List<Step> steps) throws SQLException {
        Map<Long, Long> numbers = new HashMap<>();
        for (Step step : steps) {
            if (step.entry() < 0) {
                numbers.put(step.entry(), Sql.first(connection, NEW_NUMBER, row -> row.getLong(1)).orElseThrow());
            }
        }
        int stored = 0;
        for (List<Step> some : Lists.partition(steps, BATCH)) {
            stored += Sql.run(connection, ADD_STEPS, space, stored,
                    Sql.array(connection, "text", some, step -> LowerCase.of(step.kind().name())),
                    Sql.array(connection, "integer", some, Step::depth),
                    Sql.array(connection, "bigint", some, step -> numbers.getOrDefault(step.entry(), step.entry())),
                    Sql.array(connection, "bigint", some, step -> numbers.getOrDefault(step.parent(), step.parent())),
                    Sql.array(connection, "text", some, Step::key),
                    Sql.array(connection, "integer", some, Step::version));
        }
        Sql.run(connection, SET, stored, position, number, space);
    }
}

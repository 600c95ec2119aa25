package apidrive.app.growth;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

import apidrive.testing.TestDatabase;

/** Records what the statements of each request and each step of a job cost, from {@code pg_stat_statements}. */
final class Meter {
    private static final String RESET = """
            SELECT pg_stat_statements_reset(0, oid, 0) FROM pg_database WHERE datname = current_database()""";
    private static final String READ = """
            SELECT concat_ws(' ', queryid, calls, rows / calls,
                             (shared_blks_hit + shared_blks_read + temp_blks_read) / calls, query)
              FROM pg_stat_statements JOIN pg_database ON oid = dbid
             WHERE datname = current_database() AND userid = '%s'::regrole AND calls > 0"""
            .formatted(TestDatabase.RUNNER);

    /** A statement in a request or job. Copies of one database give a statement the same id. */
    record Use(String work, long statement) {
    }

    /** The cost of a statement in one request or step. Rows and buffers are those of an average call. */
    record Cost(long calls, long rows, long buffers) {
        static final Cost NONE = new Cost(0, 0, 0);

        Cost min(Cost other) {
            return new Cost(Math.min(calls, other.calls), Math.min(rows, other.rows),
                    Math.min(buffers, other.buffers));
        }

        Cost max(Cost other) {
            return new Cost(Math.max(calls, other.calls), Math.max(rows, other.rows),
                    Math.max(buffers, other.buffers));
        }
    }

    private final TestDatabase database;
    private final Map<Use, Cost> costs = new LinkedHashMap<>();
    private final Map<Long, String> texts = new HashMap<>();

    Meter(TestDatabase database) {
        this.database = database;
        database.execute("CREATE EXTENSION pg_stat_statements");
    }

    /** Runs a request. Its cheapest run counts, because a connection's first statements also read the catalog. */
    void measureRequest(String name, Runnable request) {
        measure(name, request, Cost::min);
    }

    /** Runs a step of a job. Its most expensive step counts, because that one has a full page. */
    void measureStep(String job, Runnable step) {
        measure("job " + job, step, Cost::max);
    }

    private void measure(String name, Runnable work, BinaryOperator<Cost> choice) {
        database.execute(RESET);
        work.run();
        for (String row : database.texts(READ)) {
            String[] columns = row.split(" ", 5);
            long[] numbers = Arrays.stream(columns, 0, 4).mapToLong(Long::parseLong).toArray();
            costs.merge(new Use(name, numbers[0]), new Cost(numbers[1], numbers[2], numbers[3]), choice);
            texts.put(numbers[0], columns[4]);
        }
    }

    /** Returns the cost of each use. */
    Map<Use, Cost> costs() {
        return costs;
    }

    /** Returns the SQL of a use. */
    String text(Use use) {
        return texts.get(use.statement());
    }
}

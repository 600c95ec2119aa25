package apidrive.common.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import org.postgresql.PGStatement;

/** Runs single statements. Parameters are bound by position; an {@link Instant} is bound as {@code timestamptz}. */
public final class Sql {
    private static final Fetch BATCHES = new Fetch(5_000, 5_000);

    /** Converts the current row of a result. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Processes the current row of a result. */
    @FunctionalInterface
    public interface Visitor {
        void visit(ResultSet row) throws SQLException;
    }

    /** How many rows the driver gets and buffers in the first round trip, and in each further one. */
    record Fetch(int first, int further) {
    }

    private Sql() {
    }

    /**
     * Returns an SQL expression for PostgreSQL's estimate of the rows in a table and its children. It is a few seconds
     * old; but from a crash until the next ANALYZE, it is mostly as of the last one. {@code table} must be a constant.
     */
    public static String estimatedRows(String table) {
        return """
                (SELECT sum(CASE WHEN analyze_count + autoanalyze_count > 0 THEN n_live_tup
                                 ELSE GREATEST(n_live_tup, reltuples::bigint) END)::bigint
                   FROM pg_class JOIN pg_stat_all_tables ON relid = oid
                  WHERE oid = ANY (ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = '%1$s'::regclass)
                                   || '%1$s'::regclass::oid))""".formatted(table);
    }

    /** Runs the statement; returns how many rows it changed. */
    public static int run(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql)) {
            bind(statement, values);
            statement.execute();
            Commits.requireConfirmed(connection, statement);
            int changed = statement.getUpdateCount();
            WriteWatch.record(connection, sql, changed > 0);
            return changed;
        }
    }

    /** Hands each row to {@code visitor}. */
    public static void each(Connection connection, String sql, Visitor visitor, Object... values) throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql)) {
            bind(statement, values);
            query(connection, statement, sql, visitor);
        }
    }

    /**
     * Hands each row to {@code visitor}, and leaves no plan of the statement in the server's memory. This is for a
     * statement whose text a client shapes: the driver would keep 256 of them for each connection.
     */
    public static void eachWithoutCaching(Connection connection, String sql, Visitor visitor, Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql)) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            bind(statement, values);
            query(connection, statement, sql, visitor);
        }
    }

    private static void query(Connection connection, PreparedStatement statement, String sql, Visitor visitor)
            throws SQLException {
        try (ResultSet rows = statement.executeQuery()) {
            Commits.requireConfirmed(connection, statement);
            boolean hasRows = false;
            while (rows.next()) {
                hasRows = true;
                visitor.visit(rows);
            }
            WriteWatch.record(connection, sql, hasRows);
        }
    }

    /**
     * Hands rows to {@code visitor} until it returns false. Unlike the other methods, this does not buffer the whole
     * result. The connection must be in a transaction, and PostgreSQL does not run the query in parallel.
     */
    static void eachWhile(Connection connection, String sql, Fetch fetch, Reader<Boolean> visitor, Object... values)
            throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("outside a transaction, the driver would buffer all rows");
        }
        try (PreparedStatement statement = prepare(connection, sql)) {
            bind(statement, values);
            statement.setFetchSize(fetch.first());
            try (ResultSet rows = statement.executeQuery()) {
                rows.setFetchSize(fetch.further());
                boolean wantsMore = true;
                while (wantsMore && rows.next()) {
                    wantsMore = visitor.read(rows);
                }
            }
        }
    }

    /** Hands each row to {@code visitor}, and buffers 5,000 at a time. The connection must be in a transaction. */
    public static void eachInBatches(Connection connection, String sql, Visitor visitor, Object... values)
            throws SQLException {
        eachWhile(connection, sql, BATCHES, row -> {
            visitor.visit(row);
            return true;
        }, values);
    }

    /** Returns all rows, converted by {@code reader}. */
    public static <T> List<T> rows(Connection connection, String sql, Reader<T> reader, Object... values)
            throws SQLException {
        List<T> read = new ArrayList<>();
        each(connection, sql, row -> read.add(reader.read(row)), values);
        return read;
    }

    /** Returns the first row, converted by {@code reader}; empty if there is none. */
    public static <T> Optional<T> first(Connection connection, String sql, Reader<T> reader, Object... values)
            throws SQLException {
        return rows(connection, sql, reader, values).stream().findFirst();
    }

    /** Whether a query returns a row. */
    public static boolean exists(Connection connection, String sql, Object... values) throws SQLException {
        return first(connection, sql, _ -> true, values).isPresent();
    }

    /** Returns an array of the SQL type {@code type}, such as bigint, with one value for each item. */
    public static <T> Array array(Connection connection, String type, Collection<T> items, Function<T, ?> value)
            throws SQLException {
        return connection.createArrayOf(type, items.stream().map(value).toArray());
    }

    /** Returns a value for a parameter of the type {@code bytea[]}, with one element, or null, for each item. */
    public static <T> byte[][] byteArrays(Collection<T> items, Function<T, byte[]> value) {
        return items.stream().map(value).toArray(byte[][]::new);
    }

    /** Reads the {@code uuid} in the first column: a {@link Reader} for statements that return ids. */
    public static UUID uuid(ResultSet row) throws SQLException {
        return row.getObject(1, UUID.class);
    }

    /** Returns the elements of an array column, of which none is null; none if the column is null. */
    public static <T> List<T> list(ResultSet row, String column, Class<T> type) throws SQLException {
        Array array = row.getArray(column);
        return array == null ? List.of() : Stream.of((Object[]) array.getArray()).map(type::cast).toList();
    }

    /** Binds all parameters of a statement. */
    public static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i] instanceof Instant instant ? Instants.utc(instant) : values[i]);
        }
    }

    private static PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        TimeLimit.check();
        return connection.prepareStatement(sql);
    }
}

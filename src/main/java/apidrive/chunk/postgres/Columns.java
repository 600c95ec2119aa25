package apidrive.chunk.postgres;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Reads ids from {@code uuid} columns, and converts collections to SQL arrays. */
final class Columns {
    /**
     * Compares with an array of ids. The subquery hides the length of the array from PostgreSQL, so that one plan
     * serves all executions. Otherwise it would make a new plan for each short array.
     */
    static final String AMONG = "= ANY (ARRAY (SELECT unnest(?::uuid[])))";

    private Columns() {
    }

    static ChunkId id(ResultSet row, int column) throws SQLException {
        return new ChunkId(row.getObject(column, UUID.class));
    }

    /** Runs a statement that returns ids in its first column. */
    static List<ChunkId> ids(Connection connection, String sql, Object... values) throws SQLException {
        return Sql.rows(connection, sql, row -> id(row, 1), values);
    }

    static Array uuids(Connection connection, Collection<ChunkId> ids) throws SQLException {
        return connection.createArrayOf("uuid", ids.stream().map(ChunkId::uuid).toArray());
    }

    static Array smallints(Connection connection, Collection<Integer> numbers) throws SQLException {
        return connection.createArrayOf("smallint", numbers.stream().map(Integer::shortValue).toArray(Short[]::new));
    }

    static Array integers(Connection connection, Collection<Integer> numbers) throws SQLException {
        return connection.createArrayOf("integer", numbers.toArray(Integer[]::new));
    }

    static Array bigints(Connection connection, Collection<Long> numbers) throws SQLException {
        return connection.createArrayOf("bigint", numbers.toArray(Long[]::new));
    }

    static Array instants(Connection connection, Collection<Instant> instants) throws SQLException {
        return connection.createArrayOf("timestamptz",
                instants.stream().map(instant -> instant == null ? null : instant.toString()).toArray());
    }
}

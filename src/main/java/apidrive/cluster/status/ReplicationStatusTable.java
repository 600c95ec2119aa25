package apidrive.cluster.status;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import apidrive.cluster.repair.SyncJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.NodeId;

/** Stores the newest replication status as rows, for the SQL views. For one thread. */
public final class ReplicationStatusTable {
    /** Runs first, so that several processes write one after the other. */
    private static final String AT = """
            INSERT INTO apidrive.replication_status (at) VALUES (?)
            ON CONFLICT (only_one) DO UPDATE SET at = excluded.at""";
    /** Finds no row if another process has written since. */
    private static final String STILL_TRUE = "UPDATE apidrive.replication_status SET at = ? WHERE at = ?";
    private static final List<String> DELETES = List.of("DELETE FROM apidrive.replication_status_copies",
            "DELETE FROM apidrive.replication_status_risk",
            "DELETE FROM apidrive.replication_status_partitions");
    private static final String COPIES = """
            INSERT INTO apidrive.replication_status_copies (wanted, known, chunks)
            SELECT * FROM unnest(?::smallint[], ?::smallint[], ?::bigint[])""";
    private static final String RISK = """
            INSERT INTO apidrive.replication_status_risk (server, chunks)
            SELECT * FROM unnest(?::uuid[], ?::bigint[])""";
    private static final String PARTITIONS = """
            INSERT INTO apidrive.replication_status_partitions (complete, partitions, chunks)
            SELECT * FROM unnest(?::smallint[], ?::integer[], ?::bigint[])""";
    private static final String DELETE_COMPARISONS = """
            DELETE FROM apidrive.replication_status_comparison WHERE NOT server = ANY (?::uuid[])""";
    /** Only changed rows are written, because there may be many. */
    private static final String COMPARISONS = """
            INSERT INTO apidrive.replication_status_comparison (server, at, different, error)
            SELECT * FROM unnest(?::uuid[], ?::timestamptz[], ?::integer[], ?::text[])
                ON CONFLICT (server) DO UPDATE
               SET at = excluded.at, different = excluded.different, error = excluded.error
             WHERE replication_status_comparison.at <> excluded.at""";

    private final Database database;
    private final UnaryOperator<Instant> toRealTime;
    private List<Map<?, ?>> lastCounts = List.of();
    private Instant lastAt;  // in real time

    /** {@code toRealTime} converts running time to real time. */
    public ReplicationStatusTable(Database database, UnaryOperator<Instant> toRealTime) {
        this.database = database;
        this.toRealTime = toRealTime;
    }

    /** Replaces the previous replication status. If the counts are the same, writes only the time. */
    public void write(ReplicationStatus status) {
        Instant at = toRealTime.apply(status.at());
        List<Map<?, ?>> counts = List.of(Map.copyOf(status.copies()), Map.copyOf(status.soleCopies()),
                Map.copyOf(status.partitions()), Map.copyOf(status.comparisons()));
        if (!counts.equals(lastCounts) || database.update(STILL_TRUE, at, lastAt) == 0) {
            replace(status, at);
        }
        lastCounts = counts;
        lastAt = at;
    }

    private void replace(ReplicationStatus status, Instant at) {
        List<Map.Entry<ReplicationStatus.Copies, Long>> copies = List.copyOf(status.copies().entrySet());
        List<Map.Entry<NodeId, Long>> soleCopies = List.copyOf(status.soleCopies().entrySet());
        List<Map.Entry<Integer, ReplicationStatus.Partitions>> partitions =
                List.copyOf(status.partitions().entrySet());
        List<Map.Entry<NodeId, SyncJob.Comparison>> compared = List.copyOf(status.comparisons().entrySet());
        Object[] servers = column(compared, one -> one.getKey().toString());
        database.run(connection -> {
            Sql.run(connection, AT, at);
            for (String delete : DELETES) {
                run(connection, delete);
            }
            run(connection, COPIES, column(copies, one -> one.getKey().wanted().map(Object::toString).orElse(null)),
                    column(copies, one -> one.getKey().known()), column(copies, Map.Entry::getValue));
            run(connection, RISK, column(soleCopies, one -> one.getKey().toString()),
                    column(soleCopies, Map.Entry::getValue));
            run(connection, PARTITIONS, column(partitions, Map.Entry::getKey),
                    column(partitions, one -> one.getValue().count()),
                    column(partitions, one -> one.getValue().chunks()));
            run(connection, DELETE_COMPARISONS, servers);
            run(connection, COMPARISONS, servers, column(compared, one -> toRealTime.apply(one.getValue().at())),
                    column(compared, one -> one.getValue().different().size()),
                    column(compared, one -> one.getValue().error().orElse(null)));
        });
    }

    /** Binds each column as an array of texts, which the statement converts. */
    private static void run(Connection connection, String sql, Object[]... columns) throws SQLException {
        Object[] arrays = new Object[columns.length];
        for (int i = 0; i < columns.length; i++) {
            arrays[i] = connection.createArrayOf("text", columns[i]);
        }
        Sql.run(connection, sql, arrays);
    }

    private static <T> Object[] column(List<T> rows, Function<T, Object> value) {
        List<Object> values = new ArrayList<>();
        rows.forEach(row -> values.add(value.apply(row) == null ? null : value.apply(row).toString()));
        return values.toArray();
    }
}

package apidrive.directory.files.content;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.status.CopyReport;
import apidrive.cluster.status.CopyReport.Weakness;
import apidrive.cluster.status.CopyReporter;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.NodeId;

/**
 * Copies each node's {@link CopyReport} into the directory, where the views {@code damaged_files} and
 * {@code files_at_risk} join it with the paths. A node that does not answer keeps its last report, which names the
 * files that only it has. In an open network only this node is asked.
 */
public final class CopyReportJob implements Job {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int PAUSE_FACTOR = 20;  // the reports take at most a twentieth of the time
    private static final String FORGET = "DELETE FROM directory.copy_report WHERE node <> ALL (?)";
    private static final String UNREACHABLE =
            "UPDATE directory.copy_report SET is_reachable = false WHERE node = ? AND is_reachable";
    private static final String STORED = "SELECT at FROM directory.copy_report WHERE node = ? AND is_reachable";
    private static final String DELETE = "DELETE FROM directory.copy_report WHERE node = ?";
    private static final String INSERT = """
            INSERT INTO directory.copy_report (node, url, at, is_reachable, is_alone, is_complete)
            VALUES (?, ?, ?, true, ?, ?)""";
    private static final String INSERT_PINS = """
            INSERT INTO directory.weak_pin (node, pin, known, wanted, is_damaged, is_sole)
            SELECT ?, * FROM unnest(?::uuid[], ?::integer[], ?::integer[], ?::boolean[], ?::boolean[])""";

    /** A report that this job has stored. Another node may have run the job since. */
    private record Stored(CopyReport report, Instant at) {
    }

    private final Database database;
    private final ClusterView network;
    private final CopyReporter reporter;
    private final Map<NodeId, Stored> stored = new HashMap<>();

    public CopyReportJob(Database database, ClusterView network, CopyReporter reporter) {
        this.database = database;
        this.network = network;
        this.reporter = reporter;
    }

    @Override
    public String name() {
        return "copy-reports";
    }

    @Override
    public String description() {
        return "Asks all servers which files are damaged or short of copies, for the SQL views";
    }

    @Override
    public Duration step(Instant now) {
        long begin = System.nanoTime();
        Set<NodeId> nodes = new LinkedHashSet<>(List.of(network.self()));
        if (network.isClosed()) {
            nodes.addAll(network.reachable());
            nodes.addAll(network.unreachable());
        }
        database.update(FORGET, (Object) nodes.stream().map(NodeId::uuid).toArray(UUID[]::new));
        stored.keySet().retainAll(nodes);
        for (NodeId node : nodes) {
            ask(node).ifPresentOrElse(report -> store(node, report, now),
                    () -> database.update(UNREACHABLE, node.uuid()));
        }
        return INTERVAL.plus(Duration.ofNanos(System.nanoTime() - begin).multipliedBy(PAUSE_FACTOR));
    }

    private Optional<CopyReport> ask(NodeId node) {
        try {
            return network.isReachable(node) ? Optional.of(reporter.of(node)) : Optional.empty();
        } catch (ProblemException | PeerFailure _) {
            return Optional.empty();
        }
    }

    private void store(NodeId node, CopyReport report, Instant now) {
        Optional<Instant> at = database.first(STORED, row -> Instants.instant(row, 1), node.uuid());
        if (at.isPresent() && new Stored(report, at.get()).equals(stored.get(node))) {
            return;
        }
        database.run(connection -> {
            Sql.run(connection, DELETE, node.uuid());
            Sql.run(connection, INSERT, node.uuid(), network.url(node).map(Object::toString).orElse(""), now,
                    report.isAlone(), report.isComplete());
            insertPins(connection, node, report.pins());
        });
        stored.put(node, new Stored(report, now));
    }

    private static void insertPins(Connection connection, NodeId node, Map<UUID, Weakness> pins) throws SQLException {
        List<Weakness> values = List.copyOf(pins.values());
        Sql.run(connection, INSERT_PINS, node.uuid(), pins.keySet().toArray(UUID[]::new),
                values.stream().map(Weakness::known).toArray(Integer[]::new),
                values.stream().map(Weakness::wanted).toArray(Integer[]::new),
                values.stream().map(Weakness::isDamaged).toArray(Boolean[]::new),
                values.stream().map(Weakness::isSole).toArray(Boolean[]::new));
    }
}

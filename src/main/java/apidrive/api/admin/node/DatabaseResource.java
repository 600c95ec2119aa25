package apidrive.api.admin.node;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Shows the statistics of the node's database. */
@Path("/api/admin/database")
@Produces(Format.JSON_TYPE)
public final class DatabaseResource {
    private final DatabaseStatistics statistics;

    public DatabaseResource(Database database) {
        this.statistics = new DatabaseStatistics(database);
    }

    /** Returns the statistics. {@code Slowest} is null if pg_stat_statements is missing or not readable. */
    @GET
    public Document get() {
        DatabaseStatistics.Server server = statistics.server();
        return new Document().with("Version", server.version()).with("Bytes", server.bytes())
                .with("StartedAt", server.startedAt()).with("Standby", server.isStandby())
                .with("SynchronousCommit", server.synchronousCommit()).with("Fsync", server.fsync())
                .with("MaxConnections", server.maxConnections())
                .with("Connections", statistics.connections().stream().map(group -> new Document()
                        .with("Program", group.program()).with("State", group.state()).with("Count", group.count()))
                        .toList())
                .with("Partitions", statistics.partitions().stream().map(partition -> new Document()
                        .with("Name", partition.name()).with("StartsAt", partition.startsAt().orElse(null))
                        .with("EndsAt", partition.endsAt().orElse(null)).with("Bytes", partition.bytes())
                        .with("Rows", partition.rows()).with("IsEmpty", partition.isEmpty())).toList())
                .with("Running", statistics.running().stream().map(statement -> new Document()
                        .with("Sql", statement.sql()).with("Ms", statement.millis())
                        .with("WaitsFor", statement.waitsFor())).toList())
                .with("Slowest", statistics.slowest().map(slow -> slow.stream().map(statement -> new Document()
                        .with("Sql", statement.sql()).with("Calls", statement.calls())
                        .with("MeanMs", statement.meanMillis()).with("MaxMs", statement.maxMillis())).toList())
                        .orElse(null));
    }
}

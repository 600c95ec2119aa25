package apidrive.api.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.api.node.DirectoryStatusJob;
import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.api.node.HealthResource;
import apidrive.cluster.failover.Server;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.connection.DirectoryConnection;
import apidrive.directory.connection.JobLock;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Reports whether the directory can be used, where it is, and how safe it is. Never waits for the directory. */
@Path("/api/admin/directory")
@Produces(Format.JSON_TYPE)
public final class DirectoryResource {
    /**
     * Where the directory is.
     *
     * @param server the node whose machine has it; empty for a DBA's database, and if this node does not know
     * @param hosts  the address of that node, or of each server of the DBA's database, as host and port
     * @param isInNodeDatabase whether it shares that node's external database, which the nodes do not replicate
     */
    public record Place(Optional<NodeId> server, List<String> hosts, boolean isInNodeDatabase) {
    }

    private final DirectoryConnection directory;
    private final DirectoryStatusJob job;
    private final JobLock lock;
    private final Supplier<Place> place;
    private final SafetyMonitor monitor;
    private final boolean makesDumps;

    public DirectoryResource(DirectoryConnection directory, DirectoryStatusJob job, JobLock lock,
            Supplier<Place> place, SafetyMonitor monitor, boolean makesDumps) {
        this.directory = directory;
        this.job = job;
        this.lock = lock;
        this.place = place;
        this.monitor = monitor;
        this.makesDumps = makesDumps;
    }

    /** {@code Safety} is null unless the directory is up, and for the first seconds after that. */
    @GET
    public Document get() {
        Optional<GroupStatus> group = monitor.group();
        Place where = group.map(status -> status.roster().primary()).map(DirectoryResource::place).orElseGet(place);
        FaultTolerance tolerance = monitor.tolerance(group, where.hosts());
        Optional<DirectoryReport> report = job.current()
                .map(status -> new DirectoryReport(status, tolerance, makesDumps, where.isInNodeDatabase()));
        Optional<Instant> dumpedAt = job.lastKnown().flatMap(status -> status.dump().dumpedAt());
        return HealthResource.describe(directory.state())
                .with("Server", where.server().map(NodeId::toString).orElse(null)).with("Hosts", where.hosts())
                .with("JobServer", lock.holder().map(NodeId::toString).orElse(null))
                .with("DumpedAt", dumpedAt.orElse(null)).with("MayFail", tolerance.mayFail())
                .with("Summary", report.map(DirectoryReport::summary).orElseGet(tolerance::sentence))
                .with("Servers", group.map(DirectoryResource::servers).orElse(List.of()))
                .with("Failovers", group.map(DirectoryResource::failovers).orElse(List.of()))
                .with("LocalProblem", monitor.localProblem().orElse(null))
                .with("Safety", report.map(DirectoryResource::describe).orElse(null));
    }

    private static Place place(Server primary) {
        return new Place(Optional.of(primary.address().node()), List.of(GroupStatus.name(primary)), false);
    }

    private static List<Document> servers(GroupStatus group) {
        return group.roster().servers().stream().map(server -> new Document()
                .with("Id", server.address().node().toString()).with("Url", server.address().url().toString())
                .with("Part", LowerCase.of(group.part(server).name()))
                .with("LagBytes", group.lag(server).orElse(null)).with("Leaving", server.isLeaving())
                .with("CanTakeOver", group.roster().successors().contains(server) && group.answers(server))).toList();
    }

    private static List<Document> failovers(GroupStatus group) {
        return group.roster().failovers().stream().map(failover -> new Document()
                .with("At", failover.at()).with("Epoch", failover.epoch())
                .with("From", failover.from().toString()).with("To", failover.to().toString())
                .with("Reason", LowerCase.of(failover.cause().name()))).toList();
    }

    private static Document describe(DirectoryReport report) {
        Status status = report.status();
        return new Document().with("Epoch", status.epoch()).with("Copies", status.copies().total())
                .with("Synchronous", status.copies().isSynchronous()).with("Alone", report.isAlone())
                .with("UndumpedSeconds", status.undumpedFor().toSeconds())
                .with("Headline", report.copies())
                .with("Warnings", report.warnings().stream().map(Warning::toDocument).toList());
    }
}

package apidrive.postgres.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.api.node.DirectoryStatusJob;
import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.api.node.HealthResource;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.JobLock;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Reports whether the directory can be used, where it is, and how safe it is. Never waits for the directory. */
@Path("/api/admin/directory")
@Produces(Format.JSON_TYPE)
public final class DirectoryResource {
    private final DirectoryConnection directory;
    private final DirectoryStatusJob job;
    private final JobLock lock;
    private final SafetyMonitor monitor;

    public DirectoryResource(DirectoryConnection directory, DirectoryStatusJob job, JobLock lock,
            SafetyMonitor monitor) {
        this.directory = directory;
        this.job = job;
        this.lock = lock;
        this.monitor = monitor;
    }

    /** {@code Safety} is null unless the directory is up, and for the first seconds after that. */
    @GET
    public Document get() {
        FaultTolerance tolerance = monitor.tolerance();
        Optional<GroupStatus> group = tolerance.group();
        DirectoryPlace where = monitor.place();
        Optional<Instant> dumpedAt = job.lastKnown().flatMap(status -> status.dump().dumpedAt());
        return HealthResource.describe(directory.state())
                .with("Server", where.server().map(NodeId::toString).orElse(null)).with("Hosts", where.hosts())
                .with("JobServer", lock.holder().map(NodeId::toString).orElse(null))
                .with("DumpedAt", dumpedAt.orElse(null)).with("MayFail", tolerance.mayFail())
                .with("Summary", tolerance.sentence())
                .with("Servers", group.map(DirectoryResource::servers).orElse(List.of()))
                .with("Failovers", group.map(DirectoryResource::failovers).orElse(List.of()))
                .with("Safety", job.current().map(status -> describe(status, tolerance)).orElse(null));
    }

    private static List<Document> servers(GroupStatus group) {
        return group.listed().stream().map(server -> new Document()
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

    private static Document describe(Status status, FaultTolerance tolerance) {
        int copies = status.copies().total();
        return new Document().with("Epoch", status.epoch()).with("Copies", copies)
                .with("Synchronous", status.copies().isSynchronous())
                .with("Alone", tolerance.network().servers() == 1 && copies == 1)
                .with("UndumpedSeconds", status.undumpedFor().toSeconds());
    }
}

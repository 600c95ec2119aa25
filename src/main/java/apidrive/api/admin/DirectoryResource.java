package apidrive.api.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import apidrive.api.node.DirectoryStatusJob;
import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.api.node.HealthResource;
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
     */
    public record Place(Optional<NodeId> server, List<String> hosts) {
    }

    private final DirectoryConnection directory;
    private final DirectoryStatusJob job;
    private final JobLock lock;
    private final Supplier<Place> place;
    private final IntSupplier servers;
    private final boolean makesDumps;

    /** {@code servers} counts the nodes that answer, including this one. */
    public DirectoryResource(DirectoryConnection directory, DirectoryStatusJob job, JobLock lock,
            Supplier<Place> place, IntSupplier servers, boolean makesDumps) {
        this.directory = directory;
        this.job = job;
        this.lock = lock;
        this.place = place;
        this.servers = servers;
        this.makesDumps = makesDumps;
    }

    /** {@code Safety} is null unless the directory is up, and for the first seconds after that. */
    @GET
    public Document get() {
        Place where = place.get();
        Optional<Instant> dumpedAt = job.lastKnown().flatMap(status -> status.dump().dumpedAt());
        return HealthResource.describe(directory.state())
                .with("Server", where.server().map(NodeId::toString).orElse(null)).with("Hosts", where.hosts())
                .with("JobServer", lock.holder().map(NodeId::toString).orElse(null))
                .with("DumpedAt", dumpedAt.orElse(null))
                .with("Safety", job.current().map(status -> describe(status, where)).orElse(null));
    }

    private Document describe(Status status, Place where) {
        DirectoryReport report = new DirectoryReport(status, where.hosts(), servers.getAsInt(), makesDumps);
        return new Document().with("Epoch", status.epoch()).with("Copies", status.copies().total())
                .with("Synchronous", status.copies().isSynchronous()).with("Alone", report.isAlone())
                .with("UndumpedSeconds", status.undumpedFor().toSeconds())
                .with("Headline", report.copies()).with("Summary", report.summary())
                .with("Warnings", report.warnings().stream().map(warning -> new Document()
                        .with("Kind", warning.kind()).with("State", warning.state()).with("Title", warning.title())
                        .with("Text", warning.text())).toList());
    }
}

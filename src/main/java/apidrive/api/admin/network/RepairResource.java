package apidrive.api.admin.network;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import apidrive.chunk.Inventory;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.Summary;
import apidrive.cluster.repair.HandoffJob;
import apidrive.cluster.repair.RepairJobs;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.cluster.status.CompleteReplicas;
import apidrive.cluster.status.ReplicationStatusCollector;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.Result;
import apidrive.common.job.JobRunner;
import apidrive.common.placement.Placement;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Shows this node's view of replication: missing copies, repair progress, and complete copies per partition.
 *
 * @param isNeeded   whether a directory on this machine has data, or releases that it has not sent yet
 * @param pieces     counts the pieces on this node
 * @param pieceScrub makes the pieces on all servers due for their scrub
 * @param copies     the default number of copies per chunk
 */
@Path("/api/admin/network")
@Produces(Format.JSON_TYPE)
public record RepairResource(MemberClusterView network, RepairJobs repair, BooleanSupplier isNeeded,
        LongSupplier pieces, Runnable pieceScrub, ReplicationStatusCollector statusCollector, Inventory inventory,
        JobRunner jobs, Audit audit, LeaseClock clock, int copies, HealthChecks checks) {
    private static final int MAX_ROW_BITS = 10;  // the partition list has at most 2^10 rows

    /** Returns the state of the copies, heal, drain and scrub, and the result of the last sync with each server. */
    @GET
    @Path("repair")
    public Document describe() {
        Instant now = clock.instant();
        HealQueue.Backlog backlog = repair.backlog(now);
        double healRate = repair.heal().rate(now);
        boolean isDraining = network.isDraining();
        HandoffJob.Drain drain = repair.handoff().drain();  // from the last pass, which may predate a state change
        long piecesLeft = isDraining ? pieces.getAsLong() : 0;
        return new Document()
                .with("Copies", describeCopies())
                .with("Heal", new Document().with("Chunks", backlog.chunks()).with("Copies", backlog.hints())
                        .with("Failing", backlog.failing()).with("OldestSeconds", backlog.oldest().toSeconds())
                        .with("CopiesPerSecond", healRate)
                        .with("SecondsLeft", backlog.hints() == 0 || healRate < 0.01 ? null
                                : Math.round(backlog.hints() / healRate))
                        .with("Healed", repair.heal().healed()).with("HealedBytes", repair.heal().healedBytes())
                        .with("BytesPerSecond", Math.round(repair.throttle().rate())))
                .with("Drain", new Document().with("Draining", isDraining).with("Left", drain.left())
                        .with("PiecesLeft", piecesLeft)
                        .with("Done", isDraining && drain.isDone() && piecesLeft == 0 && !isNeeded.getAsBoolean()))
                .with("Scrub", new Document().with("Checked", repair.scrub().checked())
                        .with("Damaged", repair.scrub().damaged()))
                .with("Sync", repair.sync().comparisons().entrySet().stream().map(entry -> new Document()
                        .with("Id", entry.getKey().toString()).with("At", clock.toRealTime(entry.getValue().at()))
                        .with("Different", entry.getValue().different().size())
                        .with("Error", entry.getValue().error().orElse(null))).toList());
    }

    /**
     * Summarizes the copies of the whole network. {@code UnderReplicated} counts the chunks with fewer copies than
     * {@code Wanted}; {@code Peak} is its highest value since it was last 0. Both may be too low until
     * {@code IsCounted} is true. {@code RepairInSeconds} is the time until a dead server's chunks are copied to
     * others, null if there is no such server. {@code SecondsLeft} is the estimated time until no chunk lacks a copy,
     * null until repair has made progress.
     */
    private Document describeCopies() {
        ReplicationStatusCollector.UnderReplicated lacking = statusCollector.lacking(clock.instant());
        return new Document().with("Wanted", Math.min(copies, network.size()))
                .with("Possible", Math.min(copies, network.placement().size()))
                .with("UnderReplicated", lacking.chunks())
                .with("IsCounted", lacking.isCounted() && checks.health().copies() != Result.UNKNOWN)
                .with("Peak", lacking.peak())
                .with("RepairInSeconds", network.untilRepair().map(Duration::toSeconds).orElse(null))
                .with("SecondsLeft", lacking.timeLeft().map(Duration::toSeconds).orElse(null));
    }

    /**
     * Lists the partitions in at most 1,024 rows of {@code PartitionsPerRow} partitions. A row has their replicas (as
     * indexes into {@code Servers}) and their number of chunks on this node.
     *
     * <p>{@code Complete} is the lowest number of complete copies among the row's partitions. It counts this node and
     * the servers that matched it in the last sync, and is null if this node replicates none of the partitions.
     * {@code Possible} is {@code Copies}, capped at the number of servers that can store them.
     */
    @GET
    @Path("partitions")
    public Document partitions() {
        Instant now = clock.instant();
        Placement placement = network.placement();
        Map<IdPrefix, Long> localChunks = new HashMap<>();
        for (Summary summary : inventory.summaries(List.of(IdPrefix.ALL), placement.bits(), now)) {
            localChunks.merge(summary.prefix(), summary.count(), Long::sum);
        }
        CompleteReplicas known = new CompleteReplicas(network, repair.sync().comparisons(), copies);
        Map<NodeId, Integer> indexes = new LinkedHashMap<>();
        int bits = Math.min(placement.bits(), MAX_ROW_BITS);
        int partitionsPerRow = 1 << placement.bits() - bits;
        List<Document> rows = new ArrayList<>();
        for (int row = 0; row < 1 << bits; row++) {
            Set<NodeId> replicas = new LinkedHashSet<>();
            long chunks = 0;
            Integer minComplete = null;
            for (int value = row * partitionsPerRow; value < (row + 1) * partitionsPerRow; value++) {
                IdPrefix partition = new IdPrefix(placement.bits(), value);
                replicas.addAll(known.replicas(partition));
                chunks += localChunks.getOrDefault(partition, 0L);
                OptionalInt completeCopies = known.of(partition);
                if (completeCopies.isPresent()) {
                    minComplete = Math.min(minComplete == null ? Integer.MAX_VALUE : minComplete,
                            completeCopies.getAsInt());
                }
            }
            replicas.forEach(id -> indexes.putIfAbsent(id, indexes.size()));
            rows.add(new Document().with("Replicas", replicas.stream().map(indexes::get).toList())
                    .with("Chunks", chunks).with("Complete", minComplete));
        }
        return new Document().with("Copies", copies).with("Possible", Math.min(copies, placement.size()))
                .with("PartitionsPerRow", partitionsPerRow)
                .with("Servers", indexes.keySet().stream().map(NodeId::toString).toList()).with("Partitions", rows);
    }

    /** Starts a sync with every server now. */
    @POST
    @Path("sync")
    public void sync(@Context HttpServletRequest request) {
        repair.sync().requestRound();
        jobs.runNow(repair.sync().name());
        audit.add(AccessFilter.actor(request), "sync-now", "network", Audit.DONE);
    }

    /** Restarts the scrub of this node from the first chunk, and has the pieces on all servers verified. */
    @POST
    @Path("scrub")
    public void scrub(@Context HttpServletRequest request) {
        repair.scrub().requestPass();
        jobs.runNow(repair.scrub().name());
        pieceScrub.run();
        audit.add(AccessFilter.actor(request), "scrub-now", "network", Audit.DONE);
    }
}

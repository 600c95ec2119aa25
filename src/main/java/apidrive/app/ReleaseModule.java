package apidrive.app;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Releases;
import apidrive.chunk.Slots;
import apidrive.chunk.postgres.PostgresPins;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.release.AnnouncedDirectoryJob;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.NodeReleases;
import apidrive.cluster.release.PinCollectorJob;
import apidrive.cluster.release.PinDeletionJob;
import apidrive.cluster.release.PinReleaseJob;
import apidrive.cluster.release.PostgresDirectoryPins;
import apidrive.cluster.release.ReleaseSender;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.JobRunner;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.features.block.DirectoryBlockList;

/** The part of a node that frees the chunks of deleted files and objects. */
final class ReleaseModule {
    private static final int LOW_SPACE_DIVISOR = 20;  // below 1/20 free slots, deleted files are released immediately

    private final NodeContext context;
    private final ChunkService chunks;
    private final MembershipModule membership;
    private final Releases rows;
    private final NodeReleases releases;
    private final DirectoryBlockList blocks;

    ReleaseModule(NodeContext context, ChunkService chunks, MembershipModule membership) {
        this.context = context;
        this.chunks = chunks;
        this.membership = membership;
        this.rows = new PostgresReleases(context.database());
        this.releases = new NodeReleases(rows, context.epochs(),
                new NodeReleases.Served(new PostgresDirectoryPins(context.directoryDatabase()), this::signer),
                context.clock());
        this.blocks = new DirectoryBlockList(context.directory().connection(), chunks.blocks());
    }

    DirectoryBlockList blocks() {
        return blocks;
    }

    NodeReleases releases() {
        return releases;
    }

    /**
     * Whether a node has so little room that the directory does not wait for the restore window. In an open network
     * only this node counts, because strangers can report any figure.
     */
    boolean isLowOnSpace() {
        return isLowOnSpaceHere() || membership.isClosed() && isAnyPeerLowOnSpace();
    }

    boolean isLowOnSpaceHere() {
        Slots slots = chunks.slots();
        return slots.free() * LOW_SPACE_DIVISOR < slots.total() || context.disk().state().isLowOrFull();
    }

    /** {@code calls} runs calls to peers; for {@code hasMissedRelease} see {@link PinCollectorJob}. */
    void start(JobRunner jobs, ReplicaStores peers, Executor calls, BooleanSupplier hasMissedRelease) {
        PinDeletionJob deletion = new PinDeletionJob(rows, this::onDeleted);
        jobs.start(deletion);
        jobs.start(new PinCollectorJob(membership.view(), peers, new PostgresPins(context.database()), releases,
                hasMissedRelease), context.leaseClock());
        if (context.keys().master().isEmpty()) {
            jobs.start(new AnnouncedDirectoryJob(membership.view(), context.directory().known()));
            return;
        }
        JobLock lock = context.jobLock();
        PinReleaseJob.Locked directory = new PinReleaseJob.Locked(new PostgresDirectoryPins(lock.database()),
                context.directory().connection()::identity, lock::confirm);
        ReleaseSender sender = new ReleaseSender(membership.view(), peers, releases, calls);
        jobs.start(lock.guard(
                new PinReleaseJob(directory, sender, this::isLowOnSpace, deletion::isBehind, context.leaseClock())));
        if (membership.isClosed()) {
            jobs.start(blocks);
        }
    }

    private Optional<DirectorySigner> signer() {
        DirectoryConnection connection = context.directory().connection();
        return connection.isUp() ? Optional.of(connection.identity()) : Optional.empty();
    }

    private void onDeleted(Collection<ChunkId> ids) {
        chunks.evict(ids);
        context.disk().recordChange((long) ids.size() * Chunk.MAX_BYTES);
    }

    /** A node that takes no new chunks needs no room. */
    private boolean isAnyPeerLowOnSpace() {
        return membership.view().reachable().stream().flatMap(id -> membership.membership().table().find(id).stream())
                .filter(peer -> peer.profile().offersRoom()).flatMap(peer -> peer.loadReport().stream())
                .anyMatch(LoadReport::isLowOnSpace);
    }
}

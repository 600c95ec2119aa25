package apidrive.app;

import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Releases;
import apidrive.chunk.Slots;
import apidrive.chunk.postgres.PostgresPins;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.cluster.release.DirectoryEpochs;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.NodeReleases;
import apidrive.cluster.release.PinCollectorJob;
import apidrive.cluster.release.PinDeletionJob;
import apidrive.cluster.release.PinReleaseJob;
import apidrive.cluster.release.PostgresDirectoryEpochs;
import apidrive.cluster.release.PostgresDirectoryPins;
import apidrive.cluster.release.ReleaseSender;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.JobRunner;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.connection.DirectoryConnection;
import apidrive.directory.connection.JobLock;

/** The part of a node that frees the chunks of deleted files and objects. */
final class ReleaseModule {
    private static final int LOW_SPACE_DIVISOR = 20;  // below 1/20 free slots, deleted files are released immediately

    private final NodeContext context;
    private final ChunkService chunks;
    private final MembershipModule membership;
    private final Releases rows;
    private final DirectoryEpochs epochs;
    private final NodeReleases releases;

    ReleaseModule(NodeContext context, ChunkService chunks, MembershipModule membership) {
        this.context = context;
        this.chunks = chunks;
        this.membership = membership;
        this.rows = new PostgresReleases(context.database());
        this.epochs = new PostgresDirectoryEpochs(context.database(), context.directory().known());
        this.releases = new NodeReleases(rows, epochs,
                new NodeReleases.Served(new PostgresDirectoryPins(context.directoryDatabase()), this::signer),
                context.clock());
    }

    NodeReleases releases() {
        return releases;
    }

    /**
     * Whether a node has so little room that the directory does not wait for the restore window. In an open network
     * only this node counts, because strangers can report any figure.
     */
    boolean isLowOnSpace() {
        return isLow(chunks.slots()) || context.disk().state().isLowOrFull() || membership.isClosed()
                && NetworkCapacity.slotsByNode(membership.membership()).values().stream()
                        .anyMatch(ReleaseModule::isLow);
    }

    /** {@code calls} runs calls to peers; for {@code hasMissedRelease} see {@link PinCollectorJob}. */
    void start(JobRunner jobs, ReplicaStores peers, Executor calls, BooleanSupplier hasMissedRelease) {
        InstantSource runningTime = context.leaseClock();
        JobLock lock = context.jobLock();
        PinReleaseJob.Locked directory = new PinReleaseJob.Locked(new PostgresDirectoryPins(lock.database()),
                context.directory().connection()::identity, lock::confirm);
        jobs.start(lock.guard(new PinReleaseJob(directory,
                new ReleaseSender(membership.view(), peers, releases, calls), this::isLowOnSpace, runningTime)));
        jobs.start(new PinDeletionJob(rows, this::onDeleted));
        jobs.start(new PinCollectorJob(membership.view(), peers, new PostgresPins(context.database()), releases,
                hasMissedRelease), runningTime);
    }

    private Optional<DirectorySigner> signer() {
        DirectoryConnection connection = context.directory().connection();
        return connection.isUp() ? Optional.of(connection.identity()) : Optional.empty();
    }

    private void onDeleted(Collection<ChunkId> ids) {
        chunks.evict(ids);
        context.disk().recordChange((long) ids.size() * Chunk.MAX_BYTES);
    }

    private static boolean isLow(Slots slots) {
        return slots.free() * LOW_SPACE_DIVISOR < slots.total();
    }
}

package apidrive.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import apidrive.cluster.release.PinId;
import apidrive.cluster.release.RememberedReleases;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.health.Topic;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.dumps.DumpCheck;
import apidrive.directory.dumps.DumpJob;
import apidrive.directory.dumps.DumpSender;
import apidrive.directory.dumps.DumpWriter;
import apidrive.directory.dumps.LocalDumps;
import apidrive.directory.dumps.PeerDumps;
import apidrive.directory.dumps.RevivalJob;
import apidrive.directory.dumps.RevivedPins;
import apidrive.object.write.ObjectRewriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a node that makes and keeps dumps of the directory, and repairs the files that a restore revives. */
final class DumpModule {
    private static final Logger LOG = LoggerFactory.getLogger(DumpModule.class);

    private final NodeContext context;
    private final List<PeerRoute> routes = new ArrayList<>();
    private final Optional<Function<Database, DumpJob>> dumps;  // empty in an open network, and on a storage node
    private final RevivalJob revival;

    DumpModule(NodeContext context, StorageModules storage) {
        MembershipModule network = storage.network();
        LocalDumps local = new LocalDumps(context.database(), context.disk());
        RememberedReleases releases = new RememberedReleases(context.database(), network.view(), network.client());
        boolean isClosed = !context.config().network().isOpen();
        this.context = context;
        this.dumps = context.keys().master().filter(_ -> isClosed).map(key -> directory -> new DumpJob(
                new DumpWriter(directory, key, local),
                new DumpSender(local, network.view(), network.client(), directory),
                context.config().directory().restoreWindow()));
        this.revival = new RevivalJob(new RevivedPins(context.jobLock().database()),
                new RevivalJob.Network(() -> peers(network), releases, storage.replication().locator(),
                        new ObjectRewriter(storage.replication().chunks(), storage.objects().reader()),
                        () -> PinId.create(context.directory().connection().identity().id())),
                context.config().directory().restoreWindow());
        if (dumps.isPresent()) {
            context.health().poll(Topic.DUMP, new DumpCheck(context.directoryDatabase(), network.view()::size)::check);
        }
        routes.add(releases.route());
        if (isClosed) {
            routes.addAll(PeerDumps.routes(local, network.view(), context.directory().known()));
        }
    }

    List<PeerRoute> routes() {
        return routes;
    }

    void start(JobRunner jobs) {
        JobLock lock = context.jobLock();
        dumps.ifPresent(job -> jobs.start(lock.guard(job.apply(context.directoryDatabase()))));
        jobs.start(lock.guard(revival));
    }

    /**
     * Dumps the last changes if this node runs the jobs, or if its machine has the directory. Needs the peers.
     * Standbys have these changes anyway, and the last node to stop would wait for them in vain.
     */
    void dumpBeforeStop() {
        DirectoryModule directory = context.directory();
        boolean hasOneCopy = directory.connection().copies().filter(copies -> !copies.isSynchronous()).isPresent();
        if (dumps.isEmpty() || !hasOneCopy || !context.jobLock().isHeld() && !directory.isHere()) {
            return;
        }
        try {
            dumps.get().apply(context.directoryDatabase()).dumpBeforeStop().ifPresentOrElse(
                    copies -> LOG.info("directory dumped before the stop copies={}", copies),
                    () -> LOG.info("the directory is too large for a dump before the stop"));
        } catch (RuntimeException e) {
            LOG.warn("The last changes of the directory are in no dump: {}", e.getMessage());
        }
    }

    private static Optional<Set<NodeId>> peers(MembershipModule network) {
        Set<NodeId> reachable = Set.copyOf(network.view().reachable());
        boolean hasJoined = !reachable.isEmpty() || !network.view().unreachable().isEmpty()
                || network.membership().contacts().isEmpty();
        return hasJoined ? Optional.of(reachable) : Optional.empty();
    }
}

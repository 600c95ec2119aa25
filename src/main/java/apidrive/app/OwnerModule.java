package apidrive.app;

import java.util.List;
import java.util.function.BooleanSupplier;

import apidrive.api.admin.drive.OutsideDataResource;
import apidrive.api.admin.drive.StrangerResource;
import apidrive.chunk.ChunkService;
import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.cluster.replication.LeaseOwners;
import apidrive.cluster.status.NetworkCapacity;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.JobRunner;
import apidrive.common.wire.Chunk;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.features.owner.StrangersRemoval;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.files.change.Directory;
import apidrive.directory.people.account.Accounts;
import apidrive.http.limit.ClientLimits;
import apidrive.object.owner.AccessCheckJob;
import apidrive.object.owner.OwnerCountJob;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.owner.OwnerUsage;
import apidrive.object.owner.StrangersShare;

/** The part of a node that limits what accounts and addresses store outside private spaces. */
final class OwnerModule {
    private final NodeContext context;
    private final NetworkCapacity network;
    private final LeaseOwners leases;
    private final OwnerUsage usage;
    private final StrangersShare share;
    private final OwnerLimits limits;
    private final AccessCheckJob accessChecks;
    private volatile long capacity;

    OwnerModule(NodeContext context, ChunkService chunks, MembershipModule membership, Policies policies,
            ClientLimits clients) {
        int copies = context.config().network().copies();
        this.context = context;
        this.network =
                new NetworkCapacity(membership.membership(), membership.view(), chunks, context.config().network());
        this.capacity = context.config().chunks().slots() * Chunk.MAX_BYTES;
        this.leases = new LeaseOwners(new LeaseOwnerTable(context.database(), context.leaseClock(), chunks::evict),
                membership.view(), membership.client(), context.epochs(), copies);
        this.usage = new OwnerUsage(context.directoryDatabase());
        this.share = new StrangersShare(context.config().clients().anonymousShare(),
                () -> policies.current().isClaimed(), clients::isLifted, () -> capacity);
        BooleanSupplier isDirectoryUp = context.directory().connection()::isUp;
        this.limits = new OwnerLimits(share, leases, usage, isDirectoryUp);
        this.accessChecks = new AccessCheckJob(isDirectoryUp);
    }

    OwnerLimits limits() {
        return limits;
    }

    NetworkCapacity networkCapacity() {
        return network;
    }

    AccessCheckJob accessChecks() {
        return accessChecks;
    }

    List<PeerRoute> routes() {
        return leases.routes();
    }

    List<Object> resources(Directory directory) {
        DirectoryConnection connection = context.directory().connection();
        StrangersRemoval rows = new StrangersRemoval(directory, context.directoryDatabase());
        StrangerResource.Remover remover = (strangers, administrator) -> {
            rows.remove(strangers, administrator);
            leases.remove(strangers, connection.identity());
            limits.recount();
        };
        Audit audit = new Audit(connection, context.config().url());
        return List.of(new StrangerResource(limits, usage, share, remover, audit),
                new OutsideDataResource(new Accounts(context.directoryDatabase()), remover, audit));
    }

    void start(JobRunner jobs) {
        jobs.start(new OwnerCountJob(limits, () -> capacity = network.get().total()));
        jobs.start(accessChecks);
    }
}

package apidrive.app;

import java.net.URI;
import java.util.List;

import apidrive.api.admin.drive.PolicyResource;
import apidrive.backup.keys.NodeKeys;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.JobRunner;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.ServingNodes;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.policy.PolicyJob;
import apidrive.directory.features.policy.PolicyRoute;

/** The part of a node that knows who may use the drive. */
final class PolicyModule {
    private final NodeContext context;
    private final MembershipModule network;
    private final DirectoryConnection connection;
    private final Policies policies;
    private final DirectoryPolicy stored;

    PolicyModule(NodeContext context, MembershipModule network) {
        this.context = context;
        this.network = network;
        this.connection = context.directory().connection();
        this.policies = new Policies(context.database(), network.view().self(), context.config(),
                NodeKeys.startsDrive(context.config()) && context.directory().isFullNode());
        this.stored = new DirectoryPolicy(context.directoryDatabase(), policies, network.view());
    }

    Policies policies() {
        return policies;
    }

    DirectoryPolicy stored() {
        return stored;
    }

    Object resource() {
        return new PolicyResource(stored, !network.isClosed());
    }

    List<PeerRoute> routes() {
        return network.isClosed() ? List.of(PolicyRoute.of(policies, connection), PolicyRoute.ofBrand(policies))
                : List.of();
    }

    /** Returns after one attempt to learn the policy, so that the first request finds it. */
    void start(JobRunner jobs) {
        PolicyJob job = new PolicyJob(policies, stored, connection, network.client(), this::peers);
        job.step(context.clock().instant());
        jobs.start(job);
    }

    private List<URI> peers() {
        if (!network.isClosed()) {
            return List.of();
        }
        List<URI> fullNodes = new ServingNodes(network.view()).urls().stream().map(URI::create).toList();
        return fullNodes.isEmpty() ? network.membership().contacts() : fullNodes;
    }
}

package apidrive.piece.server;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.StoreAddress;
import apidrive.piece.ByteStore;
import apidrive.piece.StoreConnector;

/** Lists the servers that can store the pieces of this node's directory, and opens their stores. Thread-safe. */
public final class ServerStores implements StoreConnector {
    private final PieceTable table;
    private final Supplier<DirectorySigner> directory;
    private final Membership membership;
    private final ClusterView cluster;
    private final PeerClient client;

    /** {@code directory} returns the key and epoch of the directory, or throws while that is away. */
    public ServerStores(PieceTable table, Supplier<DirectorySigner> directory, Membership membership,
            ClusterView cluster, PeerClient client) {
        this.table = table;
        this.directory = directory;
        this.membership = membership;
        this.cluster = cluster;
        this.client = client;
    }

    /**
     * Returns this node, and in a closed network all other servers of the member list, even if they are dead or have
     * left. A server that was forgotten is missing.
     */
    public List<ServerInfo> servers() {
        List<ServerInfo> servers = new ArrayList<>(List.of(info(membership.id(), membership.self().profile())));
        if (cluster.isClosed()) {
            membership.table().all().filter(member -> !member.id().equals(membership.id()))
                    .forEach(member -> servers.add(info(member.id(), member.profile())));
        }
        return servers;
    }

    @Override
    public ByteStore open(StoreAddress address) {
        NodeId node = new NodeId(address.id());
        return node.equals(cluster.self()) ? new LocalStore(table, () -> signer().key().id().uuid())
                : new RemoteStore(node, this::signer, cluster, client);
    }

    private static ServerInfo info(NodeId id, Profile profile) {
        return new ServerInfo(id.uuid(), profile.url(), profile.zone(), profile.declared());
    }

    private DirectorySigner signer() {
        try {
            return directory.get();
        } catch (ProblemException away) {
            throw STORE_UNAVAILABLE.because("the directory cannot be used", away);
        }
    }
}

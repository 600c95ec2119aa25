package apidrive.app;

import static apidrive.common.problem.Problem.NOT_READY;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import apidrive.api.peer.PeerHandler;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.cluster.status.NetworkCapacity;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.legacy.cloudstrype.files.NetworkSlots;

/** The part of a node that talks to peers: its identity, the member list, the peer client and the peer servlet. */
final class MembershipModule implements AutoCloseable {
    private final PeerAddress addresses;
    private final RequestSigner signer;
    private final PeerClient client;
    private final Membership membership;
    private final MemberClusterView view;

    MembershipModule(NodeContext context, String version, Supplier<LoadReport> load) {
        NodeConfig config = context.config();
        Database database = context.database();
        NodeConfig.Network network = config.network();
        PeerTable store = new PeerTable(database);
        PeerTable.Own own = store.own();
        this.addresses = new PeerAddress(network.allowPrivatePeers(), InetAddress::getAllByName);
        this.signer = new RequestSigner(network.name(), network.partitionBits(), context.keys().network(), own.key(),
                context.clock());
        this.client = new PeerClient(signer, addresses, context.metrics());
        long slots = config.chunks().slots();
        long weight = slots;  // so all nodes fill at the same pace
        Profile profile = new Profile(config.url(), config.zone(), network.group(), slots, weight,
                network.preferred(), AnnouncedState.ACTIVE, version);
        this.membership = new Membership(network, config.timings().gossipPeriod(), store, own, profile,
                context.directory()::served, addresses, client, load);
        this.view = new MemberClusterView(membership.id(), membership.table(), network.partitionBits(), isClosed(),
                () -> membership.self().profile().declared(), () -> !hasUniqueIdentity());
    }

    MemberClusterView view() {
        return view;
    }

    Membership membership() {
        return membership;
    }

    /** Returns the total slots of all reachable servers, as reported a few seconds ago. */
    NetworkSlots slots() {
        Collection<Slots> nodes = NetworkCapacity.slotsByNode(membership).values();
        return new NetworkSlots(nodes.stream().mapToLong(Slots::total).sum(),
                nodes.stream().mapToLong(Slots::used).sum());
    }

    PeerClient client() {
        return client;
    }

    /** Decides which addresses this node may call. */
    PeerAddress addresses() {
        return addresses;
    }

    boolean isClosed() {
        return signer.isClosed();
    }

    /** Whether no other database is known to run with this node's key. */
    boolean hasUniqueIdentity() {
        return signer.fence().isEmpty();
    }

    /** Throws NOT_READY if another database has replaced this node, because changes made here would be lost. */
    void requireUniqueIdentity() {
        signer.fence().ifPresent(reason -> {
            throw NOT_READY.because(reason);
        });
    }

    /** Creates the handler that peers call, with the membership routes and {@code otherRoutes}. */
    PeerHandler handler(List<PeerRoute> otherRoutes) {
        List<PeerRoute> routes = new ArrayList<>(membership.routes());
        routes.addAll(otherRoutes);
        return new PeerHandler(signer, routes, membership::isMember, membership.rejections());
    }

    @Override
    public void close() {
        membership.close();
        client.close();
    }
}

package apidrive.app;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.api.storage.CloudResource;
import apidrive.api.storage.ObjectStoreResource;
import apidrive.api.storage.ProviderListResource;
import apidrive.api.storage.ProviderSignIn;
import apidrive.api.storage.ProviderSignInResource;
import apidrive.api.storage.SignOutLinkResource;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.health.Topic;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.FullNodeList;
import apidrive.directory.features.store.ObjectStoreSums;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreStates;
import apidrive.directory.features.store.Stores;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.piece.ByteStore;
import apidrive.piece.StoreConnector;
import apidrive.piece.cloud.CloudAccounts;
import apidrive.piece.cloud.Clouds;
import apidrive.piece.large.LargeStore;
import apidrive.piece.large.ObjectStoreSetup;
import apidrive.piece.server.PieceRoutes;
import apidrive.piece.server.PieceTable;
import apidrive.piece.server.ServerInfo;
import apidrive.piece.server.ServerStores;

/** The part of a node that connects to stores: servers, desktop members and clouds. */
final class StoreModule implements AutoCloseable {
    private final Stores stores;
    private final FullNodeList fullNodes;
    private final DesktopModule members;
    private final PieceTable localPieces;
    private final ServerStores servers;
    private final Clouds clouds;
    private final ObjectStoreSetup objectStore;
    private final List<PeerRoute> peerRoutes = new ArrayList<>();
    private final Map<StoreKind, StoreConnector> connectors = new EnumMap<>(StoreKind.class);
    private final List<Object> resources = new ArrayList<>();

    StoreModule(NodeContext context, AccessModule access, MembershipModule network) {
        this.stores = access.stores(context.directoryDatabase());
        this.localPieces = new PieceTable(context.database(), context.disk(), context.config().chunks().slots(),
                network.view()::acceptsChunks);
        this.servers = new ServerStores(localPieces, context.directory().connection()::identity,
                network.membership(), network.view(), network.client());
        connectors.put(StoreKind.SERVER, servers);
        this.clouds = new Clouds(context.config().clouds(), stores, context.clock());
        Stream.of(StoreKind.values()).filter(StoreKind::isCloud).forEach(kind -> connectors.put(kind, clouds));
        connectors.put(StoreKind.OBJECT_STORE, clouds);
        this.objectStore = new ObjectStoreSetup(stores, new StoreStates(context.directoryDatabase()), clouds,
                context.config().clouds().objectStore());
        context.health().poll(Topic.OBJECT_STORE, objectStore::check);
        resources.addAll(cloudResources(context, access));
        this.fullNodes = new FullNodeList(context.directory().connection(), network.view().self(),
                context.config().members().urlsFor(context.config().url().getHost()));
        this.members = new DesktopModule(context, stores, fullNodes, network);
        connectors.put(StoreKind.MEMBER, members.relay());
        if (network.isClosed()) {
            peerRoutes.addAll(PieceRoutes.of(localPieces, context.epochs()));
            peerRoutes.add(members.relay().route());
        }
        resources.add(members.resource(access.authenticator()));
    }

    /** Throws {@link IllegalStateException} with a message for the operator if a port cannot be opened. */
    void openMemberPorts(JobRunner jobs) {
        members.start(jobs);
    }

    /** Opens a store of any kind. */
    ByteStore open(StoreAddress address) {
        return connectors.get(address.kind()).open(address);
    }

    /** Opens the object store of the drive. */
    LargeStore openLarge(StoreAddress address) {
        return clouds.openLarge(address);
    }

    ObjectStoreSetup objectStore() {
        return objectStore;
    }

    FullNodeList fullNodes() {
        return fullNodes;
    }

    List<ServerInfo> servers() {
        return servers.servers();
    }

    /** The pieces in this node's own database. */
    PieceTable localPieces() {
        return localPieces;
    }

    /** The routes through which other nodes store pieces on this one and its members; none in an open network. */
    List<PeerRoute> peerRoutes() {
        return peerRoutes;
    }

    /** The JAX-RS resources of {@link apidrive.api.storage}. */
    List<Object> resources() {
        return resources;
    }

    @Override
    public void close() {
        members.close();
        clouds.close();
    }

    private List<Object> cloudResources(NodeContext context, AccessModule access) {
        NodeConfig config = context.config();
        Database directory = context.directoryDatabase();
        ProviderSignIn signIn = new ProviderSignIn(access.authenticator(), clouds,
                new CloudAccounts(directory, stores, context.clock()), new Sessions(directory),
                new LoginThrottle(directory, context.clock()));
        return List.of(new CloudResource(access.authenticator(), stores, clouds),
                new ObjectStoreResource(access.authenticator(), stores, new ObjectStoreSums(directory), objectStore),
                new SignOutLinkResource(access.authenticator(), signIn.sessions()),
                new ProviderListResource(clouds.providers(), config.publicUrl()),
                new ProviderSignInResource(signIn, stores, access.providerSignInSigner(), config.publicUrl()));
    }
}

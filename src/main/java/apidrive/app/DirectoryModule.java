package apidrive.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import apidrive.backup.keys.NodeKeys;
import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Activity;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.DamageWatch;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryCheck;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.DirectoryDisk;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.dumps.LocalDumps;
import apidrive.postgres.admin.DirectoryPlace;
import apidrive.postgres.database.DirectoryAddressRoute;
import apidrive.postgres.database.DirectoryFinder;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.embedded.PageScanJob;
import apidrive.postgres.failover.DirectoryPages;
import apidrive.postgres.failover.ReplicatedDirectory;

/** The part of a node that connects to the directory, and takes its turn at the directory's jobs. */
final class DirectoryModule implements AutoCloseable {
    private final NodeConfig config;
    private final DirectoryLocation location;
    private final DirectoryFinder finder;
    private final NodeKeys keys;
    private final MasterKey masterKey;
    private final KnownDirectory known;
    private final DirectoryConnection connection;
    private final JobLock jobLock;
    private final PageScanJob scan;
    private DirectoryFinder.Peers peers;
    private ReplicatedDirectory group;
    private DirectoryPages pages;

    /** {@code database} is the node's own. */
    DirectoryModule(NodeConfig config, NodeKeys keys, Database database, DirectoryLocation location,
            Activity activity) {
        NodeId self = new PeerTable(database).own().key().id();
        this.keys = keys;
        this.masterKey = keys.master().orElseGet(() -> new MasterKey(Secret.random().getBytes(UTF_8)));
        this.known = new KnownDirectory(database);
        this.config = config;
        this.location = location;
        this.finder = new DirectoryFinder(location, known, new LocalDumps(database), masterKey,
                NodeKeys.startsDrive(config));
        this.connection = new DirectoryConnection(finder, new DirectoryCheck(finder, self, known, masterKey),
                new DamageWatch(cause -> pages.recordDamage(cause)), activity);
        this.scan = new PageScanJob(config.data(), System::nanoTime);
        this.jobLock = new JobLock(connection, self, activity);
    }

    /** Whether this node has the master key. A storage node has not, and never uses the directory. */
    boolean isFullNode() {
        return keys.master().isPresent();
    }

    /** Returns the directory that this node announces; empty on a storage node. */
    Optional<NodeId> served() {
        return known.id().filter(_ -> isFullNode());
    }

    /** A storage node gets a random key that opens nothing, so that it can create the protocols that refuse for it. */
    MasterKey masterKey() {
        return masterKey;
    }

    KnownDirectory known() {
        return known;
    }

    DirectoryConnection connection() {
        return connection;
    }

    JobLock jobLock() {
        return jobLock;
    }

    /** Whether the directory is only on this node's machine, and so is lost with it. */
    boolean isHere() {
        return location.isHere();
    }

    /** Returns the job that knows the directory's disk. {@code own} is the disk of the node {@code self}. */
    DirectoryDisk disk(NodeId self, Disk own) {
        return new DirectoryDisk(connection.database(), connection::isUp, location::host, self.uuid(), own);
    }

    /** Says where the directory is. {@code urls} returns the URL of a node. */
    DirectoryPlace place(Function<NodeId, String> urls) {
        Optional<NodeId> host = location.host().map(NodeId::new);
        return new DirectoryPlace(host, host.map(urls).map(url -> List.of(url.replaceFirst("^https?://", "")))
                .orElseGet(location::databaseServers), location.isInDatabaseOfAnyNode());
    }

    /** Adds the part that needs the peers. Call it once, before the methods below. */
    void connect(Membership members, PeerClient peerClient) {
        peers = new DirectoryFinder.Peers(peerClient, members::contacts);
        group = new ReplicatedDirectory(config,
                new ReplicatedDirectory.Parts(location, connection, members, peerClient, masterKey, scan));
        pages = new DirectoryPages(location, group, scan);
    }

    DirectoryPages pages() {
        return pages;
    }

    /** The servers of an embedded directory that several full nodes share. */
    ReplicatedDirectory group() {
        return group;
    }

    /** The routes that the nodes of a closed network call. */
    List<PeerRoute> routes() {
        if (config.network().isOpen()) {
            return List.of();
        }
        List<PeerRoute> all = new ArrayList<>(group.routes());
        all.add(DirectoryAddressRoute.of(known, keys.master(), connection::isUp, group::addressForPeers));
        return List.copyOf(all);
    }

    /** Returns after the first check of the directory, whatever its result. */
    void start(JobRunner jobs) {
        if (!config.network().isOpen()) {
            finder.setPeers(peers, group::hasMajority);
            group.start();
        }
        connection.start();
        jobs.start(known);
        jobs.start(jobLock);
        jobs.start(scan);
    }

    @Override
    public void close() {
        jobLock.close();
        connection.close();
        group.close();
    }
}

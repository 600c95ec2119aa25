package apidrive.postgres.database;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;

import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.connection.ConnectionQueue;
import apidrive.postgres.embedded.EmbeddedDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the directory is, as far as this machine knows, and the connections to it. The first that applies counts: the
 * setting; the address that a peer or the group of an embedded directory told, in the {@link AddressFile}; a directory
 * on this machine, which is embedded if the node's database is, and otherwise in that database. Nothing here checks
 * the directory: a node does that through {@link apidrive.app.DirectoryModule}. Methods throw
 * {@link IllegalStateException} with a message for the operator. Thread-safe.
 */
public final class DirectoryLocation implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLocation.class);
    private static final Pattern SERVERS = Pattern.compile("jdbc:postgresql://([^/?]+)");
    private static final String IDENTITY = "SELECT FROM directory.identity";
    private static final int CHUNK_CONNECTIONS = 2;  // of a shared pool, which requests for names cannot occupy

    enum Kind { CONFIGURED, FROM_PEER, EMBEDDED, NODE_DATABASE }

    /** {@code told} is present for {@link Kind#FROM_PEER}. */
    private record Place(Kind kind, ConnectionPools pools, Optional<DirectoryAddress> told) {
    }

    private final NodeConfig config;
    private final ConnectionPools own;
    private final AddressFile addressFile;
    private final DirectoryPort port;
    private final Optional<EmbeddedDirectory> embedded;
    private final boolean isCommand;
    private final ConnectionQueue nodePoolQueue;
    private final ConnectionQueue directoryPoolQueue;
    private volatile Optional<Place> place = Optional.empty();
    private volatile NodeKey nodeKey;
    private boolean isClosed;

    /**
     * @param own       the node's database
     * @param isCommand whether the node may be running in another process
     */
    public DirectoryLocation(NodeConfig config, ConnectionPools own, boolean isEmbedded, boolean isCommand) {
        this.config = config;
        this.own = own;
        this.addressFile = new AddressFile(config.data());
        this.port = new DirectoryPort(config, this::nodeKey);
        this.embedded = isEmbedded ? Optional.of(new EmbeddedDirectory(config.data())) : Optional.empty();
        this.isCommand = isCommand;
        this.nodePoolQueue = new ConnectionQueue(config.postgres().pool() - CHUNK_CONNECTIONS);
        this.directoryPoolQueue = new ConnectionQueue(config.directory().pool());
    }

    /** Returns how the place in use was found, at once; empty if there is none. */
    Optional<Kind> kind() {
        return place.map(Place::kind);
    }

    /** Returns the queue for the pool in use, at once. */
    ConnectionQueue queue() {
        return kind().equals(Optional.of(Kind.NODE_DATABASE)) ? nodePoolQueue : directoryPoolQueue;
    }

    /** Returns the node on whose machine the directory is; empty for a database of its own, or if unknown. */
    public Optional<UUID> host() {
        return kind().flatMap(kind -> switch (kind) {
            case CONFIGURED -> Optional.empty();
            case FROM_PEER -> told().flatMap(DirectoryAddress::host);
            case EMBEDDED, NODE_DATABASE -> self();
        });
    }

    /** Whether the directory shares the external database of this node or of a peer. Never waits. */
    public boolean isInDatabaseOfAnyNode() {
        return host().isPresent() && group().isEmpty() && !kind().equals(Optional.of(Kind.EMBEDDED));
    }

    /** Returns the group of nodes that replicate the embedded directory in use. Never waits. */
    public Optional<UUID> group() {
        return told().flatMap(DirectoryAddress::groupId);
    }

    /** Returns the {@link #group}; while no place is known, that of the data on this machine. */
    public Optional<UUID> groupToJoin() {
        return place.isPresent() ? group() : embedded.flatMap(EmbeddedDirectory::group);
    }

    /** Whether the settings let this machine run an embedded directory, or a standby of one. */
    public boolean canEmbed() {
        return embedded.isPresent();
    }

    public DirectoryPort port() {
        return port;
    }

    /** Returns the servers in the URL of the directory's database, each as host and port. Never waits. */
    public List<String> databaseServers() {
        return place.flatMap(known -> known.pools().address()).map(jdbc -> SERVERS.matcher(jdbc.url()))
                .filter(Matcher::lookingAt).map(url -> List.of(url.group(1).split(","))).orElse(List.of());
    }

    public synchronized boolean isKnown() {
        return place.isPresent() || refresh();
    }

    /** Whether the directory is on this machine, and so is lost with it. */
    public boolean isHere() {
        return (isCommand ? isKnown() : place.isPresent())
                && kind().filter(kind -> kind == Kind.EMBEDDED || kind == Kind.NODE_DATABASE).isPresent();
    }

    /** Returns the pools. Waits while the place changes. */
    synchronized ConnectionPools pools() {
        if (!isKnown()) {
            throw new IllegalStateException("This node does not know where the directory is. Start it once while "
                    + "another server runs, or set APIDRIVE_DIRECTORY_JDBC_URL.");
        }
        return place.orElseThrow().pools();
    }

    public Database database() {
        return Database.of(() -> pools().runner().getConnection());
    }

    /** See {@link ConnectionPools#asOwner}. */
    public <T> T asOwner(Function<DataSource, T> work) {
        return pools().asOwner(work);
    }

    /** See {@link apidrive.common.sql.Migrations#migrate}. */
    public int migrate() {
        return pools().migrate(Schema.DIRECTORY);
    }

    /**
     * Looks at the files of this machine again, which a command may have changed; returns whether the place is new.
     */
    public synchronized boolean refresh() {
        Optional<DirectoryAddress> saved = addressFile.read();
        if (config.directory().jdbc().isEmpty() && saved.isPresent()) {
            embedded.ifPresent(EmbeddedDirectory::close);
            return !isInGroupOf(saved.get()) && use(Kind.FROM_PEER, nearest(saved.get()), saved);
        }
        return (config.directory().jdbc().isPresent() || existsHere()) && createHere();
    }

    /**
     * Uses the configured directory, or else the one on this machine, which may be new and empty. Returns whether the
     * place is new. Later starts prefer a peer's address until {@link #keepHere}.
     */
    public synchronized boolean createHere() {
        requireOpen();
        if (config.directory().jdbc().isPresent()) {
            return use(Kind.CONFIGURED, config.directory().jdbc().get(), Optional.empty());
        }
        if (embedded.isPresent()) {
            return use(Kind.EMBEDDED, isCommand ? embedded.get().attach() : embedded.get().start(), Optional.empty());
        }
        return !kind().equals(Optional.of(Kind.NODE_DATABASE))
                && switchTo(new Place(Kind.NODE_DATABASE, own, Optional.empty()));
    }

    /** Forgets the address that a peer told. */
    public synchronized void keepHere() {
        addressFile.delete();
    }

    /** Saves and uses an address that a peer told, unless it leads here; returns whether the place is new. */
    synchronized boolean moveTo(DirectoryAddress address) {
        if (address.host().equals(self()) || isInGroupOf(address) || addressFile.read().equals(Optional.of(address))) {
            return false;
        }
        addressFile.save(address);
        return refresh();
    }

    /**
     * Uses the new primary or the new passwords of this node's group at once, and saves them for commands and the next
     * start. Ignores the address of another group.
     */
    public synchronized void follow(DirectoryAddress address) {
        if (isClosed || isKnown() && !isInGroupOf(address) || told().equals(Optional.of(address))) {
            return;
        }
        Optional<ConnectionPools> old = place.map(Place::pools);
        place = Optional.of(new Place(Kind.FROM_PEER, newPools(nearest(address)), Optional.of(address)));
        old.ifPresent(pools -> Threads.start("apidrive-directory-close", () -> {  // a dead server takes seconds
            pools.awaitIdle();
            pools.close();
        }));
        addressFile.save(address);
    }

    /**
     * If the directory in use is that of a lone node, lets {@code founder} give it to a group and return its new
     * address. Requests wait meanwhile.
     */
    public synchronized void share(Function<EmbeddedDirectory, DirectoryAddress> founder) {
        embedded().ifPresent(server -> {
            pools().awaitIdle();
            DirectoryAddress address = founder.apply(server);
            use(Kind.FROM_PEER, nearest(address), Optional.of(address));
            addressFile.save(address);
        });
    }

    /**
     * Returns the address for another full node; empty if the container does not tell it, or if an embedded directory
     * is yet to be {@linkplain #share shared}. Of a DBA's roles, only the one without privileges is passed on.
     */
    public synchronized Optional<DirectoryAddress> addressForPeers() {
        Optional<NodeConfig.Jdbc> external = pools().address()
                .map(jdbc -> new NodeConfig.Jdbc(port.forOtherMachines(jdbc.url()), jdbc.runner(), jdbc.runner()));
        return switch (kind().orElseThrow()) {
            case CONFIGURED, NODE_DATABASE ->
                    external.map(jdbc -> new DirectoryAddress(jdbc, host(), Optional.empty()));
            case FROM_PEER, EMBEDDED -> told();
        };
    }

    /** Calls {@link ConnectionPools#awaitIdle}; true at once while there are no pools. */
    boolean awaitIdle() {
        return place.map(known -> known.pools().awaitIdle()).orElse(true);
    }

    /** Returns the embedded directory if it is the one in use. */
    public Optional<EmbeddedDirectory> embedded() {
        return embedded.filter(_ -> isKnown() && kind().orElseThrow() == Kind.EMBEDDED);
    }

    /** Renames this machine's folder of a group, or one that it has kept from before the directory moved away. */
    public synchronized void setReplacedAside() {
        boolean isElsewhere = kind().equals(Optional.of(Kind.FROM_PEER));
        embedded.filter(files -> files.group().isPresent() || isElsewhere && files.exists())
                .ifPresent(EmbeddedDirectory::setAside);
    }

    /** Deletes the directory on this machine. */
    synchronized void deleteHere() {
        closePlace();
        embedded.ifPresentOrElse(EmbeddedDirectory::delete, () -> own.asOwner(owner ->
                new Database(owner).update("DROP SCHEMA directory CASCADE")));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closePlace();
        embedded.ifPresent(EmbeddedDirectory::close);
    }

    private Optional<DirectoryAddress> told() {
        return place.flatMap(Place::told);
    }

    /** Within its group, a node takes the address only from Raft's record: a peer's or a saved one may be older. */
    private boolean isInGroupOf(DirectoryAddress address) {
        return group().isPresent() && group().equals(address.groupId());
    }

    /** A node reaches its own server on loopback, because its public name may lead to a proxy without that port. */
    private NodeConfig.Jdbc nearest(DirectoryAddress address) {
        NodeConfig.Jdbc jdbc = address.jdbc();
        return address.group().isEmpty() || !address.host().equals(self()) ? jdbc
                : new NodeConfig.Jdbc(port.forThisMachine(jdbc.url()), jdbc.runner(), jdbc.owner());
    }

    private boolean existsHere() {
        if (embedded.isPresent()) {
            return embedded.get().exists() && embedded.get().group().isEmpty();
        }
        Database database = new Database(own.runner());
        try {
            return Schema.DIRECTORY.existsIn(database) && database.first(IDENTITY, _ -> true).isPresent();
        } catch (SqlFailure failure) {
            if (failure.isOutage()) {
                throw failure;
            }
            return !failure.is(SqlFailure.UNDEFINED_TABLE);  // a new role gets its privileges from the migration
        }
    }

    private boolean use(Kind kind, NodeConfig.Jdbc jdbc, Optional<DirectoryAddress> told) {
        requireOpen();
        if (place.filter(old -> old.kind() == kind && old.told().equals(told)
                && old.pools().address().equals(Optional.of(jdbc))).isPresent()) {
            return false;
        }
        if (kind != Kind.EMBEDDED) {
            LOG.info("directory {} as {}", jdbc.url().replaceAll("\\?.*", ""), jdbc.runner());
        }
        return switchTo(new Place(kind, newPools(jdbc), told));
    }

    private ConnectionPools newPools(NodeConfig.Jdbc jdbc) {
        return ConnectionPools.ofDirectory(jdbc, config.directory().pool());
    }

    private boolean switchTo(Place next) {
        Optional<ConnectionPools> old = place.map(Place::pools).filter(pools -> pools != own);
        old.ifPresent(ConnectionPools::awaitIdle);
        place = Optional.of(next);
        old.ifPresent(ConnectionPools::close);
        return true;
    }

    private void closePlace() {
        place.map(Place::pools).filter(pools -> pools != own).ifPresent(ConnectionPools::close);
        place = Optional.empty();
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the node has stopped");
        }
    }

    private Optional<UUID> self() {
        return Optional.of(nodeKey().id().uuid());
    }

    /** Read once, so that a failover does not depend on the node's own database. */
    private NodeKey nodeKey() {
        if (nodeKey == null) {
            nodeKey = new PeerTable(new Database(own.runner())).own().key();
        }
        return nodeKey;
    }
}

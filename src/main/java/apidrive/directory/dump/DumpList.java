package apidrive.directory.dump;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;

/**
 * The newest dumps of the directories in a closed network. A node that stores a dump notifies all others, and each
 * remembers the last three of each directory, so that a new server can find them when that node is lost. A dump with a
 * higher epoch is newer, whatever its time. All callers have the network's key. Thread-safe.
 */
public final class DumpList implements PeerRoute {
    private static final String PATH = "/api/peer/directory-dumps";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 65_536;
    private static final String ADD = """
            INSERT INTO apidrive.directory_dump (root, node, epoch, url, stored_at) VALUES (?, ?, ?, ?, ?)
                ON CONFLICT DO NOTHING""";
    private static final String DELETE_OLD = """
            DELETE FROM apidrive.directory_dump WHERE root IN (
                SELECT root FROM apidrive.directory_dump WHERE node = ?
                 ORDER BY epoch DESC, stored_at DESC OFFSET 3)""";
    private static final String ALL = """
            SELECT root, node, epoch, url, stored_at FROM apidrive.directory_dump ORDER BY stored_at DESC LIMIT 100""";
    private static final String NEWEST = "SELECT max(stored_at) FROM apidrive.directory_dump WHERE node = ?";
    private static final String EPOCH = "SELECT epoch FROM apidrive.node";

    /**
     * A dump that is stored as an object.
     *
     * @param url of the node that had the directory
     */
    public record Stored(ChunkId root, UUID node, long epoch, String url, Instant at) {
        private Document document() {
            return new Document().with("Root", root).with("Node", node.toString()).with("Epoch", epoch)
                    .with("Url", url).with("StoredAt", at.toString());
        }

        private static Stored of(Document document) {
            return new Stored(document.id("Root").orElseThrow(() -> MALFORMED.because("Root is missing")),
                    document.id("Node").orElseThrow(() -> MALFORMED.because("Node is missing")).uuid(),
                    document.number("Epoch").orElse(0L), document.text("Url").orElse(""),
                    document.text("StoredAt").map(Instant::parse).orElse(Instant.EPOCH));
        }
    }

    private final Database database;
    private final ClusterView network;
    private final PeerClient client;

    public DumpList(Database database, ClusterView network, PeerClient client) {
        this.database = database;
        this.network = network;
        this.client = client;
    }

    /** Asks a node, which need not know the caller, for the dumps that it remembers, the newest first. */
    public static List<Stored> fetch(PeerClient client, URI node) {
        byte[] answer = client.call(node, PATH, Format.BSON.write(new Document()), TIMEOUT, MAX_BYTES);
        return Format.BSON.readDocument(answer).get("Dumps", List.class).orElse(List.of()).stream()
                .map(dump -> Stored.of((Document) dump)).toList();
    }

    /** Asks a peer whether this node has been replaced by one that was restored from its dump. */
    public boolean knowsSuccessor(NodeId peer) {
        long own = epoch();
        return fetch(client, network.url(peer).orElseThrow()).stream()
                .anyMatch(dump -> dump.node().equals(network.self().uuid()) && dump.epoch() > own);
    }

    /** Returns the time of the newest dump that this node stored; empty if it stored none. */
    public Optional<Instant> lastStoredAt() {
        return database.first(NEWEST, row -> Instants.nullable(row, 1), network.self().uuid()).orElseThrow();
    }

    /** Whether no peer is reachable. */
    boolean isAlone() {
        return network.reachable().isEmpty();
    }

    /** Records a dump and announces it to all reachable peers. Other peers learn only of later dumps. */
    void add(ChunkId root, URI ownUrl, Instant at) {
        Stored dump = new Stored(root, network.self().uuid(), epoch(), ownUrl.toString(), at);
        save(dump);
        network.reachable().forEach(node -> network.url(node).ifPresent(url -> client.send(node, url, PATH,
                List.of(ByteBuffer.wrap(Format.BSON.write(dump.document()))), TIMEOUT, MAX_BYTES)));
    }

    private long epoch() {
        return database.first(EPOCH, row -> row.getLong(1)).orElseThrow();
    }

    private void save(Stored dump) {
        database.inTransaction(connection -> {
            Sql.run(connection, ADD, dump.root().uuid(), dump.node(), dump.epoch(), dump.url(), dump.at());
            return Sql.run(connection, DELETE_OLD, dump.node());
        });
    }

    @Override
    public String path() {
        return PATH;
    }

    @Override
    public boolean isForMembers() {
        return false;
    }

    @Override
    public int maxBytes() {
        return MAX_BYTES;
    }

    /** Records the dump in the body, if there is one, and returns all known dumps. */
    @Override
    public List<ByteBuffer> handle(NodeId sender, byte[] body) {
        Document request = Format.BSON.readDocument(body);
        if (!request.members().isEmpty()) {
            save(Stored.of(request));
        }
        List<Document> dumps = database.rows(ALL, row -> new Stored(new ChunkId(row.getObject(1, UUID.class)),
                row.getObject(2, UUID.class), row.getLong(3), row.getString(4), Instants.instant(row, 5)).document());
        return List.of(ByteBuffer.wrap(Format.BSON.write(new Document().with("Dumps", dumps))));
    }
}

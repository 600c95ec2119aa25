package apidrive.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import apidrive.common.placement.Placement;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.NodeId;

/** Fake servers that act as a network: each sends new chunks to their replicas, and fetches chunks from the others. */
public final class FakeNetwork implements AutoCloseable {
    static final int COPIES = 3;

    /** The servers, in the order of {@code GET servers}. */
    public final List<FakeServer> servers = new ArrayList<>();
    /** The Copies and Ack fields of every store request. */
    public final Queue<String> writeConcerns = new ConcurrentLinkedQueue<>();

    private final Map<NodeId, FakeServer> byId = new LinkedHashMap<>();
    private final Set<FakeServer> dead = ConcurrentHashMap.newKeySet();
    private final String name;

    public FakeNetwork(String name, int size) {
        this.name = name;
        for (int i = 0; i < size; i++) {
            FakeServer server = FakeServer.start().in(this);
            servers.add(server);
            byId.put(NodeId.of(Digest.of((name + i).getBytes(StandardCharsets.US_ASCII)).bytes()), server);
        }
    }

    /** Stops a server. The list of servers shows it as dead only if {@code isKnown} is set. */
    public void kill(FakeServer server, boolean isKnown) {
        server.close();
        server.chunks.clear();
        if (isKnown) {
            dead.add(server);
        }
    }

    /** Copies every chunk to its current replicas. */
    public void heal() {
        for (FakeServer from : List.copyOf(servers)) {
            from.chunks.forEach((id, data) ->
                    ranking(id).stream().limit(COPIES).forEach(to -> to.chunks.put(id, data)));
        }
    }

    /** The ranking that a client should compute. */
    public List<FakeServer> ranking(ChunkId id) {
        List<Placement.Server> alive = new ArrayList<>();
        byId.forEach((node, server) -> {
            if (!dead.contains(server)) {
                alive.add(new Placement.Server(node, zone(server), 100));
            }
        });
        Placement placement = Placement.of(Placement.DEFAULT_BITS, alive);
        return placement.ranking(placement.partition(id)).stream().map(byId::get).toList();
    }

    Document info() {
        return new Document().with("Network", name).with("PartitionBits", Placement.DEFAULT_BITS)
                .with("Copies", COPIES)
                .with("Ack", 2).with("Closed", false);
    }

    List<Document> list() {
        List<Document> list = new ArrayList<>();
        byId.forEach((node, server) -> list.add(new Document().with("Id", node.toString()).with("Url", server.url())
                .with("Zone", zone(server)).with("State", dead.contains(server) ? "dead" : "active")
                .with("Weight", 100)));
        return list;
    }

    void replicate(ChunkId id, byte[] data, DriveRequest request) {
        writeConcerns.add(request.copies() + "/" + request.ack());
        ranking(id).stream().limit(request.copies() == null ? COPIES : request.copies())
                .forEach(to -> to.chunks.put(id, data));
    }

    List<String> replicas(ChunkId id) {
        return servers.stream().filter(server -> server.chunks.containsKey(id)).map(FakeServer::url).toList();
    }

    /** Returns the bytes of a chunk; null if no server has it. */
    public byte[] find(ChunkId id) {
        return servers.stream().map(server -> server.chunks.get(id)).filter(data -> data != null)
                .findAny().orElse(null);
    }

    @Override
    public void close() {
        servers.forEach(FakeServer::close);
    }

    private String zone(FakeServer server) {
        return "zone-" + servers.indexOf(server) % 3;
    }
}

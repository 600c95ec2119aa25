package apidrive.bench.contender;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Server;
import apidrive.common.placement.Placement;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;

/**
 * Stores chunks as a client that knows the server list does: it computes each id and sends the chunk to its first
 * replica. A single node counts as a list of one, so the client does the same work in the baseline.
 */
public final class DirectStore implements Contender {
    private final String name;
    private final List<NodeHost> listed;
    private final int clients;
    private final Map<NodeId, NodeHost> hosts = new HashMap<>();
    private Placement placement;

    /** {@code listed} must be all nodes of one network. */
    public DirectStore(String name, List<NodeHost> listed, int clients) {
        this.name = name;
        this.listed = listed;
        this.clients = clients;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int clients() {
        return clients;
    }

    /** Reads the server list; all nodes must have joined by now. */
    @Override
    public void prepare() throws Exception {
        Map<Integer, NodeHost> ports = new HashMap<>();
        for (NodeHost host : listed) {
            ports.put(host.port(), host);
        }
        List<Placement.Server> servers = new ArrayList<>();
        for (Document server : list()) {
            NodeId id = server.text("Id").flatMap(NodeId::parse).orElseThrow();
            int port = server.text("Url").map(URI::create).orElseThrow().getPort();
            // A single node need not know its own address.
            hosts.put(id, listed.size() == 1 ? listed.get(0) : ports.get(port));
            double weight = server.get("Weight", Number.class).orElseThrow().doubleValue();
            servers.add(new Placement.Server(id, server.text("Zone").orElseThrow(), weight));
        }
        placement = Placement.of(Placement.DEFAULT_BITS, servers);
    }

    @Override
    public List<Server> servers() throws Exception {
        return NodeHost.servers(listed);
    }

    @Override
    public Worker worker(int number) throws Exception {
        byte[] request = HttpConnection.request(NodeStore.Encoding.RAW.method, NodeStore.Encoding.RAW.path,
                NodeStore.Encoding.RAW.type, new byte[RandomBlock.BYTES]);
        int bodyAt = request.length - RandomBlock.BYTES;
        RandomBlock block = new RandomBlock(request, bodyAt);
        Map<NodeId, HttpConnection> connections = new HashMap<>();
        for (Map.Entry<NodeId, NodeHost> host : hosts.entrySet()) {
            connections.put(host.getKey(), host.getValue().connect());
        }
        return new Worker() {
            @Override
            public int exchange() throws Exception {
                block.next();
                Digest digest = Digest.of(request, bodyAt, RandomBlock.BYTES);
                HttpConnection connection = connections.get(placement.replicas(ChunkId.of(digest), 1).get(0));
                connection.exchange(request);
                NodeStore.requireDigest(connection.body(), digest);
                return 1;
            }

            @Override
            public void close() throws Exception {
                for (HttpConnection connection : connections.values()) {
                    connection.close();
                }
            }
        };
    }

    private List<Document> list() throws Exception {
        try (HttpConnection connection = listed.get(0).connect()) {
            connection.exchange(NodeNetwork.SERVERS);
            return Format.JSON.readDocuments(connection.body());
        }
    }
}

package apidrive.bench.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.Lazy;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.NodeStore;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * A node of this run.
 *
 * @param label  its name in the table
 * @param server its process
 * @param clear  deletes its chunks
 */
public record NodeHost(String label, Lazy<Server> server, Contender.Cleanup clear) {
    private static final int FILL_BATCH = 64;

    public NodeHost(String label, Lazy<Server> server) {
        this(label, server, () -> { });
    }

    /** Returns the servers of these nodes, starting them if necessary. */
    public static List<Server> servers(List<NodeHost> hosts) throws Exception {
        List<Server> servers = new ArrayList<>();
        for (NodeHost host : hosts) {
            servers.add(host.server().get());
        }
        return servers;
    }

    public int port() throws Exception {
        return server.get().port();
    }

    public HttpConnection connect() throws Exception {
        return new HttpConnection(port());
    }

    /** Stores {@code count} new chunks and returns their ids. */
    public List<ChunkId> fill(int count) throws Exception {
        List<ChunkId> ids = new ArrayList<>();
        RandomBlock block = new RandomBlock();
        try (HttpConnection connection = connect()) {
            while (ids.size() < count) {
                List<byte[]> batch = new ArrayList<>();
                while (batch.size() < FILL_BATCH && ids.size() < count) {
                    byte[] bytes = block.next().clone();
                    ids.add(Chunk.of(bytes).id());
                    batch.add(bytes);
                }
                storeAll(connection, batch);
            }
        }
        return ids;
    }

    /** Stores chunks in one exchange; throws when any was refused. */
    public static void storeAll(HttpConnection connection, List<byte[]> chunks) throws IOException {
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        for (byte[] chunk : chunks) {
            Format.BSON.write(new Document().with("Data", chunk), requests);
        }
        connection.exchange(HttpConnection.request("POST", "/api/drive/batch/store", Format.BSON_TYPE,
                requests.toByteArray()));
        NodeStore.requireStored(connection.body(), chunks.size());
    }
}

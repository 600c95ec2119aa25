package apidrive.bench.contender;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.bench.Lazy;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Server;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Format;

/** Retrieves chunks in random order through a node's HTTP API, with one connection per client. */
public final class NodeRetrieve implements Contender {
    /** The route and format of the requests. */
    public enum Encoding {
        RAW("GET /api/drive/chunk/{id}", 0),
        BSON("POST /api/drive/retrieve, application/bson", 19);  // bytes before the data: see the BSON test vectors

        final String title;
        final int dataOffset;

        Encoding(String title, int dataOffset) {
            this.title = title;
            this.dataOffset = dataOffset;
        }
    }

    private static final int SAMPLE = 64;  // one digest is checked per this many exchanges

    private final Encoding encoding;
    private final String condition;
    private final NodeHost host;
    private final int clients;
    private final Lazy<List<ChunkId>> ids;

    /** {@code condition} says where the bytes come from. */
    public NodeRetrieve(Encoding encoding, String condition, NodeHost host, int clients, Lazy<List<ChunkId>> ids) {
        this.encoding = encoding;
        this.condition = condition;
        this.host = host;
        this.clients = clients;
        this.ids = ids;
    }

    @Override
    public String name() {
        return host.label() + ": " + encoding.title + ", " + condition;
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void prepare() throws Exception {
        host.server().get();
        ids.get();
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(host.server().get());
    }

    @Override
    public Worker worker(int number) throws Exception {
        HttpConnection connection = host.connect();
        List<ChunkId> all = ids.get();
        return new Worker() {
            private int exchanges;

            @Override
            public int exchange() throws IOException {
                ChunkId id = all.get(ThreadLocalRandom.current().nextInt(all.size()));
                connection.exchange(request(id));
                check(id);
                return 1;
            }

            private void check(ChunkId id) {
                if (connection.bodyLength() != wholeLength()) {
                    throw new IllegalStateException("an answer of " + connection.bodyLength() + " bytes");
                }
                if (exchanges++ % SAMPLE == 0
                        && !Chunk.of(connection.body(encoding.dataOffset, RandomBlock.BYTES)).id().equals(id)) {
                    throw new IllegalStateException("wrong bytes for " + id);
                }
            }

            @Override
            public void close() throws IOException {
                connection.close();
            }
        };
    }

    private byte[] request(ChunkId id) {
        if (encoding == Encoding.RAW) {
            return HttpConnection.get("/api/drive/chunk/" + id);
        }
        byte[] body = ByteBuffer.allocate(30).order(ByteOrder.LITTLE_ENDIAN).putInt(30).put((byte) 5).put((byte) 'I')
                .put((byte) 'd').put((byte) 0).putInt(ChunkId.BYTES).put((byte) 4).put(id.toDotNet()).array();
        return HttpConnection.request("POST", "/api/drive/retrieve", Format.BSON_TYPE, body);
    }

    private int wholeLength() {
        return encoding == Encoding.RAW ? RandomBlock.BYTES : encoding.dataOffset + RandomBlock.BYTES + 1;
    }
}

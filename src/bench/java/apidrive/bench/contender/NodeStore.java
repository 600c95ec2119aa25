package apidrive.bench.contender;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Server;
import apidrive.common.wire.BsonSequence;
import apidrive.common.wire.Digest;

/** Stores chunks through a node's HTTP API, with one connection per client. */
public final class NodeStore implements Contender {
    /** The route and format of the requests. */
    public enum Encoding {
        RAW("PUT", "/api/drive/chunk", "application/octet-stream", 1),
        BSON("POST", "/api/drive/store", "application/bson", 1),
        JSON("POST", "/api/drive/store", "application/json", 1),
        BATCH("POST", "/api/drive/batch/store", "application/bson", 64);

        final String method;
        final String path;
        final String type;
        public final int chunks;

        Encoding(String method, String path, String type, int chunks) {
            this.method = method;
            this.path = path;
            this.type = type;
            this.chunks = chunks;
        }
    }

    private static final int SAMPLE = 64;  // one digest is checked per this many exchanges
    private static final byte[] BSON_HEAD = ByteBuffer.allocate(15).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(RandomBlock.BYTES + 16).put((byte) 5).put("Data\0".getBytes(StandardCharsets.US_ASCII))
            .putInt(RandomBlock.BYTES).put((byte) 0).array();
    private static final int BSON_BYTES = BSON_HEAD.length + RandomBlock.BYTES + 1;
    private static final byte[] JSON_HEAD = "{\"Data\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] JSON_END = "\"}".getBytes(StandardCharsets.US_ASCII);
    private static final int BASE64_BYTES = (RandomBlock.BYTES + 2) / 3 * 4;
    private static final int MAX_RESULT_BYTES = 4_096;

    private final Encoding encoding;
    private final NodeHost host;
    private final int clients;

    public NodeStore(Encoding encoding, NodeHost host, int clients) {
        this.encoding = encoding;
        this.host = host;
        this.clients = clients;
    }

    @Override
    public String name() {
        return host.label() + ": " + encoding.method + " " + encoding.path + ", "
                + (encoding == Encoding.BATCH ? encoding.chunks + " chunks per request" : encoding.type);
    }

    @Override
    public int clients() {
        return clients;
    }

    @Override
    public void cleanUp() throws Exception {
        host.clear().run();
    }

    @Override
    public void prepare() throws Exception {
        host.server().get();
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(host.server().get());
    }

    @Override
    public Worker worker(int number) throws Exception {
        HttpConnection connection = host.connect();
        return encoding == Encoding.JSON ? new JsonWorker(connection) : new BinaryWorker(connection, encoding);
    }

    /** Throws unless the answer to a batch confirms this number of chunks. */
    public static void requireStored(byte[] answer, int chunks) {
        BsonSequence results = new BsonSequence(new ByteArrayInputStream(answer), MAX_RESULT_BYTES);
        int stored = 0;
        for (Optional<byte[]> next = results.next(); next.isPresent(); next = results.next()) {
            stored += new String(next.get(), StandardCharsets.ISO_8859_1).contains("ExpiresAt") ? 1 : 0;
        }
        if (stored != chunks) {
            throw new IllegalStateException("stored " + stored + " of " + chunks + " chunks");
        }
    }

    /** Throws unless the answer to a store names this digest. */
    static void requireDigest(byte[] answer, Digest digest) {
        if (!new String(answer, StandardCharsets.ISO_8859_1).contains(digest.toString())) {
            throw new IllegalStateException("the answer lacks the digest " + digest);
        }
    }

    private abstract static class StoreWorker implements Worker {
        final HttpConnection connection;
        private int exchanges;

        StoreWorker(HttpConnection connection) {
            this.connection = connection;
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }

        /** Checks the digest in a sample of the answers; the connection has checked status and length. */
        void check(byte[] bytes, int offset) {
            if (exchanges++ % SAMPLE == 0) {
                requireDigest(connection.body(), Digest.of(bytes, offset, RandomBlock.BYTES));
            }
        }
    }

    /** Sends raw blocks, or one BSON document per block. */
    private static final class BinaryWorker extends StoreWorker {
        private final byte[] request;
        private final RandomBlock[] blocks;
        private final int first;

        BinaryWorker(HttpConnection connection, Encoding encoding) {
            super(connection);
            int wrapped = encoding == Encoding.RAW ? RandomBlock.BYTES : BSON_BYTES;
            int dataOffset = encoding == Encoding.RAW ? 0 : BSON_HEAD.length;
            request = HttpConnection.request(encoding.method, encoding.path, encoding.type,
                    new byte[encoding.chunks * wrapped]);
            first = request.length - encoding.chunks * wrapped + dataOffset;
            blocks = new RandomBlock[encoding.chunks];
            for (int i = 0; i < encoding.chunks; i++) {
                int at = first + i * wrapped;
                System.arraycopy(BSON_HEAD, 0, request, at - dataOffset, dataOffset);
                blocks[i] = new RandomBlock(request, at);
            }
        }

        @Override
        public int exchange() throws IOException {
            for (RandomBlock block : blocks) {
                block.next();
            }
            connection.exchange(request);
            check(request, first);
            if (blocks.length > 1) {
                requireStored(connection.body(), blocks.length);
            }
            return blocks.length;
        }
    }

    private static final class JsonWorker extends StoreWorker {
        private final RandomBlock block = new RandomBlock();
        private final byte[] request;
        private final ByteBuffer text;

        JsonWorker(HttpConnection connection) {
            super(connection);
            byte[] body = Arrays.copyOf(JSON_HEAD, JSON_HEAD.length + BASE64_BYTES + JSON_END.length);
            System.arraycopy(JSON_END, 0, body, JSON_HEAD.length + BASE64_BYTES, JSON_END.length);
            request = HttpConnection.request(Encoding.JSON.method, Encoding.JSON.path, Encoding.JSON.type, body);
            text = ByteBuffer.wrap(request, request.length - body.length + JSON_HEAD.length, BASE64_BYTES);
        }

        @Override
        public int exchange() throws IOException {
            byte[] bytes = block.next();
            text.duplicate().put(Base64.getEncoder().encode(bytes));
            connection.exchange(request);
            check(bytes, 0);
            return 1;
        }
    }
}

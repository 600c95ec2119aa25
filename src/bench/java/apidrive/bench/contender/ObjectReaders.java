package apidrive.bench.contender;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.bench.Lazy;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Server;

/** Reads ranges of one object with many concurrent clients, like viewers of one video. */
public final class ObjectReaders implements Contender {
    /** Concurrent readers. */
    private static final int READERS = 100;
    private static final int RANGE_BYTES = 1 << 20;

    private final int mebibytes;
    private final NodeHost node;
    private final Lazy<String> objectPath;

    public ObjectReaders(int mebibytes, NodeHost node, Lazy<String> objectPath) {
        this.mebibytes = mebibytes;
        this.node = node;
        this.objectPath = objectPath;
    }

    @Override
    public String name() {
        return "object: GET of ranges of 1 MiB, " + READERS + " readers";
    }

    @Override
    public int clients() {
        return READERS;
    }

    @Override
    public void prepare() throws Exception {
        objectPath.get();
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(node.server().get());
    }

    @Override
    public Worker worker(int number) throws Exception {
        HttpConnection connection = node.connect();
        String path = objectPath.get();
        return new Worker() {
            @Override
            public int exchange() throws IOException {
                long from = (long) ThreadLocalRandom.current().nextInt(mebibytes) * RANGE_BYTES;
                connection.exchange(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nRange: bytes=" + from + "-"
                        + (from + RANGE_BYTES - 1)
                        + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                if (connection.bodyLength() != RANGE_BYTES) {
                    throw new IllegalStateException("a part of " + connection.bodyLength() + " bytes");
                }
                return ObjectTransfer.CHUNKS_PER_MIB;
            }

            @Override
            public void close() throws IOException {
                connection.close();
            }
        };
    }
}

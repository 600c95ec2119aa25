package apidrive.bench.contender;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;

import apidrive.bench.Lazy;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.Server;

/** Uploads or downloads an object as one stream. Uploads generate their bytes; downloads count them. */
public final class ObjectTransfer implements Contender {
    private static final String PATH = "/api/drive/object";
    public static final int CHUNKS_PER_MIB = 16;
    private static final int BLOCKS_AT_ONCE = 16;  // used in rotation, so that none changes while it is sent
    private static final int CREATED = 201;

    private final int mebibytes;
    private final NodeHost node;
    private final Lazy<String> objectPath;

    private ObjectTransfer(int mebibytes, NodeHost node, Lazy<String> objectPath) {
        this.mebibytes = mebibytes;
        this.node = node;
        this.objectPath = objectPath;
    }

    /** Uploads a new object in each turn, and empties the node afterwards. */
    public static ObjectTransfer put(int mebibytes, NodeHost node) {
        return new ObjectTransfer(mebibytes, node, null);
    }

    /** Downloads the same object in each turn. */
    public static ObjectTransfer get(int mebibytes, NodeHost node, Lazy<String> objectPath) {
        return new ObjectTransfer(mebibytes, node, objectPath);
    }

    @Override
    public String name() {
        return "object: " + (objectPath == null ? "PUT" : "GET") + " of " + mebibytes + " MiB, one stream";
    }

    @Override
    public int clients() {
        return 1;
    }

    @Override
    public void prepare() throws Exception {
        node.server().get();
        if (objectPath != null) {
            objectPath.get();
        }
    }

    @Override
    public List<Server> servers() throws Exception {
        return List.of(node.server().get());
    }

    @Override
    public boolean isSingleExchange() {
        return true;
    }

    @Override
    public Worker worker(int number) {
        return () -> {
            if (objectPath == null) {
                store(node.port(), mebibytes);
            } else {
                fetch(node.port(), objectPath.get(), mebibytes);
            }
            return mebibytes * CHUNKS_PER_MIB;
        };
    }

    @Override
    public void cleanUp() throws Exception {
        node.clear().run();
    }

    /** Uploads a new object and returns its path. */
    public static String store(int port, int mebibytes) throws IOException {
        HttpURLConnection connection = open(port, PATH);
        connection.setRequestMethod("PUT");
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(bytes(mebibytes));
        RandomBlock[] blocks = new RandomBlock[BLOCKS_AT_ONCE];
        try (OutputStream out = connection.getOutputStream()) {
            for (int i = 0; i < mebibytes * CHUNKS_PER_MIB; i++) {
                int slot = i % BLOCKS_AT_ONCE;
                blocks[slot] = blocks[slot] == null ? new RandomBlock() : blocks[slot];
                out.write(blocks[slot].next());
            }
        }
        if (connection.getResponseCode() != CREATED) {
            throw new IOException("the upload failed with status " + connection.getResponseCode());
        }
        return connection.getHeaderField("Location");
    }

    /** Downloads an object and checks its length. */
    public static void fetch(int port, String path, int mebibytes) throws IOException {
        long received = 0;
        byte[] buffer = new byte[RandomBlock.BYTES];
        try (InputStream in = open(port, path).getInputStream()) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                received += read;
            }
        }
        if (received != bytes(mebibytes)) {
            throw new IOException("wrong object length: received " + received + " bytes");
        }
    }

    private static HttpURLConnection open(int port, String path) throws IOException {
        return (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
    }

    private static long bytes(int mebibytes) {
        return ((long) mebibytes) << 20;
    }
}

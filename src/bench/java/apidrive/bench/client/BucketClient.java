package apidrive.bench.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.Arrays;

import com.google.common.primitives.Bytes;

/** One connection to a bucket, for files of one size. Throws {@link IOException} at any wrong answer. */
public final class BucketClient implements AutoCloseable {
    private static final int ONE_WRITE_BYTES = 64 * Payload.KIB;  // up to here, a copy is cheaper than a second write

    private final Bucket bucket;
    private final Payload payload;
    private final byte[] received;
    private final HttpConnection connection;

    public BucketClient(Bucket bucket, int fileBytes) throws IOException {
        this.bucket = bucket;
        payload = new Payload(fileBytes);
        received = new byte[payload.blockBytes()];
        connection = new HttpConnection(bucket.port());
        connection.acknowledgeAtOnce();
    }

    /** Stores the {@link Payload} of this seed. */
    public void put(String key, long seed) throws IOException {
        byte[] head = bucket.head("PUT", "/" + key, payload.bytes());
        if (payload.bytes() <= ONE_WRITE_BYTES) {
            connection.exchange(Bytes.concat(head, payload.block(seed, 0)));
            return;
        }
        connection.send(head);
        for (int number = 0; number < payload.blocks() - 1; number++) {
            connection.send(payload.block(seed, number));
        }
        connection.exchange(payload.block(seed, payload.blocks() - 1));
    }

    /** Reads a file, and compares every byte with the {@link Payload} of this seed. */
    public void get(String key, long seed) throws IOException {
        requireFile("GET", key);
        for (int number = 0; number < payload.blocks(); number++) {
            connection.read(received);
            if (!Arrays.equals(received, payload.block(seed, number))) {
                throw new IOException("wrong bytes in block " + number + " of " + key);
            }
        }
    }

    /** Checks with HEAD that the file exists and has the right size. */
    public void head(String key) throws IOException {
        requireFile("HEAD", key);
    }

    public void requireMissing(String key) throws IOException {
        if (connection.begin(bucket.head("HEAD", "/" + key, 0)) != 404) {
            throw new IOException(key + " was not deleted: " + connection.head());
        }
    }

    /** Sends a request, and returns the body of its answer. {@code target} follows the path of the bucket. */
    public String send(String method, String target, String body) throws IOException {
        connection.exchange(Bytes.concat(bucket.head(method, target, body.length()), body.getBytes(US_ASCII)));
        return new String(connection.body(), ISO_8859_1);
    }

    /** Returns the status line and headers of the last answer. */
    public String lastHead() {
        return connection.head();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }

    private void requireFile(String method, String key) throws IOException {
        if (connection.begin(bucket.head(method, "/" + key, 0)) != 200 || connection.bodyLength() != payload.bytes()) {
            throw new IOException(method + " " + key + ": " + connection.head());
        }
    }
}

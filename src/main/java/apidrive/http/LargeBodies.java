package apidrive.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;

import apidrive.common.batch.Bulkhead;

/**
 * Reads request bodies that may have megabytes, and must be parsed in memory. Only a few large ones are in memory at
 * a time; small ones never wait. Thread-safe.
 */
public final class LargeBodies {
    private static final int SMALL_BYTES = 256 << 10;  // a thousand usual keys in XML
    private static final long HEAP_PER_BODY = 128 << 20;  // parsed, a hostile body can take a fifth of this

    /** Parses a body, and acts on it. */
    @FunctionalInterface
    public interface Use<T> {
        T of(byte[] body) throws IOException;
    }

    private final Bulkhead large = new Bulkhead("requests with large documents",
            (int) Math.max(2, Runtime.getRuntime().maxMemory() / HEAP_PER_BODY));

    /** Reads a whole body, and passes it on. Throws like {@link Bodies#read}, and BUSY. */
    public <T> T read(InputStream body, int maxBytes, Use<T> use) throws IOException {
        byte[] start = Bodies.readStart(body, SMALL_BYTES);
        if (start.length < SMALL_BYTES) {
            return use.of(start);
        }
        Bulkhead.Permit permit = large.acquire();
        try (permit) {
            return use.of(Bodies.read(new SequenceInputStream(new ByteArrayInputStream(start), body), -1, maxBytes));
        }
    }
}

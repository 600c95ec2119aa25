package apidrive.cluster.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;

import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.DataStreamChannel;

/** Sends buffers one after another, without joining them. */
final class BufferProducer implements AsyncEntityProducer {
    private static final String TYPE = "application/octet-stream";

    private final Queue<ByteBuffer> pending = new ArrayDeque<>();
    private final long length;

    BufferProducer(List<ByteBuffer> buffers) {
        // HttpClient refuses any write after the last byte, even an empty one
        buffers.stream().filter(ByteBuffer::hasRemaining).forEach(buffer -> pending.add(buffer.duplicate()));
        this.length = buffers.stream().mapToLong(ByteBuffer::remaining).sum();
    }

    @Override
    public long getContentLength() {
        return length;
    }

    @Override
    public String getContentType() {
        return TYPE;
    }

    @Override
    public String getContentEncoding() {
        return null;
    }

    @Override
    public boolean isChunked() {
        return false;
    }

    @Override
    public Set<String> getTrailerNames() {
        return Set.of();
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public int available() {
        return pending.isEmpty() ? 0 : Math.max(1, pending.peek().remaining());
    }

    @Override
    public void produce(DataStreamChannel channel) throws IOException {
        while (!pending.isEmpty()) {
            channel.write(pending.peek());
            if (pending.peek().hasRemaining()) {
                return;
            }
            pending.remove();
        }
        channel.endStream(null);
    }

    @Override
    public void failed(Exception cause) {
        // the callback of the exchange reports the failure
    }

    @Override
    public void releaseResources() {
        pending.clear();
    }
}

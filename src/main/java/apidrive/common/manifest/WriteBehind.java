package apidrive.common.manifest;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;

/**
 * Flushes a growing file in the background, so that the final flush is short. Thread-safe. A failure is saved for
 * {@link #finish}, because the operating system reports a failed write only once.
 */
final class WriteBehind implements Closeable {
    private static final long BYTES_PER_FLUSH = 64 << 20;
    private static final long STOP_SECONDS = 60;

    private final FileChannel channel;
    private final ExecutorService flusher;
    private long unflushed;
    private boolean isFlushing;
    private IOException failure;

    WriteBehind(FileChannel channel) {
        this.channel = channel;
        this.flusher = Executors.newSingleThreadExecutor(Threads.named("apidrive-flush"));
    }

    /** Counts written bytes, and starts a flush once there are enough. */
    synchronized void recordWrite(int bytes) {
        unflushed += bytes;
        if (unflushed >= BYTES_PER_FLUSH && !isFlushing) {
            unflushed = 0;
            isFlushing = true;
            flusher.execute(this::flush);
        }
    }

    /** Makes all written bytes durable; throws if this or any earlier flush failed. */
    void finish() throws IOException {
        close();
        channel.force(true);
        synchronized (this) {
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Waits for a running flush. Idempotent. */
    @Override
    public void close() throws IOException {
        flusher.shutdown();
        try {
            if (!flusher.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("the disk took longer than " + STOP_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the file was written to disk", e);
        }
    }

    private void flush() {
        try {
            channel.force(false);
        } catch (IOException e) {
            synchronized (this) {
                failure = e;
            }
        }
        synchronized (this) {
            isFlushing = false;
        }
    }
}

package apidrive.object.resumable;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import apidrive.common.wire.BulkFilter;

/**
 * Lets another request save the progress of an upload while its writer waits for bytes. Otherwise a client whose
 * connection died silently would have to repeat all bytes since the last checkpoint. Thread-safe.
 */
final class ProgressSaver {
    private static final long WAIT_SECONDS = 2;  // for a writer that is storing chunks

    /** Has a permit while the writer does not use its state, and guards the other fields. */
    private final Semaphore idle = new Semaphore(1, true);
    private Runnable save;
    private RuntimeException failure;

    /** Returns the stream for the writer, which must close it. {@code action} can run during its reads of arrays. */
    InputStream open(InputStream body, Runnable action) {
        idle.acquireUninterruptibly();
        save = action;
        return new BulkFilter(body) {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                idle.release();
                try {
                    return body.read(into, offset, length);
                } finally {
                    resumeWriter();
                }
            }

            @Override
            public void close() {
                save = null;
                idle.release();
            }
        };
    }

    /** Saves the progress if the stream is open. A failure ends the writer, because chunks may be missing. */
    void save() {
        try {
            if (idle.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                saveAndRelease();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void saveAndRelease() {
        try {
            if (save != null && failure == null) {
                save.run();
            }
        } catch (RuntimeException e) {
            failure = e;
        } finally {
            idle.release();
        }
    }

    private void resumeWriter() {
        idle.acquireUninterruptibly();
        if (failure != null) {
            throw failure;
        }
    }
}

package apidrive.piece.large;

import static apidrive.common.problem.Problem.BUSY;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

import apidrive.common.config.TemporaryFiles;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Chunk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary file with the encrypted bytes of one part. On Unix it has no name, so a crash leaves nothing behind. One
 * thread fills it, and another may then read it. Methods throw BUSY if the file cannot be written.
 */
final class PartFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PartFile.class);
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final FileChannel file;
    private int size;

    PartFile() {
        try {
            this.file = FileChannel.open(TemporaryFiles.createFile(), StandardOpenOption.READ,
                    StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void append(byte[] data) {
        ByteBuffer rest = ByteBuffer.wrap(data);
        try {
            while (rest.hasRemaining()) {
                size += file.write(rest, size);
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    int size() {
        return size;
    }

    /** Lets the next part overwrite this one, which is faster than a new file. */
    void clear() {
        size = 0;
    }

    LargeStore.Body body() {
        return new LargeStore.Body(size, () -> new BufferedInputStream(new BulkInput() {
            private int position;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (position == size) {
                    return -1;
                }
                int count = file.read(ByteBuffer.wrap(into, offset, Math.min(length, size - position)), position);
                position += count;
                return count;
            }
        }, Chunk.MAX_BYTES));
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("a temporary file was not closed: {}", e.toString());
        }
    }

    private static ProblemException unwritable(IOException cause) {
        LOG.warn("an upload to the object store failed, because a temporary file cannot be written: {}",
                cause.toString());
        return BUSY.because("this server cannot write its temporary files", RETRY, cause);
    }
}

package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a file, but throws NO_FREE_SLOT before it fills its disk, which PostgreSQL may need. For one thread. */
public final class SpaceLeavingOutput extends FilterOutputStream {
    private static final long FREE_BYTES = 24 << 20;  // more than a new file of the write-ahead log
    private static final long STEP_BYTES = 1 << 20;

    private final Path file;
    private long uncheckedBytes;

    public SpaceLeavingOutput(Path file) throws IOException {
        super(Files.newOutputStream(file));
        this.file = file;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        uncheckedBytes += length;
        if (uncheckedBytes >= STEP_BYTES) {
            uncheckedBytes = 0;
            if (file.toFile().getUsableSpace() < FREE_BYTES) {
                throw NO_FREE_SLOT.because("the disk of " + file.getParent() + " has no room for a dump");
            }
        }
        out.write(bytes, from, length);
    }
}

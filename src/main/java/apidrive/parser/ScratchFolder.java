package apidrive.parser;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;

import org.apache.commons.io.FileUtils;

/** A folder that only the node's user can open, for the few libraries and programs that cannot work on streams. */
public record ScratchFolder(Path path) implements AutoCloseable {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long MIN_FREE_BYTES = 16 << 20;

    /** Creates the temporary folder of an unconfined parser process. On Linux it is in memory, not on a disk. */
    static ScratchFolder forProcess() throws IOException {
        Path parent = Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
        return new ScratchFolder(Files.createTempDirectory(parent, "apidrive-parser-").toAbsolutePath());
    }

    /** In a parser process: creates a folder inside that of the process. Throws BUSY. */
    public static ScratchFolder forTask() {
        try {
            return new ScratchFolder(Files.createTempDirectory("task-"));
        } catch (IOException e) {
            throw BUSY.because("cannot create a temporary folder", e);
        }
    }

    /** Copies a file into the folder. Throws BUSY unless there is also room for a program's output. */
    public Path copy(SeekableByteChannel file, String name) {
        Path copy = path.resolve(name);
        try {
            if (path.toFile().getUsableSpace() < file.size() + MIN_FREE_BYTES) {
                throw BUSY.because("too little free space in " + path);
            }
            Files.copy(Channels.newInputStream(file), copy);
            return copy;
        } catch (IOException e) {
            throw BUSY.because("cannot write to " + path, e);
        }
    }

    /** Deletes the folder with all its files. */
    @Override
    public void close() {
        FileUtils.deleteQuietly(path.toFile());
    }
}

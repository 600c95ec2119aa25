package apidrive.parser;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.apache.commons.io.FileUtils;

/** A folder that only the node's user can open, for the few libraries and programs that cannot work on streams. */
public record ScratchFolder(Path path) implements AutoCloseable {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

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

    /** Deletes the folder with all its files. */
    @Override
    public void close() {
        FileUtils.deleteQuietly(path.toFile());
    }
}

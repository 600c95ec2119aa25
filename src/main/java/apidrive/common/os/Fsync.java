package apidrive.common.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes changes to files and folders survive a power failure. */
public final class Fsync {
    private Fsync() {
    }

    /** Returns when the bytes of a file are on disk. The file must be writable, as Windows requires. */
    public static void file(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Returns when the names in a folder are on disk. Does nothing if the system refuses to open the folder. */
    public static void folder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (AccessDeniedException _) {
            // Windows opens no folder; PostgreSQL skips this step there too
        }
    }
}

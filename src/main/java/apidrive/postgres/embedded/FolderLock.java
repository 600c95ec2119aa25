package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

import apidrive.common.job.Threads;
import apidrive.common.os.DiskFiles;
import apidrive.common.os.OperatingSystem;

/** Keeps two processes from running a server in one folder. The operating system releases it after a crash. */
public final class FolderLock implements AutoCloseable {
    private static final String FILE = "lock";
    /** A command that checks whether the node runs holds the lock for a moment. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Path folder;
    private final FileChannel channel;

    private FolderLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /** Creates the folder, and locks it. Throws {@link IllegalStateException} with a message for the operator. */
    public static FolderLock acquire(Path folder) {
        try {
            Folders.create(folder);
            FileChannel channel =
                    FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (Threads.await(MAX_WAIT, POLL_INTERVAL, () -> DiskFiles.tryLock(channel))) {
                return new FolderLock(folder, channel);
            }
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException("The node's folder " + folder + " cannot be used: " + e, e);
        }
        throw new IllegalStateException("Another node is running on the folder " + folder
                + ": stop it, or name another folder with APIDRIVE_DATA.");
    }

    static boolean isHeld(Path folder) {
        return isLocked(folder.resolve(FILE));
    }

    /** Whether the file exists, and a process has locked it. */
    static boolean isLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return !DiskFiles.tryLock(channel);
        } catch (IOException _) {
            return false;
        }
    }

    /** Renames the folder, and returns {@code target}. The lock must be closed next. */
    Path moveFolder(Path target) throws IOException {
        if (OperatingSystem.isWindows()) {
            channel.close();  // Windows renames no folder with an open file, so another lock would stop the move
        }
        return Files.move(folder, target);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

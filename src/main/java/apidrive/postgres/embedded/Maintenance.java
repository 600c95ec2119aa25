package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

import apidrive.common.job.Threads;

/**
 * Keeps a running node out of the folder of a replicated directory while a command works there. It is a lock on a
 * file, so it ends with the command's process.
 */
public final class Maintenance implements AutoCloseable {
    private static final String FILE = "directory.maintenance";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);  // for the node to stop its server
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final FileChannel channel;

    private Maintenance(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Returns when the node in {@code home}, if it runs, has let go of the folder. Throws
     * {@link IllegalStateException} with a message for the operator.
     */
    public static Maintenance begin(Path home) throws IOException {
        Maintenance maintenance = new Maintenance(
                FileChannel.open(home.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try {
            maintenance.channel.lock();
            maintenance.awaitFolder(EmbeddedDirectory.folder(home));
            return maintenance;
        } catch (IOException | RuntimeException e) {
            maintenance.close();
            throw e;
        }
    }

    /** Whether a command works in the directory's folder below {@code home}. */
    public static boolean isActive(Path home) {
        return FolderLock.isLocked(home.resolve(FILE));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private void awaitFolder(Path folder) {
        if (!Threads.await(TIMEOUT, POLL_INTERVAL, () -> !FolderLock.isHeld(folder))) {
            throw new IllegalStateException("The node does not let go of " + folder + ". Stop it, and run the "
                    + "command again.");
        }
    }
}

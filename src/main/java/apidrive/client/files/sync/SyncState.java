package apidrive.client.files.sync;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import java.util.function.Predicate;

import apidrive.client.cli.UserFolders;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;

/**
 * The SHA-256 of each file at its last successful sync between two folders. Both directions share this state.
 * Losing it loses no data: files that differ then count as conflicts. Thread-safe.
 */
final class SyncState {
    /** Takes the place of the digest for a folder. */
    static final String FOLDER = "folder";

    private final Path file;
    private final Properties digests = new Properties();

    private SyncState(Path file) {
        this.file = file;
    }

    /** Reads the state of a pair of folders; it is empty before their first sync. */
    static SyncState load(Path local, DrivePath remote, DriveFiles files) throws IOException {
        SyncState state = new SyncState(UserFolders.syncFile(local.toFile().getCanonicalPath(),
                files.server().toString(), files.space(remote), remote.asFolder().path()));
        try (InputStream in = Files.newInputStream(state.file)) {
            state.digests.load(in);
        } catch (NoSuchFileException | IllegalArgumentException missingOrDamaged) {
            state.digests.clear();
        }
        return state;
    }

    boolean wasSynced(String path, String digest) {
        return digest.equals(digests.getProperty(path));
    }

    boolean contains(String path) {
        return digests.containsKey(path);
    }

    void put(String path, String digest) {
        digests.setProperty(path, digest);
    }

    void remove(String path) {
        digests.remove(path);
    }

    /** Removes all paths that are not needed. */
    void retain(Predicate<String> isNeeded) {
        digests.keySet().removeIf(path -> !isNeeded.test((String) path));
    }

    void save() throws IOException {
        Path unfinished = Files.createTempFile(Files.createDirectories(file.getParent()), null, null,
                UserFolders.onlyForOwner());
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            digests.store(out, null);
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}

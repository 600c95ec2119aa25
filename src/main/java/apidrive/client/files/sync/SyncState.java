package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import apidrive.client.cli.UserFolders;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;

/**
 * The SHA-256 of each file at its last successful sync between two folders. Both directions share this state.
 * Losing it loses no data: files that differ then count as conflicts. Thread-safe for different paths.
 *
 * <p>The key of a digest is the file's path. Other facts about a file have the key {@code /FACT/PATH}.
 */
final class SyncState {
    /** Takes the place of the digest for a folder. */
    static final String FOLDER = "folder";
    private static final Pattern FACT = Pattern.compile("^/[^/]+/");

    /** One of the two folders. */
    enum Side { LOCAL, DRIVE }

    private final StateFile file;
    private final Side source;
    private final Side target;

    SyncState(StateFile file, Side target) {
        this.file = file;
        this.source = target == Side.DRIVE ? Side.LOCAL : Side.DRIVE;
        this.target = target;
    }

    /** Returns where the state of a pair of folders is stored. */
    static Path path(Path local, DrivePath remote, DriveFiles files) throws IOException {
        return UserFolders.syncFile(local.toFile().getCanonicalPath(), files.server().toString(), files.space(remote),
                remote.asFolder().path());
    }

    /** Whether the path was synced, or a copy of it to the target has begun. */
    boolean contains(String path) {
        return file.get(path).or(() -> file.get(copyKey(target, path))).isPresent();
    }

    boolean wasSynced(String path, String digest) {
        return has(path, digest);
    }

    /** Records a copy before it begins, because the process may end between the copy and {@link #put}. */
    void beginCopy(String path, String digest) throws IOException {
        file.put(copyKey(target, path), digest);
    }

    /** Records the source's file as synced if its digest shows that an interrupted copy to it has succeeded. */
    void recoverSource(String path, String digest) throws IOException {
        if (has(copyKey(source, path), digest)) {
            put(path, digest);
        }
    }

    /** Records the target's file as synced if its digest shows that an interrupted copy to it has succeeded. */
    void recoverTarget(String path, String digest) throws IOException {
        if (has(copyKey(target, path), digest)) {
            put(path, digest);
        }
    }

    /** Records that both sides have had these bytes. */
    void put(String path, String digest) throws IOException {
        file.put(path, digest);
        file.remove(copyKey(source, path));
        file.remove(copyKey(target, path));
    }

    void remove(String path) throws IOException {
        file.remove(path);
        for (Side side : Side.values()) {
            file.remove(copyKey(side, path));
        }
    }

    /** Removes all paths that are not needed. */
    void retain(Predicate<String> isNeeded) throws IOException {
        for (String key : file.keys()) {
            if (!isNeeded.test(FACT.matcher(key).replaceFirst(""))) {
                file.remove(key);
            }
        }
    }

    private boolean has(String key, String value) {
        return file.get(key).filter(value::equals).isPresent();
    }

    private static String copyKey(Side to, String path) {
        return "/copy-to-" + to + "/" + path;
    }
}

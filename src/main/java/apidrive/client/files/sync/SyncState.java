package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import apidrive.client.cli.UserFolders;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileHash;
import apidrive.client.files.FileMetadata;

/**
 * The {@link FileHash} of each file at its last successful sync between two folders. Both directions share this state.
 * Losing it loses no data: files that differ then count as conflicts. Thread-safe for different paths.
 *
 * <p>The key of a hash is the file's path. Other facts about a file have the key {@code /FACT/PATH}.
 */
final class SyncState {
    /** Takes the place of the hash for a folder. */
    private static final String FOLDER = "folder";
    private static final Pattern FACT = Pattern.compile("^/[^/]+/");
    /** What a file counts as before its first sync, which therefore may set an executable bit but clears none. */
    private static final FileMetadata NEVER_SYNCED = new FileMetadata(Optional.empty(), Optional.of(false));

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

    boolean wasSynced(String path, Fingerprint bytes) throws IOException {
        return findMatching(path, bytes).isPresent();
    }

    boolean wasFolderSynced(String path) {
        return file.get(path).filter(FOLDER::equals).isPresent();
    }

    void putFolder(String path) throws IOException {
        file.put(path, FOLDER);
    }

    /** Records a copy before it begins, because the process may end between the copy and {@link #put}. */
    void beginCopy(String path, FileHash hash) throws IOException {
        file.put(copyKey(target, path), hash.text());
    }

    /** Records the source's file as synced if its hash shows that an interrupted copy to it has succeeded. */
    void recoverSource(String path, Fingerprint bytes) throws IOException {
        recover(source, path, bytes);
    }

    /** Records the target's file as synced if its hash shows that an interrupted copy to it has succeeded. */
    void recoverTarget(String path, Fingerprint bytes) throws IOException {
        recover(target, path, bytes);
    }

    /** Records that both sides have had these bytes. */
    void put(String path, FileHash hash) throws IOException {
        file.put(path, hash.text());
        file.remove(copyKey(source, path));
        file.remove(copyKey(target, path));
    }

    /** Returns the date and executable bit that the source's file had at its last sync. */
    FileMetadata sourceMetadata(String path) {
        return metadata(source, path);
    }

    /** Records a change, after which the target's file shows the values {@code result}. */
    void putMetadata(String path, MetadataChange change, FileMetadata result) throws IOException {
        putMetadata(target, path, result.limitedTo(change.values()));
        putMetadata(source, path, change.source());
    }

    void remove(String path) throws IOException {
        file.remove(path);
        for (Side side : Side.values()) {
            file.remove(copyKey(side, path));
            file.remove(metadataKey(side, path));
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

    private void putMetadata(Side side, String path, FileMetadata changes) throws IOException {
        FileMetadata all = changes.orElse(metadata(side, path));
        file.put(metadataKey(side, path),
                all.isExecutable().orElseThrow() + all.modifiedAt().map(time -> " " + time).orElse(""));
    }

    private FileMetadata metadata(Side side, String path) {
        return file.get(metadataKey(side, path)).map(SyncState::parseMetadata).orElse(NEVER_SYNCED);
    }

    private static FileMetadata parseMetadata(String text) {
        String[] words = text.split(" ", 2);
        try {
            return new FileMetadata(words.length == 1 ? Optional.empty() : Optional.of(Instant.parse(words[1])),
                    Optional.of(Boolean.parseBoolean(words[0])));
        } catch (DateTimeParseException damaged) {
            return NEVER_SYNCED;
        }
    }

    private void recover(Side side, String path, Fingerprint bytes) throws IOException {
        Optional<FileHash> copied = findMatching(copyKey(side, path), bytes);
        if (copied.isPresent()) {
            put(path, copied.get());
        }
    }

    private Optional<FileHash> findMatching(String key, Fingerprint bytes) throws IOException {
        Optional<FileHash> hash = file.get(key).map(FileHash::parse);
        return hash.isPresent() && bytes.matches(hash.get()) ? hash : Optional.empty();
    }

    private static String copyKey(Side to, String path) {
        return "/copy-to-" + to + "/" + path;
    }

    private static String metadataKey(Side side, String path) {
        return "/metadata-" + side + "/" + path;
    }
}

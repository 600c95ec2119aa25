package apidrive.backup.nextcloud.files;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.directory.features.imported.ImportedFiles.Origin;

/** A file or folder of the drive, in memory. The import changes these objects as it changes the drive. */
final class DriveEntry {
    private final Map<String, DriveEntry> children = new HashMap<>();
    private final Optional<Origin> origin;
    private final Optional<String> sha256;
    private DriveEntry parent;
    private String key = "";

    /** Creates an entry that is in no folder. {@code sha256} is in hexadecimal. */
    DriveEntry(Optional<Origin> origin, Optional<String> sha256) {
        this.origin = origin;
        this.sha256 = sha256;
    }

    /** Creates a folder about which no earlier run knows anything. */
    DriveEntry() {
        this(Optional.empty(), Optional.empty());
    }

    Optional<Origin> origin() {
        return origin;
    }

    Optional<String> sha256() {
        return sha256;
    }

    String key() {
        return key;
    }

    Optional<DriveEntry> child(String childKey) {
        return Optional.ofNullable(children.get(childKey));
    }

    List<DriveEntry> children() {
        return List.copyOf(children.values());
    }

    /** Returns this entry and all below it. */
    Stream<DriveEntry> all() {
        return Stream.concat(Stream.of(this), children.values().stream().flatMap(DriveEntry::all));
    }

    boolean isFile() {
        return sha256.isPresent();
    }

    /** Whether it is in no folder: the top of its space, or an item of the trash. */
    boolean isRoot() {
        return parent == null;
    }

    DriveEntry root() {
        return isRoot() ? this : parent.root();
    }

    /** The path below its {@link #root}, such as {@code a/b.txt}. */
    String path() {
        return isRoot() ? "" : parent.path() + key;
    }

    /** Returns this entry. */
    DriveEntry moveTo(DriveEntry folder, String newKey) {
        leaveFolder();
        parent = folder;
        key = newKey;
        folder.children.put(key, this);
        return this;
    }

    void leaveFolder() {
        if (parent != null) {
            parent.children.remove(key);
            parent = null;
        }
    }
}

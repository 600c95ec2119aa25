package apidrive.backup.nextcloud.files;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * A file or folder in Nextcloud.
 *
 * @param key      its name, with a slash after that of a folder
 * @param place    a text that changes when it is moved, renamed, deleted or restored
 * @param versions the oldest first; none for a folder, and none for a file whose bytes cannot arrive
 * @param created  in seconds since 1970; 0 if Nextcloud does not know it
 */
record Item(long id, String key, String place, List<Item> children, List<Version> versions, long created) {
    /**
     * The bytes of a file at one time.
     *
     * @param modified in seconds since 1970
     * @param state    a text that changes with the bytes of the current version; empty for an earlier one
     * @param author   the uid
     */
    record Version(Path file, long size, long modified, String state, Optional<String> author) {
    }

    /**
     * An item of the trash.
     *
     * @param folder the names of the folders that it was in, from the top down
     * @param by     the uid
     */
    record Deleted(Item item, List<String> folder, Instant at, Optional<String> by) {
    }

    boolean isFolder() {
        return key.endsWith("/");
    }

    /** Returns this folder, and the folders below it with these names, as far as they exist. */
    List<Item> walk(List<String> names) {
        List<Item> folders = new ArrayList<>(List.of(this));
        for (String name : names) {
            Optional<Item> next =
                    folders.getLast().children.stream().filter(child -> child.key.equals(name + "/")).findFirst();
            if (next.isEmpty()) {
                break;
            }
            folders.add(next.get());
        }
        return folders;
    }

    /** Returns this item without the folders that {@code isElsewhere} selects, at any depth. */
    Item without(LongPredicate isElsewhere) {
        return children.isEmpty() ? this : new Item(id, key, place, children.stream()
                .filter(child -> !isElsewhere.test(child.id)).map(child -> child.without(isElsewhere)).toList(),
                versions, created);
    }

    /** The bytes of all its versions. */
    long bytes() {
        return versions.stream().mapToLong(Version::size).sum();
    }

    /** Returns this item and all below it. */
    Stream<Item> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Item::all));
    }
}

package apidrive.client.desktop;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.text.Formats;
import apidrive.common.wire.DesktopFrame;
import apidrive.common.wire.DesktopProtocol;

/**
 * The pieces of a member, one file each, at {@code ab/cd/abcdef…} as in Cloudstrype's client. Methods throw
 * {@link IOException} for an invalid id, and if the folder is gone: the pieces of an unplugged disk are not lost.
 * Thread-safe.
 */
final class PieceFolder {
    static final long RESERVE_BYTES = 64 << 20;  // stays free for the other programs on the disk
    private static final String TEMPORARY = "incoming.tmp";
    private static final int LEVELS = 2;
    private static final int LEVEL_CHARS = 2;

    private final Path root;
    private final long size;
    private long used;

    /** Counts the pieces in an existing folder, and deletes an unfinished one. {@code size} is the limit in bytes. */
    PieceFolder(Path root, long size) throws IOException {
        this.root = root;
        this.size = size;
        Files.deleteIfExists(root.resolve(TEMPORARY));
        List<String> page = idsAfter("");
        while (!page.isEmpty()) {
            for (String id : page) {
                used += sizeOf(file(id));
            }
            page = idsAfter(page.getLast());
        }
    }

    /** Stores or replaces a piece, and returns when it is on disk. Throws {@link IOException} if it does not fit. */
    synchronized void put(String id, byte[] data) throws IOException {
        Path file = file(id);
        long before = sizeOf(file);
        long capacity = stat().capacity();
        if (data.length > before && used + data.length - before > capacity) {
            throw new IOException(capacity < size ? "the disk is full"
                    : "the " + Formats.bytes(size) + " that this member lends are used up");
        }
        DurableFiles.createFolder(file.getParent().getParent());
        DurableFiles.createFolder(file.getParent());
        try {
            DurableFiles.write(file, data, root.resolve(TEMPORARY));
        } finally {
            used += sizeOf(file) - before;
        }
    }

    /** Empty if there is no such piece. A file that has grown is cut off, so the server sees a damaged piece. */
    Optional<byte[]> get(String id) throws IOException {
        try (InputStream in = Files.newInputStream(file(id))) {
            return Optional.of(in.readNBytes(DesktopFrame.MAX_DATA_BYTES));
        } catch (NoSuchFileException _) {
            requireRoot();
            return Optional.empty();
        }
    }

    /** An unknown id is not an error. */
    synchronized void delete(String id) throws IOException {
        requireRoot();
        Path file = file(id);
        long before = sizeOf(file);
        Files.deleteIfExists(file);
        used = Math.max(0, used - before);
    }

    /** The capacity is less than the size if the disk has no room for all of it. */
    synchronized DesktopProtocol.Stat stat() throws IOException {
        requireRoot();
        long free = Math.max(0, root.toFile().getUsableSpace() - RESERVE_BYTES);
        return new DesktopProtocol.Stat(free < size - used ? used + free : size, used);
    }

    /** Returns one page of the ids above {@code after}, in ascending order. Ignores all other files. */
    List<String> idsAfter(String after) throws IOException {
        List<String> ids = new ArrayList<>();
        collect(root, "", after, ids);
        return ids;
    }

    /** Adds the ids below a folder; they all begin with {@code prefix}. */
    private void collect(Path folder, String prefix, String after, List<String> ids) throws IOException {
        for (String name : sortedNames(folder)) {
            if (ids.size() == DesktopProtocol.IDS_PER_PAGE) {
                return;
            }
            if (prefix.length() == LEVELS * LEVEL_CHARS) {
                if (name.startsWith(prefix) && DesktopProtocol.isId(name) && name.compareTo(after) > 0) {
                    ids.add(name);
                }
            } else if (name.length() == LEVEL_CHARS && mayHaveIdsAfter(prefix + name, after)
                    && Files.isDirectory(folder.resolve(name))) {
                collect(folder.resolve(name), prefix + name, after, ids);
            }
        }
    }

    private static boolean mayHaveIdsAfter(String prefix, String after) {
        return after.startsWith(prefix) || prefix.compareTo(after) > 0;
    }

    private static List<String> sortedNames(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Path file(String id) throws IOException {
        if (!DesktopProtocol.isId(id)) {
            throw new IOException("the server sent an invalid id");
        }
        return root.resolve(id.substring(0, LEVEL_CHARS)).resolve(id.substring(LEVEL_CHARS, LEVELS * LEVEL_CHARS))
                .resolve(id);
    }

    private static long sizeOf(Path file) {
        return file.toFile().length();  // 0 if there is no file
    }

    private void requireRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("the folder with the pieces is gone; is its disk connected?");
        }
    }
}

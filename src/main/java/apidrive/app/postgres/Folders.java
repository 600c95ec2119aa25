package apidrive.app.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Creates, flushes and deletes whole folders. */
public final class Folders {
    private Folders() {
    }

    /** Creates a folder and its missing parents, for their owner only. */
    public static void create(Path folder) throws IOException {
        Files.createDirectories(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Deletes a folder with all in it, if it exists. Follows no links. */
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            for (Path path : deepestFirst(folder)) {
                Files.delete(path);
            }
        }
    }

    /** Returns when a folder and all in it are on disk. */
    static void flushAll(Path folder) throws IOException {
        for (Path path : deepestFirst(folder)) {
            flush(path);
        }
    }

    /** Returns when a file, or the names in a folder, are on disk. */
    static void flush(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private static List<Path> deepestFirst(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }
}

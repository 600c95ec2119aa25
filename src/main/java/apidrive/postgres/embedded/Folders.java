package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.os.Fsync;
import apidrive.common.os.OperatingSystem;

/** Creates and flushes whole folders. */
public final class Folders {
    private Folders() {
    }

    /** Creates a folder and its missing parents, for their owner only. On Windows they inherit their rights. */
    public static void create(Path folder) throws IOException {
        if (OperatingSystem.isWindows()) {
            Files.createDirectories(folder);
        } else {
            Files.createDirectories(folder,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** Returns when a folder and all in it are on disk. */
    static void flushAll(Path folder) throws IOException {
        for (Path path : deepestFirst(folder)) {
            if (Files.isDirectory(path)) {
                Fsync.folder(path);
            } else {
                Fsync.file(path);
            }
        }
    }

    private static List<Path> deepestFirst(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }
}

package apidrive.common.os;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Operations on local files. */
public final class DiskFiles {
    private DiskFiles() {
    }

    /** Renames a finished file. After a power failure, {@code target} has its old bytes or all new ones. */
    public static void replace(Path draft, Path target) throws IOException {
        Fsync.file(draft);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        Fsync.folder(target.toAbsolutePath().getParent());
    }

    /** Creates a folder and its parents durably, unless it exists. */
    public static Path createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folder.toAbsolutePath().getParent());
            Files.createDirectory(folder);
            Fsync.folder(folder.toAbsolutePath().getParent());
        }
        return folder;
    }

    /** Returns the entries of a folder, sorted; none if it does not exist. */
    public static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** Deletes a file, or a folder with everything in it. Follows no links. */
    public static void deleteTree(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : list(path)) {
                deleteTree(entry);
            }
        }
        Files.deleteIfExists(path);
    }

    /** Locks a file, unless this or another process has. */
    public static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    /** Returns at most {@code maxBytes} of an entry. Throws ZipException if there is none. */
    public static byte[] readEntry(ZipFile zip, String name, int maxBytes) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException("no entry " + name);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return in.readNBytes(maxBytes);
        }
    }
}

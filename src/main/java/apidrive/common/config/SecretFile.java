package apidrive.common.config;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.stream.Collectors;

import apidrive.common.os.Fsync;

/** Writes small files that only their owner can read. A file appears whole, and is on disk when a method returns. */
public final class SecretFile {
    private SecretFile() {
    }

    /** Creates the file and its folders. Keeps a file that exists, even if another process has just created it. */
    public static void create(Path file, List<String> lines) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Path draft = draft(file, lines);
        try {
            Files.createLink(file, draft);  // unlike a rename, this never replaces a file
        } catch (FileAlreadyExistsException _) {
            // the other process came first
        } finally {
            Files.delete(draft);
        }
        Fsync.folder(draft.getParent());
    }

    /** Creates or replaces the file. A replaced file keeps its owner and rights, also if root replaces it. */
    public static void replace(Path file, List<String> lines) throws IOException {
        Path target = Files.exists(file) ? file.toRealPath() : file;
        Path draft = draft(target, lines);
        try {
            PosixFileAttributeView view = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
            if (view != null && Files.exists(target)) {
                PosixFileAttributes old = Files.readAttributes(target, PosixFileAttributes.class);
                view.setOwner(old.owner());
                view.setGroup(old.group());
                view.setPermissions(old.permissions());
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        Fsync.folder(draft.getParent());
    }

    private static Path draft(Path file, List<String> lines) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        Path draft = Files.createTempFile(folder, file.getFileName().toString(), ".tmp");
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());  // also on Windows
        try {
            return Files.writeString(draft, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            Files.deleteIfExists(draft);  // else each attempt on a full disk would leave a file
            throw e;
        }
    }
}

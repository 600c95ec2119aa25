package apidrive.client.desktop;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;

import apidrive.client.cli.UserFolders;
import apidrive.common.os.Fsync;

/** Changes to files that survive a power failure. */
final class DurableFiles {
    private DurableFiles() {
    }

    /**
     * Writes a file that only its owner can read. After a crash it has its old bytes or all new ones.
     *
     * @param temporary a path on the same file system that no other thread or process uses meanwhile
     */
    static void write(Path file, byte[] data, Path temporary) throws IOException {
        Files.deleteIfExists(temporary);
        try {
            try (FileChannel out =
                    FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), UserFolders.onlyForOwner())) {
                ByteBuffer bytes = ByteBuffer.wrap(data);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        Fsync.folder(file.getParent());
    }

    /** Creates the folder unless it exists. Its parent must exist. */
    static Path createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectory(folder);
            Fsync.folder(folder.getParent());
        }
        return folder;
    }
}

package apidrive.backup.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipFile;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.os.DiskFiles;
import apidrive.common.os.Fsync;

/** A backup in a local folder, which may be read-only for readers. */
final class FolderTarget implements BackupTarget {
    private final Path path;
    private FileChannel lockFile;  // null until the lock is held

    FolderTarget(Path path) {
        this.path = path;
    }

    @Override
    public void create() throws IOException {
        if (!Files.isDirectory(path.resolve(POINTS))
                && DiskFiles.list(path).stream().anyMatch(entry -> !entry.endsWith("lost+found"))) {
            throw new CommandFailure(ExitCode.FAILED, path + " has other files. Name a new or empty folder.");
        }
        DiskFiles.createFolder(path.resolve(POINTS));
    }

    @Override
    public synchronized boolean lock() throws IOException {
        if (lockFile == null) {
            FileChannel file =
                    FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw new CommandFailure(ExitCode.FAILED, "Another backup is writing to " + path + ". Wait for it.");
            }
            lockFile = file;
        }
        return true;
    }

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        Map<String, Long> files = new HashMap<>();
        for (Path entry : DiskFiles.list(path.resolve(folder))) {
            String name = folder + entry.getFileName();
            files.putAll(Files.isDirectory(entry) ? list(name + "/") : Map.of(name, entry.toFile().length()));
        }
        return files;
    }

    @Override
    public Path fetch(String name) throws IOException {
        return path.resolve(name).toRealPath();
    }

    @Override
    public byte[] readEntry(String name, String entry, int maxBytes) throws IOException {
        try (ZipFile zip = new ZipFile(path.resolve(name).toFile())) {
            return DiskFiles.readEntry(zip, entry, maxBytes);
        }
    }

    @Override
    public Path draft(String name) throws IOException {
        DiskFiles.createFolder(path.resolve(name).toAbsolutePath().getParent());
        return path.resolve(name);
    }

    @Override
    public void store(Path draft, String name) throws IOException {
        DiskFiles.replace(draft, draft(name));
    }

    @Override
    public boolean delete(String name) throws IOException {
        Path folder = path.resolve(name).getParent();
        if (Files.deleteIfExists(path.resolve(name))) {
            Fsync.folder(folder);
            if (path.resolve(POINTS).equals(folder.getParent()) && DiskFiles.list(folder).isEmpty()) {
                Files.delete(folder);
            }
        }
        return true;
    }

    @Override
    public synchronized void close() throws IOException {
        if (lockFile != null) {
            lockFile.close();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}

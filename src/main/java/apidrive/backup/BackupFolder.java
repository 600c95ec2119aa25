package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import apidrive.backup.storage.DiskFiles;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/** A folder with the backups of one drive. Errors for the operator are {@link CommandFailure}s. */
final class BackupFolder {
    private static final String POINTS = "points";
    private static final String PACKS = "packs";
    private static final String LOCK = "lock";

    private final Path path;

    private BackupFolder(Path path) {
        this.path = path;
    }

    /** Opens a folder that has a backup. It may be read-only. */
    static BackupFolder open(Path path) {
        if (!Files.isDirectory(path.resolve(POINTS))) {
            throw new CommandFailure(ExitCode.FAILED, path + " has no backup. Name the folder that 'apidrive backup' "
                    + "wrote.");
        }
        return new BackupFolder(path);
    }

    /** Opens a folder that has a backup, or starts one in a new or empty folder. */
    static BackupFolder create(Path path) throws IOException {
        if (!Files.isDirectory(path.resolve(POINTS))
                && DiskFiles.list(path).stream().anyMatch(entry -> !entry.endsWith("lost+found"))) {
            throw new CommandFailure(ExitCode.FAILED, path + " has other files. Name a new or empty folder.");
        }
        Files.createDirectories(path.toAbsolutePath().getParent());
        DiskFiles.createFolder(DiskFiles.createFolder(path).resolve(POINTS));
        DiskFiles.createFolder(path.resolve(PACKS));
        return new BackupFolder(path);
    }

    /** Excludes other commands that write to the folder, until the result is closed or the process ends. */
    Closeable lock() throws IOException {
        FileChannel file = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (file.tryLock() == null) {
            file.close();
            throw new CommandFailure(ExitCode.FAILED, "Another backup is writing to " + path + ". Wait for it.");
        }
        return file;
    }

    Packs packs() {
        return new Packs(path.resolve(PACKS));
    }

    /** Returns all restore points, the oldest first, including unfinished ones. */
    List<RestorePoint> points() throws IOException {
        return DiskFiles.list(path.resolve(POINTS)).stream()
                .filter(folder -> folder.getFileName().toString().matches("[1-9][0-9]{0,8}"))
                .map(folder -> new RestorePoint(Integer.parseInt(folder.getFileName().toString()), folder))
                .sorted(Comparator.comparing(RestorePoint::number)).toList();
    }

    /** Returns the finished restore point with this number, or else the newest. */
    RestorePoint finishedPoint(Optional<Integer> number) throws IOException {
        return points().stream().filter(RestorePoint::isFinished)
                .filter(point -> number.isEmpty() || point.number() == number.get()).reduce((older, newer) -> newer)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, path + " has no finished restore point"
                        + number.map(wanted -> " " + wanted).orElse("") + ". See apidrive backup --list " + path));
    }

    RestorePoint createPoint() throws IOException {
        int number = points().stream().mapToInt(RestorePoint::number).max().orElse(0) + 1;
        return new RestorePoint(number,
                DiskFiles.createFolder(path.resolve(POINTS).resolve(Integer.toString(number))));
    }

    /** Deletes restore points, and then the segments that no other point needs; returns the bytes that this freed. */
    long drop(List<RestorePoint> dropped, Consumer<String> notes) throws IOException {
        List<RestorePoint> kept = points().stream().filter(point -> !dropped.contains(point)).toList();
        for (RestorePoint point : kept) {
            requireIntactIndex(point);
        }
        for (RestorePoint point : dropped) {
            point.delete();
        }
        try (Indexes indexes = new Indexes(kept)) {
            return packs().sweep((key, number, pack) ->
                    indexes.find(key, number, entry -> entry.pack().equals(pack)).isPresent(), notes);
        }
    }

    /** A damaged index would make segments seem unneeded. */
    private static void requireIntactIndex(RestorePoint point) throws IOException {
        Optional<RestorePoint.Summary> summary = point.summary();
        if (summary.isEmpty()) {
            return;
        }
        try (Index index = new Index(point.index())) {
            if (index.countIntactEntries() != summary.get().segments()) {
                throw new CommandFailure(ExitCode.FAILED, "Nothing was dropped, because " + point.index()
                        + " is damaged. Make a new backup, and then remove that point with --drop " + point.number());
            }
        }
    }
}

package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import apidrive.backup.storage.DiskFiles;
import apidrive.chunk.Slots;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.client.http.NodeQuery;
import apidrive.common.os.Fsync;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.drive.backup.Snapshot;

/** Makes, lists and drops the restore points in a folder. Methods throw a {@link CommandFailure} for the operator. */
public final class Backups {
    private final Path path;
    private final Console console;

    public Backups(Path path, Console console) {
        this.path = path;
        this.console = console;
    }

    /**
     * Adds a restore point; returns whether it has every byte. That depends on the segments in the folder alone, not
     * on whether the drive held back its releases all the time.
     *
     * @param verifies whether to read the segments of earlier points, and copy damaged ones again
     */
    public boolean add(NodeQuery node, boolean verifies) throws IOException, InterruptedException {
        BackupFolder folder = BackupFolder.create(path);
        Closeable lock = folder.lock();
        try (lock; BackupServer server = new BackupServer(node, console::warn)) {
            List<RestorePoint> earlier = folder.points();
            boolean isComplete = fill(folder, folder.createPoint(), earlier, server, verifies);
            for (RestorePoint point : earlier) {
                if (isComplete && !point.isFinished()) {
                    point.delete();
                }
            }
            return isComplete;
        }
    }

    /** Prints a line for each restore point, the oldest first. */
    public void list() throws IOException {
        for (RestorePoint point : BackupFolder.open(path).points()) {
            console.print(point.number() + "  " + point.summary().map(summary -> Table.time(summary.time()) + "  "
                    + Formats.bytes(summary.bytes()) + "  " + summary.slots() + " slots  "
                    + (summary.missing() == 0 ? "complete" : summary.missing() + " missing")).orElse("unfinished"));
        }
    }

    /** Drops the restore points that are older than the newest {@code count} complete ones. */
    public void keepNewest(int count) throws IOException {
        BackupFolder folder = BackupFolder.open(path);
        Closeable lock = folder.lock();
        try (lock) {
            List<RestorePoint> points = folder.points();
            int firstKept = points.size();
            for (int complete = 0; complete < count && firstKept > 0;) {
                firstKept--;
                complete += points.get(firstKept).summary().filter(found -> found.missing() == 0).isPresent() ? 1 : 0;
            }
            drop(folder, points.subList(0, firstKept));
        }
    }

    /** Drops the restore points with these numbers. */
    public void drop(Set<Integer> numbers) throws IOException {
        BackupFolder folder = BackupFolder.open(path);
        Closeable lock = folder.lock();
        try (lock) {
            List<RestorePoint> points =
                    folder.points().stream().filter(point -> numbers.contains(point.number())).toList();
            if (points.size() < numbers.size()) {
                throw new CommandFailure(ExitCode.FAILED, "Nothing was dropped, because one of these restore points "
                        + "does not exist. See apidrive backup --list " + path);
            }
            drop(folder, points);
        }
    }

    private void drop(BackupFolder folder, List<RestorePoint> points) throws IOException {
        long freed = folder.drop(points, console::warn);
        console.print("Restore points dropped: " + points.size() + "; freed " + Formats.bytes(freed) + ".");
    }

    private boolean fill(BackupFolder folder, RestorePoint point, List<RestorePoint> earlier, BackupServer server,
            boolean verifies) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Path download = point.folder().resolve("snapshot.part");
        Path catalog = point.folder().resolve("catalog.part");
        try (Indexes indexes = new Indexes(earlier);
             PointWriter writer = new PointWriter(folder.packs(), point.index())) {
            server.downloadSnapshot(download);
            Snapshot snapshot = Snapshot.unpack(download, point.dump(), catalog);
            Files.delete(download);
            requireSameDrive(earlier, snapshot);
            SegmentCopier.Counts counts = new SegmentCopier(server, indexes,
                    entry -> isUsable(folder.packs(), entry, verifies), writer, console)
                    .copy(catalog, snapshot.bytes());
            Fsync.file(point.dump());
            point.finish(new RestorePoint.Summary(snapshot.time(), snapshot.directory(),
                    DiskFiles.sha256(point.dump()), writer.finish(), counts.bytes, Slots.needed(counts.room),
                    counts.missing));
            report(point, snapshot, counts, start);
            return counts.missing == 0;
        } finally {
            Files.deleteIfExists(download);
            Files.deleteIfExists(catalog);
            if (!point.isFinished()) {
                Files.deleteIfExists(point.dump());
            }
        }
    }

    private void requireSameDrive(List<RestorePoint> earlier, Snapshot snapshot) throws IOException {
        for (RestorePoint point : earlier) {
            if (point.summary().filter(summary -> !summary.directory().equals(snapshot.directory())).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED,
                        path + " has backups of another drive. Name another folder.");
            }
        }
    }

    private static boolean isUsable(Packs packs, Index.Entry entry, boolean verifies) {
        try {
            return verifies ? packs.read(entry).itemBytes() == entry.itemBytes()
                    : Files.exists(packs.file(entry.pack()));
        } catch (ProblemException damaged) {
            return false;
        }
    }

    private void report(RestorePoint point, Snapshot snapshot, SegmentCopier.Counts counts, long start) {
        console.print("Restore point " + point.number() + " has the drive as of " + snapshot.time() + ": "
                + Formats.bytes(counts.bytes) + ". New: " + Console.transferred(counts.copiedBytes, start) + ".");
        console.print("Not in the backup: the master key, which a restore needs, and single chunks with a lease"
                + (counts.blocked == 0 ? "." : ", and " + counts.blocked + " blocked files or objects."));
        if (counts.missing > 0) {
            console.warn("The restore point is incomplete: the drive could not read " + counts.missing
                    + " files or objects. Bring back their servers or stores, and run the same command again.");
        }
    }
}

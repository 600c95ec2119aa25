package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.backup.source.Segment;
import apidrive.backup.source.Snapshot;
import apidrive.backup.storage.BackupTarget;
import apidrive.chunk.Slots;
import apidrive.client.cli.CommandFailure;
import apidrive.common.job.Progress;
import apidrive.common.os.DiskFiles;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.Digest;
import apidrive.directory.dumps.catalog.BackupCatalog;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.directory.dumps.catalog.GoodBackup;

/** One backup, by the command or by the schedule. Errors for the operator are {@link CommandFailure}s. */
public final class BackupRun implements Closeable {
    private static final int SAMPLE_SEGMENTS = 200;  // finds damage to 2 % of the files 49 times in 50

    private final BackupTarget target;
    private final BackupSource source;
    private final Console console;
    private final Packs packs;
    private final Path drafts;
    private final SegmentCopier.Counts counts = new SegmentCopier.Counts();
    private RestorePoint point;

    public BackupRun(BackupTarget target, BackupSource source, Console console) throws IOException {
        target.create();
        target.lock();
        this.target = target;
        this.source = source;
        this.console = console;
        this.packs = new Packs(target);
        this.drafts = target.draft("snapshot.part");
    }

    /**
     * Adds the restore point, which is good unless it has a {@link #shortfall}. That depends on the segments in the
     * target alone, not on whether the drive held back its releases all the time.
     *
     * @param verifies whether to read the segments of earlier points, and copy damaged ones again
     */
    public GoodBackup addPoint(boolean verifies) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Snapshot snapshot = takeSnapshot();
        RestorePoints points = new RestorePoints(target);
        points.requireDrive(snapshot.directory());
        point = points.create();
        List<RestorePoint> earlier = points.all().stream().filter(other -> other.number() < point.number()).toList();
        counts.expectedBytes = snapshot.bytes();
        long segments = copySegments(earlier.stream().filter(RestorePoint::isAlive).toList(), verifies);
        Digest dump = Digest.ofFile(drafts.resolve(Snapshot.DUMP));
        target.store(drafts.resolve(Snapshot.DUMP), point.name(RestorePoint.DUMP));
        target.store(drafts.resolve(Snapshot.FILE_INDEX), point.name(RestorePoint.FILE_INDEX));
        point.finish(new RestorePoint.Summary(snapshot.time(), snapshot.directory(), dump, segments, counts.bytes,
                Slots.needed(counts.room), Slots.needed(counts.room - counts.objectStoreRoom), counts.missing));
        for (RestorePoint other : earlier) {
            if (!other.isFinished()) {
                other.delete();
            }
        }
        print(snapshot, start);
        return new GoodBackup(point.number(), snapshot.time(), target.toString());
    }

    /** Says what the point lacks; empty if it has every byte. */
    public Optional<String> shortfall() {
        return counts.missing == 0 ? Optional.empty() : Optional.of("The restore point is incomplete: the drive could "
                + "not read " + counts.missing + " files or objects, such as " + counts.lastMissing + ".");
    }

    /** The bytes that the point has so far. Any thread may call this. */
    public Progress progress() {
        long done = counts.bytes;
        return new Progress(done, Math.max(done, counts.expectedBytes), "bytes");
    }

    /**
     * Reads back the point's dump, its index, and a random segment each of some items, which it compares with the
     * drive's. Returns the first difference.
     */
    public Optional<String> compareSample() throws IOException, InterruptedException {
        RestorePoint stored = point.reload();
        if (!stored.hasIntactDump() || stored.readIndex(_ -> { }) != stored.summary().orElseThrow().segments()) {
            return Optional.of(stored.describe("") + " is damaged");
        }
        try (Index index = new Index(stored.fetch(RestorePoint.INDEX));
             Stream<CatalogItem> items = BackupCatalog.read(drafts.resolve(Snapshot.CATALOG))) {
            Random random = new Random();
            for (CatalogItem item : items.filter(_ -> random.nextLong(counts.items) < SAMPLE_SEGMENTS).toList()) {
                int segments = Segment.count(index.find(item.key(), 0).map(Index.Entry::itemBytes).orElse(0L));
                Optional<Index.Entry> entry = index.find(item.key(), random.nextInt(segments));
                if (entry.isPresent() && differs(item, entry.get())) {
                    return Optional.of(target + "/" + Packs.name(entry.get().pack()) + " is damaged");
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        DiskFiles.deleteTree(drafts);
    }

    private Snapshot takeSnapshot() throws IOException, InterruptedException {
        DiskFiles.deleteTree(drafts);  // of a killed run
        Path archive = Files.createDirectory(drafts).resolve("archive");
        source.saveSnapshot(archive);
        Snapshot snapshot = Snapshot.unpack(archive, drafts);
        Files.delete(archive);
        return snapshot;
    }

    /** Returns the number of entries in the index. */
    private long copySegments(List<RestorePoint> earlier, boolean verifies) throws IOException, InterruptedException {
        Set<UUID> reusable = packs.reusable(earlier);
        Indexes.Filter isUsable = entry -> reusable.contains(entry.pack()) && (!verifies || read(entry).isPresent());
        try (Indexes indexes = new Indexes(earlier); PointWriter writer = new PointWriter(point)) {
            new SegmentCopier(source, indexes, isUsable, writer, console, counts)
                    .copy(drafts.resolve(Snapshot.CATALOG));
            return writer.finish();
        }
    }

    private boolean differs(CatalogItem item, Index.Entry entry) throws InterruptedException {
        Optional<Segment> stored = read(entry);
        try {
            return stored.isEmpty() || !Arrays.equals(stored.get().data(),
                    Segment.decode(source.segment(item, entry.number()), item.key(), entry.number()).data());
        } catch (ProblemException _) {
            return false;  // the drive cannot read its own bytes now, and those of the backup match their hash
        }
    }

    private Optional<Segment> read(Index.Entry entry) {
        try {
            return Optional.of(packs.read(entry)).filter(segment -> segment.itemBytes() == entry.itemBytes());
        } catch (ProblemException damaged) {
            return Optional.empty();
        }
    }

    private void print(Snapshot snapshot, long start) {
        console.print("Restore point " + point.number() + " has the drive as of " + snapshot.time() + ": "
                + Formats.bytes(counts.bytes) + ". New: " + Console.transferred(counts.copiedBytes, start) + ".");
        console.print("Not in the backup: the master key, which a restore needs, and single chunks with a lease"
                + (counts.blocked == 0 ? "." : ", and " + counts.blocked + " blocked files or objects."));
        shortfall().ifPresent(text ->
                console.warn(text + " Bring back their servers or stores, and run the same command again."));
    }
}

package apidrive.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import apidrive.backup.source.Segment;
import apidrive.client.cli.Progress;
import apidrive.common.job.Threads;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.directory.dumps.catalog.BackupCatalog;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.object.write.ObjectWriter;

/** Brings the segments of a catalog into a restore point, from earlier points or else from the drive. */
final class SegmentCopier {
    private static final int THREADS = 4;  // requests at a time; each holds 4 MiB on both sides

    /** A segment that was looked for. Exactly one of {@code known}, {@code copied} and {@code failure} is not null. */
    private record Found(CatalogItem item, int number, long itemBytes, Index.Entry known, byte[] copied,
            ProblemException failure) {
    }

    /** What a run has added to the restore point, and the items that it could not read or that are blocked. */
    static final class Counts {
        volatile long expectedBytes;
        volatile long bytes;
        long copiedBytes;
        long room;  // bytes of a node's capacity
        long objectStoreRoom;  // the part of it for items in the object store
        long items;
        long missing;
        long blocked;
        String lastMissing;
    }

    private final BackupSource source;
    private final Indexes earlier;
    private final Indexes.Filter isUsable;
    private final PointWriter writer;
    private final Console console;
    private final Counts counts;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Threads.named("apidrive-backup"));
    private Progress progress;

    /** {@code isUsable} decides whether an entry of an earlier point saves the copy. */
    SegmentCopier(BackupSource source, Indexes earlier, Indexes.Filter isUsable, PointWriter writer, Console console,
            Counts counts) {
        this.source = source;
        this.earlier = earlier;
        this.isUsable = isUsable;
        this.writer = writer;
        this.console = console;
        this.counts = counts;
    }

    /** Copies all items, and names those that the drive cannot read. May be called once. */
    void copy(Path catalog) throws IOException, InterruptedException {
        try (Stream<CatalogItem> items = BackupCatalog.read(catalog);
             Progress shown = console.progress("backup", counts.expectedBytes)) {
            progress = shown;
            InOrder<Found> firstSegments = new InOrder<>(threads, THREADS, this::copyItem);
            for (CatalogItem item : (Iterable<CatalogItem>) items::iterator) {
                firstSegments.submit(() -> find(item, 0));
            }
            firstSegments.drain();
        } finally {
            threads.shutdownNow();
        }
    }

    /** Only the first segment tells how many there are. */
    private void copyItem(Found first) throws IOException, InterruptedException {
        counts.items++;
        try {
            add(first);
            InOrder<Found> others = new InOrder<>(threads, THREADS, this::add);
            for (int next = 1; next < Segment.count(first.itemBytes()); next++) {
                int number = next;
                others.submit(() -> find(first.item(), number));
            }
            others.drain();
            long room = ObjectWriter.room(first.itemBytes());
            counts.room += room;
            counts.objectStoreRoom += first.item().isInObjectStore() ? room : 0;
        } catch (ProblemException e) {
            String name = source.describe(first.item());
            if (e.problem() == Problem.CHUNK_BLOCKED) {
                counts.blocked++;
            } else {
                counts.missing++;
                counts.lastMissing = name;
            }
            progress.hide();
            console.warn("not in the backup: " + name + ": " + e.detail());
        }
    }

    private Found find(CatalogItem item, int number) throws IOException, InterruptedException {
        Optional<Index.Entry> known = earlier.find(item.key(), number, isUsable);
        if (known.isPresent()) {
            return new Found(item, number, known.get().itemBytes(), known.get(), null, null);
        }
        try {
            byte[] encoded = source.segment(item, number);
            return new Found(item, number, Segment.decode(encoded, item.key(), number).itemBytes(), null, encoded,
                    null);
        } catch (ProblemException e) {
            return new Found(item, number, 0, null, null, e);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate")  // only one thread writes the counts
    private void add(Found segment) throws IOException {
        if (segment.failure() != null) {
            throw segment.failure();
        }
        int length = Segment.length(segment.itemBytes(), segment.number());
        if (segment.known() != null) {
            writer.add(segment.known());
        } else {
            writer.add(segment.item().key(), segment.number(), segment.itemBytes(), segment.copied());
            counts.copiedBytes += length;
        }
        counts.bytes += length;
        progress.advance(length);
    }
}

package apidrive.backup.restore;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.backup.InOrder;
import apidrive.backup.PointReader;
import apidrive.backup.source.Segment;
import apidrive.client.cli.Progress;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.directory.dumps.catalog.BackupCatalog;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.directory.dumps.catalog.RestoreRows;
import apidrive.object.ObjectHasher;
import apidrive.object.write.ChunkSink;
import apidrive.object.write.ObjectChunker;

/**
 * Cuts the items of a restore point into chunks again, and stores these with their pins. An item counts as restored
 * only if its tree is the one that the directory names. Items in the object store get no chunks.
 */
final class ChunkRestore {
    private static final int THREADS = 3;  // transactions at a time
    private static final long CHECKPOINT_CHUNKS = 2_000;  // 125 MiB: what a killed run repeats, besides one item

    private final PointReader point;
    private final ChunkTarget target;
    private final RestoreRows rows;
    private final int defaultCopies;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Threads.named("apidrive-restore"));
    private final InOrder<Void> writes = new InOrder<>(threads, THREADS, _ -> { });
    private final Deque<RestoredChunk> unsent = new ArrayDeque<>();
    private long sinceCheckpoint;
    private long bytes;

    ChunkRestore(PointReader point, ChunkTarget target, RestoreRows rows, int defaultCopies) {
        this.point = point;
        this.target = target;
        this.rows = rows;
        this.defaultCopies = defaultCopies;
    }

    /**
     * Restores the catalog after the first {@code done} items; returns the pins of those that are missing or damaged.
     * The next run begins no later than at the first of them. May be called once.
     */
    Set<UUID> run(Path catalog, long done, Progress progress, BiConsumer<CatalogItem, ProblemException> onMissing)
            throws IOException, InterruptedException {
        Set<UUID> missing = new HashSet<>();
        long position = 0;
        try (Stream<CatalogItem> items = BackupCatalog.read(catalog)) {
            for (CatalogItem item : (Iterable<CatalogItem>) items::iterator) {
                try {
                    if (position++ < done || item.isInObjectStore()) {
                        progress.advance(item.bytes());
                    } else {
                        restore(item, progress);
                    }
                } catch (ProblemException e) {
                    missing.add(item.pin());
                    onMissing.accept(item, e);
                }
                if (sinceCheckpoint >= CHECKPOINT_CHUNKS && missing.isEmpty()) {
                    flush();
                    rows.advance(position);
                }
            }
            flush();
            return missing;
        } finally {
            threads.shutdownNow();
        }
    }

    /** The bytes that this run has read. */
    long bytes() {
        return bytes;
    }

    private void restore(CatalogItem item, Progress progress) throws IOException, InterruptedException {
        Segment first = point.read(item.key(), 0);
        int copies = IntStream.of(first.copies(), item.copies()).filter(count -> count > 0).findFirst()
                .orElse(defaultCopies);
        ObjectHasher hasher = new ObjectHasher();
        ObjectChunker chunker = new ObjectChunker(sink(item, copies),
                item.isPublic() ? leaf -> hasher.update(leaf.data()) : _ -> { }, ObjectChunker.State.EMPTY);
        for (int number = 0; number < Segment.count(first.itemBytes()); number++) {
            byte[] data = (number == 0 ? first : point.read(item.key(), number)).data();
            chunker.readFrom(new ByteArrayInputStream(data), data.length);
            send(RestoreRoute.MAX_CHUNKS);
            progress.advance(data.length);
            bytes += data.length;
        }
        boolean isSame = item.root().isEmpty() ? Arrays.equals(chunker.state().tree(), item.tree())
                : chunker.finish(first.label(), () -> item.isPublic() ? hasher.digests() : ObjectDigests.NONE).id()
                        .equals(item.root().get());
        if (!isSame) {
            throw DIGEST_MISMATCH.because("the bytes in the backup are not those that the directory names");
        }
    }

    private ChunkSink sink(CatalogItem item, int copies) {
        return new ChunkSink() {
            @Override
            public void put(Chunk chunk, Optional<StoredObject> object) {
                unsent.add(new RestoredChunk(chunk, item.pin(), copies, object));
            }

            @Override
            public void drain() {
                // the drive is closed, so a root may be stored before its leaves
            }
        };
    }

    private void flush() throws IOException, InterruptedException {
        send(1);
        writes.drain();
        sinceCheckpoint = 0;
    }

    /** Sends batches while at least {@code minChunks} chunks are waiting. */
    private void send(int minChunks) throws IOException, InterruptedException {
        while (unsent.size() >= minChunks) {
            List<RestoredChunk> batch = new ArrayList<>();
            while (batch.size() < RestoreRoute.MAX_CHUNKS && !unsent.isEmpty()) {
                batch.add(unsent.remove());
            }
            sinceCheckpoint += batch.size();
            writes.submit(() -> {
                target.store(batch);
                return null;
            });
        }
    }
}

package apidrive.backup;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipOutputStream;

/**
 * Writes the index of a new restore point, and the packs for its new segments. The caller adds segments in the order
 * of the index. An entry is written only after its pack is durable, so the next run can use the index of a killed
 * one.
 */
final class PointWriter implements Closeable {
    private static final long PACK_BYTES = 64 << 20;  // the most that a killed run copies again
    private static final int PACK_SEGMENTS = 1_000;  // each read opens the pack, and with it the list of its entries
    private static final int MAX_WAITING = 100_000;  // entries in memory: 10 MB
    private static final Duration CHECKPOINT = Duration.ofMinutes(5);  // how often a bucket gets the index so far

    private final Packs packs;
    private final String indexName;
    private final Path indexFile;
    private final OutputStream index;
    private final List<Index.Entry> waiting = new ArrayList<>();
    private ZipOutputStream draft;  // null while no pack is being written
    private UUID pack;
    private long packBytes;
    private int packSegments;
    private long entries;
    private long storedAtNanos = System.nanoTime();

    PointWriter(RestorePoint point) throws IOException {
        this.packs = new Packs(point.target());
        this.indexName = point.name(RestorePoint.INDEX);
        this.indexFile = point.target().draft(indexName);
        this.index = new BufferedOutputStream(Files.newOutputStream(indexFile));
    }

    /** Adds a segment that an earlier run stored. */
    void add(Index.Entry entry) throws IOException {
        waiting.add(entry);
        entries++;
        if (packBytes >= PACK_BYTES || packSegments >= PACK_SEGMENTS || waiting.size() >= MAX_WAITING) {
            flush();
        }
    }

    /** Adds a new segment, encoded. */
    void add(UUID key, int number, long itemBytes, byte[] segment) throws IOException {
        if (draft == null) {
            draft = packs.openDraft();
            pack = UUID.randomUUID();
        }
        Packs.add(draft, key, number, segment);
        packBytes += segment.length;
        packSegments++;
        add(new Index.Entry(key, number, itemBytes, pack));
    }

    /** Makes everything durable; returns the number of entries. */
    long finish() throws IOException {
        flush();
        packs.target().store(indexFile, indexName);
        return entries;
    }

    @Override
    public void close() throws IOException {
        try (index) {
            if (draft != null) {
                draft.close();
            }
        } finally {
            Files.deleteIfExists(packs.draft());
        }
    }

    private void flush() throws IOException {
        if (draft != null) {
            draft.close();
            packs.publishDraft(pack);
            draft = null;
            packBytes = 0;
            packSegments = 0;
        }
        for (Index.Entry entry : waiting) {
            index.write(entry.encode());
        }
        waiting.clear();
        index.flush();
        if (System.nanoTime() - storedAtNanos > CHECKPOINT.toNanos()) {
            packs.target().store(indexFile, indexName);
            storedAtNanos = System.nanoTime();
        }
    }
}

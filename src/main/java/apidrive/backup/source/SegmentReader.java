package apidrive.backup.source;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import apidrive.piece.PieceReader;

/** Reads segments from the chunks of the network, or else from pieces. Both are verified as they are read. */
public final class SegmentReader {
    private final ObjectReader objects;
    private final ReplicatedChunks chunks;
    private final PieceReader pieces;

    public SegmentReader(ObjectReader objects, ReplicatedChunks chunks, PieceReader pieces) {
        this.objects = objects;
        this.chunks = chunks;
        this.pieces = pieces;
    }

    /**
     * Returns a segment, also of an item that was deleted or moved while releases were held back. Throws MALFORMED if
     * the item has no such segment, and the errors of reading chunks and pieces.
     */
    public Segment read(CatalogItem item, int number) {
        if (item.root().isEmpty()) {
            return read(item, number, objects.openUnfinished(item.tree()), new Document());
        }
        ChunkId root = item.root().get();
        try {
            OpenObject object = item.isPublic() ? objects.open(root) : objects.openTree(root);
            Document details = number > 0 ? new Document()
                    : Segment.details(object.object().label(), chunks.retrieve(root).copies());
            return read(item, number, new StoredBytes(object.object().size(), object::openRange), details);
        } catch (ProblemException e) {
            if (e.problem() == Problem.CHUNK_BLOCKED) {
                throw e;
            }
            return readPieces(item, number, root, e);
        }
    }

    private Segment readPieces(CatalogItem item, int number, ChunkId root, ProblemException ofChunks) {
        ProblemException first = null;
        for (StoredBytes coded : pieces.allCodings(item.pin(), root)) {
            try {
                return read(item, number, coded, new Document());
            } catch (ProblemException e) {
                first = first == null ? e : first;
            }
        }
        throw first == null || ofChunks.problem() == Problem.BUSY ? ofChunks : first;
    }

    private static Segment read(CatalogItem item, int number, StoredBytes stored, Document details) {
        if (number < 0 || number >= Segment.count(stored.size())) {
            throw MALFORMED.because("the item has no segment " + number);
        }
        long from = (long) number * Segment.BYTES;
        byte[] data = new byte[Segment.length(stored.size(), number)];
        try (RangeReader range = stored.openRange(from, from + data.length)) {
            new DataInputStream(range.stream()).readFully(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Segment(item.key(), number, stored.size(), details, data);
    }
}

package apidrive.chunk;

import java.nio.ByteBuffer;
import java.util.Optional;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * A ready-made BSON response to a retrieve request, including the chunk's bytes. It is held off-heap, so the operating
 * system can send it without an extra copy. Immutable.
 */
public final class OffHeapResponse {
    private static final int OVERHEAD_BYTES = Format.BSON.encode(document(new byte[0])).limit();
    private static final int TRAILER_BYTES = 1;  // last byte of the document

    private final ByteBuffer bson;
    private final int size;

    private OffHeapResponse(ByteBuffer bson, int size) {
        this.bson = bson;
        this.size = size;
    }

    /** Creates the response document: {@code Id} is null, and the data is the last field. */
    public static Document document(byte[] data) {
        return new Document().with("Id", null).with("Data", data);
    }

    /** Builds the response for a chunk in a buffer from {@code budget}; empty if the budget is exhausted. */
    static Optional<OffHeapResponse> of(Chunk chunk, OffHeapBudget budget) {
        return budget.allocate(OVERHEAD_BYTES + chunk.size()).map(buffer -> new OffHeapResponse(
                buffer.put(Format.BSON.encode(document(chunk.data()))).flip().asReadOnlyBuffer(), chunk.size()));
    }

    /** Returns the whole document. */
    public ByteBuffer bson() {
        return bson.duplicate();
    }

    /** Returns only the bytes of the chunk. */
    public ByteBuffer bytes() {
        return bson.slice(bson.limit() - TRAILER_BYTES - size, size);
    }
}

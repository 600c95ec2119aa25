package apidrive.object.read;

import java.util.Iterator;
import java.util.function.Function;

import apidrive.object.PartList;

/** Reads a range of the bytes of several parts. Opens one part at a time, and only the parts in the range. */
final class PartSequence {
    private final Function<PartList.Part, StoredBytes.Ranges> opener;
    private final Iterator<PartList.Part> parts;
    private final long from;
    private final long to;
    private long nextOffset;  // where the next part begins
    private RangeReader current;  // null while no part is open

    PartSequence(Function<PartList.Part, StoredBytes.Ranges> opener, Iterable<PartList.Part> parts, long from,
            long to) {
        this.opener = opener;
        this.parts = parts.iterator();
        this.from = from;
        this.to = to;
    }

    /** Waits for the first bytes. Throws if they cannot be read. */
    void await() {
        if (openPart()) {
            current.await();
        }
    }

    /** Returns the next block; null after the last. */
    byte[] next() {
        while (openPart()) {
            byte[] block = current.next();
            if (block != null) {
                return block;
            }
            closePart();
        }
        return null;
    }

    void closePart() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    /** Opens the next part unless one is open; returns false at the end of the range. */
    private boolean openPart() {
        while (current == null && nextOffset < to) {
            PartList.Part part = parts.next();
            long first = Math.max(0, from - nextOffset);
            long end = Math.min(part.size(), to - nextOffset);
            if (first < end) {
                current = opener.apply(part).open(first, end);
            }
            nextOffset += part.size();
        }
        return current != null;
    }
}

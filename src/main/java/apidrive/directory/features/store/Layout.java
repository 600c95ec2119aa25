package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.MALFORMED;

/**
 * Where and in how many pieces each stripe of a content is stored. Plain copies are the case of one data piece: three
 * copies are 1 + 2.
 *
 * @param data   pieces that are needed to read a stripe, 1 to {@link #MAX_DATA}
 * @param parity further pieces, 0 to {@link #MAX_PARITY}; this many stores may be lost
 */
public record Layout(Location location, int data, int parity) {
    public static final int MAX_DATA = 16;
    public static final int MAX_PARITY = 7;
    /** Erasure coding with 4 + 2 pieces survives as many losses as three copies, in half the space. */
    public static final int DEFAULT_DATA = 4;
    public static final int DEFAULT_PARITY = 2;
    /** One copy in the object store of the drive, which protects it by its own means. */
    public static final Layout OBJECT_STORE = new Layout(Location.OBJECT_STORE, 1, 0);

    /** Throws MALFORMED for numbers out of range. */
    public Layout {
        if (data < 1 || data > MAX_DATA || parity < 0 || parity > MAX_PARITY) {
            throw MALFORMED.because("a layout has 1 to " + MAX_DATA + " data pieces and 0 to " + MAX_PARITY
                    + " parity pieces");
        }
        if (location == Location.OBJECT_STORE && data + parity > 1) {
            throw MALFORMED.because("the object store gets one copy of each file");
        }
    }

    public static Layout copies(Location location, int copies) {
        return new Layout(location, 1, copies - 1);
    }

    /** The number of pieces of each stripe, and so of different stores. */
    public int pieces() {
        return data + parity;
    }

    /**
     * Returns how many pieces of each stripe must be stored if {@code stores} stores exist. Copies on servers behave
     * like chunks: a small network stores fewer, and adds the others when it grows.
     */
    public int requiredPieces(int stores) {
        return isCopiesOnServers() ? Math.max(1, Math.min(pieces(), stores)) : pieces();
    }

    /** Whether the pieces are large ones, in the object store of the drive. */
    public boolean isInObjectStore() {
        return location == Location.OBJECT_STORE;
    }

    /** Whether this is plain copies on servers, which is also what chunks are. */
    public boolean isCopiesOnServers() {
        return location == Location.SERVERS && data == 1;
    }
}

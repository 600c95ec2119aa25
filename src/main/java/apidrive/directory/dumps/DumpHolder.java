package apidrive.directory.dumps;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import apidrive.common.wire.Digest;

/**
 * The dumps on one node: this one, or a peer. Each call can be repeated. A peer's methods throw ProblemException or
 * PeerFailure if it refuses or does not answer.
 */
public interface DumpHolder {
    /**
     * What a node remembers.
     *
     * @param epoch the highest epoch of its directory that it has seen; 0 if none. Unlike the dumps, it is not signed
     * @param dumps the dumps that it knows of, and for each whether it has the bytes
     */
    record Memory(long epoch, Map<SignedDump, Boolean> dumps) {
    }

    Memory list();

    /** Adds a dump to the node's list, and thins out the list; returns whether the dump is on it now. */
    boolean announce(SignedDump dump);

    /**
     * Stores a part of a listed dump, or throws NOT_FOUND. The last part must come last: it completes the dump, or
     * throws MALFORMED if the bytes do not have their SHA-256. The first throws NO_FREE_SLOT unless all have room.
     */
    void store(Digest dump, int part, byte[] data);

    /** Returns a part of a dump; throws NOT_FOUND if the node lacks it. */
    byte[] fetch(Digest dump, int part);

    /** Adds a dump to the node's list, and stores all its bytes. Throws like {@link #store}. */
    default void storeFile(SignedDump dump, Path file) throws IOException {
        announce(dump);
        try (InputStream in = Files.newInputStream(file)) {
            for (int part = 0; part < dump.parts(); part++) {
                store(dump.sha256(), part, in.readNBytes(SignedDump.PART_BYTES));
            }
        }
    }

    /** Copies a dump from this node to another, which must have it on its list. */
    default void copy(SignedDump dump, DumpHolder to) {
        for (int part = 0; part < dump.parts(); part++) {
            to.store(dump.sha256(), part, fetch(dump.sha256(), part));
        }
    }
}

package apidrive.cluster.release;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Optional;

import apidrive.common.wire.NodeId;

/** The highest epoch that this node has seen of each directory. Thread-safe. */
public interface DirectoryEpochs {
    /** Returns the directory of this node's drive; empty until the node has learned it. */
    Optional<NodeId> ownDirectory();

    /** Remembers an epoch, unless a higher one is known. Returns the highest epoch, which is durable by then. */
    long raise(NodeId directory, long epoch);

    /**
     * Remembers the epoch of a signature that the caller has verified. Throws FORBIDDEN if a higher one is known: the
     * directory was restored since, and may need the bytes again.
     */
    default void requireCurrent(DirectorySignature verified) {
        long highest = raise(verified.directory(), verified.epoch());
        if (highest > verified.epoch()) {
            throw FORBIDDEN.because("the message is from epoch " + verified.epoch()
                    + " of the directory, which has since begun epoch " + highest);
        }
    }
}

package apidrive.common.sql;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;

/** The disk on which PostgreSQL stores the database of a node. Thread-safe. */
public interface Disk {
    /** The {@link #roomForRows} of a disk that has used up its reserve too. PostgreSQL needs the rest to run. */
    long EXHAUSTED = -1;

    /** How much room the disk has for uploads. */
    enum State {
        OK, LOW, FULL, UNKNOWN;

        public boolean isLowOrFull() {
            return this == LOW || this == FULL;
        }

        public String text() {
            return LowerCase.of(name());
        }
    }

    /** Returns NO_FREE_SLOT with advice. {@code state} follows "the disk of the server", such as "is full". */
    static ProblemException refusal(String state) {
        return NO_FREE_SLOT.because("the disk of the server " + state + "; ask the administrator for more space");
    }

    State state();

    /** Returns the size of the disk; {@link Long#MAX_VALUE} if the node cannot measure it. */
    long totalBytes();

    /** Returns the bytes that uploads may still use; empty if the node cannot measure the free space. */
    Optional<Long> room();

    /** Whether uploads may enlarge the files of the database. */
    boolean mayGrow();

    /**
     * Returns the bytes by which the directory may grow, or {@link #EXHAUSTED}; {@link Long#MAX_VALUE} if the node
     * cannot measure them. They include half of the space that uploads leave free, and are positive while new
     * files can use the space of deleted ones.
     */
    long roomForRows();

    /** Whether there is room for work that needs space only briefly, such as moving rows out of an expired table. */
    boolean hasWorkingSpace();

    /** Frees the space of deleted rows in {@code table}, and returns the bytes that fit there. May take minutes. */
    long vacuum(String table);

    /** Sets the bytes that {@link #tryReuse} may claim, after a {@link #vacuum} of the chunks. */
    void setReusable(long bytes);

    /** Claims space of deleted chunks; returns false if too little is left. */
    boolean tryReuse(long bytes);

    /**
     * Records that rows of this size were inserted or deleted. On a full disk, this may wait for a checkpoint, so that
     * the write-ahead log does not grow.
     */
    void recordChange(long bytes);

    /** Records that PostgreSQL refused a write because the disk is full. */
    void recordFull();
}

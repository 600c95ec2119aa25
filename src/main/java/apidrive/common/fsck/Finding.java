package apidrive.common.fsck;

import java.util.Optional;

import apidrive.common.text.LowerCase;

/**
 * A fault that a check found.
 *
 * @param subject id of the faulty chunk or piece, or name of the faulty counter
 * @param detail  human-readable description
 * @param repair  corrects the fault if it still exists, or lets a job do so; throws ProblemException if that failed.
 *                Empty if the fault cannot be repaired here
 */
public record Finding(Kind kind, String subject, String detail, Optional<Runnable> repair) {
    /** Returns a copy whose detail is prefixed with the object's name. */
    public Finding of(String object) {
        return new Finding(kind, subject, object + ": " + detail, repair);
    }

    /** The kinds of faults. */
    public enum Kind {
        /** No reachable server has a chunk that an object needs. */
        CHUNK_MISSING,
        /** A chunk of an object has fewer copies than are wanted. */
        COPIES_MISSING,
        /** A chunk cannot be read as the tree node that its object expects. */
        TREE_BROKEN,
        /** A chunk of an object is stored on this node, but lacks the object's pin. */
        PIN_MISSING,
        /** The bytes of a file that is stored in the directory do not match their hash. */
        INLINE_DAMAGED,
        /** A server or the object store has lost or changed a piece. */
        PIECE_DAMAGED,
        /** A chunk's pin flag or pin checksum does not match its pins. */
        PIN_MARK_WRONG,
        /** The counts of slots and bytes do not match the chunks. */
        SLOT_COUNT_MISMATCH;

        /** Returns the name in lower case, with hyphens. */
        public String text() {
            return LowerCase.of(name()).replace('_', '-');
        }
    }
}

package apidrive.fsck;

import java.util.Locale;
import java.util.Optional;

/**
 * A fault that a check found.
 *
 * @param subject id of the chunk, or name of the count, that is wrong
 * @param detail  human-readable description
 * @param repair  corrects the fault if it still exists, or lets a job do so; throws ProblemException if that failed.
 *                Empty if the fault cannot be repaired here
 */
public record Finding(Kind kind, String subject, String detail, Optional<Runnable> repair) {
    /** Returns the finding with the name of its object before the detail. */
    public Finding of(String object) {
        return new Finding(kind, subject, object + ": " + detail, repair);
    }

    /** The kinds of faults. */
    public enum Kind {
        /** No reachable server has a chunk that an object needs. */
        CHUNK_MISSING,
        /** A chunk of an object has fewer copies than are wanted. */
        COPIES_MISSING,
        /** A chunk that should be a node of an object's tree is not one. */
        TREE_BROKEN,
        /** A chunk of an object is here without the object's pin. */
        PIN_MISSING,
        /** The row of a chunk says that it has pins, and it has none, or the other way round. */
        PIN_MARK_WRONG,
        /** The counts of slots and bytes do not match the chunks. */
        SLOT_COUNT_MISMATCH;

        /** Returns the name in lower case, with hyphens. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}

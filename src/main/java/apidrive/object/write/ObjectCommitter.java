package apidrive.object.write;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.StoredObject;
import apidrive.object.Uploader;

/** Records a new object, so that its pin keeps the chunks. */
public interface ObjectCommitter<T> {
    /** Returns a new pin, which the chunks get while they are stored. */
    UUID newPin();

    /** Returns the client that stores the object; empty if it has neither an account nor a secret. */
    Optional<Uploader> uploader();

    /**
     * Records the object durably. A refusal ({@link apidrive.common.problem.Problem#isRefusal}) means that nothing was
     * recorded; after any other failure the outcome is unknown.
     */
    T commit(StoredObject object, UUID pin);

    /** Releases a pin that no object needs, and under which about {@code size} bytes were stored. */
    void release(UUID pin, long size);

    /**
     * Releases the pin after a failure, unless {@link #commit} may have recorded the object. In that case
     * {@link apidrive.cluster.release.PinCollectorJob} later checks whether the pin is in use.
     */
    default void releaseAfter(Throwable failure, UUID pin, long size, boolean isCommitting) {
        boolean isRefusal = failure instanceof ProblemException refused && refused.problem().isRefusal();
        if (!isCommitting || isRefusal) {
            try {
                release(pin, size);
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }
}

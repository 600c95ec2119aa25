package apidrive.object.write;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.StoredObject;
import apidrive.object.Uploader;

/** Records a new object, so that its pin keeps the chunks. */
public interface ObjectCommitter<T> {
    /** Returns a new pin, which the chunks get while they are stored. */
    UUID newPin();

    /** Returns the client that stores the object; empty if it has neither an account nor a secret. */
    Optional<Uploader> uploader();

    /** Records the object durably. After a failure, it may have been recorded all the same. */
    T commit(StoredObject object, UUID pin);

    /** Releases a pin under which about {@code size} bytes were stored, unless the directory has recorded it. */
    void release(UUID pin, long size);

    /**
     * Releases the pin after a failure, unless the transaction of {@link #commit} may still be running. In that case
     * {@link apidrive.cluster.release.PinCollectorJob} later checks whether the pin is in use.
     */
    default void releaseAfter(Throwable failure, UUID pin, long size, boolean isCommitting) {
        if (!isCommitting || hasEnded(failure)) {
            try {
                release(pin, size);
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /**
     * Whether a transaction that failed in this way has certainly ended, or has never begun. That includes a
     * protocol's own exceptions, and bugs: a client that can cause one must not keep its bytes.
     */
    private static boolean hasEnded(Throwable failure) {
        if (failure instanceof SqlFailure sql && !sql.hadConnection()) {
            return true;
        }
        boolean isAnswered = !(failure instanceof ProblemException refused)
                || refused.problem().isRefusal() || refused.problem() == Problem.BUSY;
        return isAnswered && !SqlFailure.isUnavailable(failure);
    }
}

package apidrive.object.write;

import java.util.function.Supplier;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.StoredObject;

/**
 * An object whose chunks are durable, but whose pin no row of the directory has yet. The caller must {@link #commit}
 * it next.
 *
 * @param bytes about how many bytes the pin keeps
 */
public record UncommittedObject(StoredObject object, NewPin pin, long bytes) {
    /**
     * Runs the transaction that records the pin, and releases the pin if that is refused. If its outcome is unknown,
     * the pin stays, and {@link apidrive.cluster.release.PinCollectorJob} later checks whether it is in use.
     */
    public <T> T commit(Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (RuntimeException | Error e) {
            if (hasEnded(e)) {
                pin.releaseAfter(e, bytes);
            }
            throw e;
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

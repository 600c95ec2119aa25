package apidrive.http.connection;

import java.io.InterruptedIOException;
import java.util.Optional;

import apidrive.common.gate.Admission;
import apidrive.common.problem.ProblemException;

/** What the two bodies and the place need of their exchange. Its monitor guards the fields of the bodies. */
interface BodyOwner {
    /** Applies a change under the lock, wakes the route, and does all that is possible without the client. */
    void update(Runnable change);

    /** Makes the route wait for the next {@link #update}. */
    void awaitEvent() throws InterruptedIOException;

    /** Whether the route runs on a thread of the node, and so may wait for the client. */
    boolean mayBlock();

    boolean isDone();

    /** Whether the request was cancelled, or its connection is known to be closed. */
    boolean isGone();

    /** The reason of {@link #cancel}, if that was called. */
    Optional<ProblemException> cancellation();

    /** See {@link Admission#cancel}. */
    void cancel(ProblemException reason);
}

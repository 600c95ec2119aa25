package apidrive.http.connection;

import java.io.InterruptedIOException;

import apidrive.common.batch.Client;

/** What the two bodies need of their exchange. Its monitor is the lock that guards their fields. */
interface BodyOwner extends Client {
    /** Applies a change under the lock, wakes the route, and does all that is possible without the client. */
    void update(Runnable change);

    /** Makes the route wait for the next {@link #update}. */
    void awaitEvent() throws InterruptedIOException;

    /** Makes the route wait for a new turn after it has waited for its body. Call this without the lock. */
    void resumeTurn();

    /** Whether the route runs on a thread of the node, and so may wait for the client. */
    boolean mayBlock();

    boolean isDone();
}

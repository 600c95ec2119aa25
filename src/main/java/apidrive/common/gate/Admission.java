package apidrive.common.gate;

import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;

/**
 * A running request's place in the gate. Any thread may cancel the request; only its route calls the other methods,
 * outside transactions. A method that changes the place waits for its client's turn, and throws BUSY if the queue is
 * full or does not move. A request of the class ADMIN always stays in it.
 */
public interface Admission {
    /** The most bytes of a file that a light request moves. A route can send so many without waiting. */
    int LIGHT_BYTES = 256 << 10;

    /** For work that has passed no gate, such as that of a job. It never waits, and cannot be cancelled. */
    Admission NONE = new Admission() { };

    /** Counts the request against the account with this name from now on. Call it after the authentication. */
    default void identify(String account) {
    }

    /** Exchanges the place for one of this class. */
    default void moveTo(RequestClass type) {
    }

    /** Makes a light request a transfer. */
    default void beginTransfer() {
    }

    /** Makes a light request a transfer, unless it moves few bytes; -1 stands for an unknown number. */
    default void beginTransfer(long bytes) {
        if (bytes < 0 || bytes > LIGHT_BYTES) {
            beginTransfer();
        }
    }

    /** Runs work in a place of another class. If the work succeeds, returns to the present class. */
    default <T> T runAs(RequestClass type, Supplier<T> work) {
        return work.get();
    }

    /** Gives up the place while the route waits for an event, and then takes one again. */
    default void awaitWithoutPlace(Runnable wait) {
        wait.run();
    }

    /** Ends the request. The client gets {@code reason}, or loses its connection if the answer has begun. */
    default void cancel(ProblemException reason) {
    }

    /** Whether the request was cancelled, or its connection is known to be closed. A waiting route must end then. */
    default boolean isAbandoned() {
        return false;
    }

    /** Throws the reason if the request was cancelled. Call it in long work that neither receives nor sends. */
    default void requireNotCancelled() {
    }
}

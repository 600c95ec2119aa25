package apidrive.cluster.transport;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.concurrent.CancellationException;

/**
 * A call to a peer was not sent or got no usable answer. A problem that the peer reports is a ProblemException
 * instead.
 */
public final class PeerFailure extends RuntimeException {
    /** What went wrong. */
    public enum Kind {
        /** This node may not call the peer's URL or one of its addresses. */
        REFUSED,
        /** The name is unknown, or the connection was refused or lost. */
        UNREACHABLE,
        /** No complete answer arrived in time. */
        TIMED_OUT,
        /** The answer exceeds the size limit. */
        TOO_LONG,
        /** The answer is not from a node of this network: a redirect, a web page, or no proof of the shared key. */
        NOT_A_PEER
    }

    private final Kind kind;

    /** {@code cause} may be null. */
    public PeerFailure(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Translates a failure of the HTTP client into a {@link PeerFailure}; a cancellation is returned unchanged. */
    static RuntimeException of(URI peer, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof PeerFailure known) {
                return known;
            }
        }
        if (failure instanceof CancellationException cancelled) {
            return cancelled;
        }
        Kind kind = failure instanceof SocketTimeoutException ? Kind.TIMED_OUT : Kind.UNREACHABLE;
        return new PeerFailure(kind, peer + ": " + describe(failure), failure);
    }

    private static String describe(Throwable failure) {
        if (failure instanceof ConnectException) {
            return "connection refused";
        }
        boolean hasMessage = failure instanceof IOException && failure.getMessage() != null;
        return hasMessage ? failure.getMessage() : failure.toString();
    }

    public Kind kind() {
        return kind;
    }
}

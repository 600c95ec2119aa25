package apidrive.cluster.transport;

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

    public Kind kind() {
        return kind;
    }
}

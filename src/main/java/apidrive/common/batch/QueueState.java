package apidrive.common.batch;

/** What one request tells the queues while its route runs. Thread-safe. */
public final class QueueState {
    private volatile String principal = "";
    private volatile boolean awaitsTransfer;

    void setPrincipal(String name) {
        principal = name;
    }

    /** Empty text for all anonymous clients. */
    String principal() {
        return principal;
    }

    /** Whether the request has been waiting for a while for the permit of a transfer. */
    boolean awaitsTransfer() {
        return awaitsTransfer;
    }

    void setAwaitsTransfer(boolean awaits) {
        awaitsTransfer = awaits;
    }
}

package apidrive.common.batch;

import java.util.concurrent.atomic.AtomicInteger;

/** What one request tells the queues while its route runs. Thread-safe. */
public final class QueueState {
    private final AtomicInteger transfers = new AtomicInteger();
    private volatile String principal = "";
    private volatile boolean awaitsTransfer;

    void setPrincipal(String name) {
        principal = name;
    }

    /** Empty text for all anonymous clients. */
    String principal() {
        return principal;
    }

    /** Whether the request has been waiting for a while to begin or continue a transfer. */
    boolean awaitsTransfer() {
        return awaitsTransfer;
    }

    /** Whether the request holds the permit of a transfer. */
    public boolean isTransfer() {
        return transfers.get() > 0;
    }

    void addTransfers(int permits) {
        transfers.addAndGet(permits);
    }

    /** Call this before and after any long wait that the node imposes on a transfer. */
    public void setAwaitsTransfer(boolean awaits) {
        awaitsTransfer = awaits;
    }
}

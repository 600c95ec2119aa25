package apidrive.http.connection;

/** Counts the heap that one request and its answer take. The lock of the exchange guards it. */
final class ExchangeMemory {
    private static final int WAITING_ROUTE_BYTES = 1 << 20;  // the parsed request, and a page of a streamed list

    private final long containerBytes;
    private final RequestBody in;
    private final ResponseBody out;
    private final BufferGrowth growth;
    private long mostBuffered;
    private boolean hasPermit;

    ExchangeMemory(long containerBytes, RequestBody in, ResponseBody out, BufferGrowth growth) {
        this.containerBytes = containerBytes;
        this.in = in;
        this.out = out;
        this.growth = growth;
    }

    /** Notes that a permit limits the memory of the route. */
    void notePermit() {
        hasPermit = true;
    }

    /** The memory that the exchange uses without a thread, or while a route without a permit waits to write. */
    long idleBytes(boolean isRouteRunning) {
        long bytes = containerBytes + buffered();
        if (!isRouteRunning) {
            return bytes;
        }
        return out.isFull() && !hasPermit ? bytes + WAITING_ROUTE_BYTES : 0;
    }

    /** Reports by how much the buffers exceed their largest size so far. */
    void reportGrowth() {
        long added = buffered() - mostBuffered;
        if (added > 0) {
            mostBuffered += added;
            growth.add(added);
        }
    }

    private long buffered() {
        return in.bufferedBytes() + out.bufferedBytes();
    }
}

package apidrive.http.connection;

/** Counts the heap that one request and its answer take. The lock of the exchange guards it. */
final class ExchangeMemory {
    private final long containerBytes;
    private final RequestBody in;
    private final ResponseBody out;
    private final BufferGrowth growth;
    private long mostBuffered;

    ExchangeMemory(long containerBytes, RequestBody in, ResponseBody out, BufferGrowth growth) {
        this.containerBytes = containerBytes;
        this.in = in;
        this.out = out;
        this.growth = growth;
    }

    /** The bytes of the header and of both buffers. */
    long bytes() {
        return containerBytes + buffered();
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

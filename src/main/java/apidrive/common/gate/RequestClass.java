package apidrive.common.gate;

/** The kinds of requests. Each has its own places in the gate, so that no kind can keep another waiting. */
public enum RequestClass {
    /** Ends soon: a page, a listing, a change, a small file. Its largest answer is a list of 1 MiB. */
    LIGHT(2 << 20),
    /** Takes long, usually to move bytes for its client, and keeps up to 32 chunks or two pieces meanwhile. */
    TRANSFER(2 << 20),
    /** Keeps a processor busy, or parses a large document: a search, a new thumbnail, a list of 10,000 parts. */
    HEAVY(24 << 20),
    /** Checks or sets a password. The memory of the hash is in {@link GateLimits#PASSWORD_HASHES}. */
    PASSWORD(128 << 10),
    /** Comes from an administrator, a monitor or another node. A call between nodes has up to 1 MiB of chunks. */
    ADMIN(2 << 20);

    private final int heapBytes;

    RequestClass(int heapBytes) {
        this.heapBytes = heapBytes;
    }

    /** The heap that is set aside for each place of this class, in bytes. */
    public int heapBytes() {
        return heapBytes;
    }
}

package apidrive.cluster.membership;

/** Bytes and calls of a simulated node, with what HTTP adds to them. */
final class Traffic {
    /** Request line, host, lengths, network name, sender and HMAC; excludes the layers below HTTP. */
    static final int REQUEST_HEADERS = 350;
    static final int RESPONSE_HEADERS = 200;

    long bytes;
    long probes;

    void reset() {
        bytes = 0;
        probes = 0;
    }
}

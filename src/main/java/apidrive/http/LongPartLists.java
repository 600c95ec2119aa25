package apidrive.http;

import apidrive.common.batch.Bulkhead;

/** Limits how many requests keep the parts of a large multipart upload in memory. Others never wait. Thread-safe. */
public final class LongPartLists {
    /** The most parts that a request may keep without a permit: about 400 KB. */
    public static final int MAX_SHORT = 500;

    private static final long HEAP_PER_LIST = 128 << 20;  // 10,000 parts take 8 MB, and a commit reads them again
    private static final Bulkhead REQUESTS = new Bulkhead("uploads of more than " + MAX_SHORT + " parts",
            (int) Math.max(2, Runtime.getRuntime().maxMemory() / HEAP_PER_LIST));

    private LongPartLists() {
    }

    /** Waits until this thread's request may keep so many parts. Call it before reading them. Throws BUSY. */
    public static void admit(int parts) {
        if (parts > MAX_SHORT) {
            RequestScope.hold(REQUESTS);
        }
    }
}

package apidrive.api.node;

import apidrive.chunk.ChunkService;
import apidrive.http.RequestMetrics;

/** Measures how busy this node is. */
public final class NodeLoad {
    private static final int FULL = 200;  // active requests at full load: the usual size of a container's thread pool

    private final ChunkService chunks;
    private final RequestMetrics requestMetrics;

    public NodeLoad(ChunkService chunks, RequestMetrics requestMetrics) {
        this.chunks = chunks;
        this.requestMetrics = requestMetrics;
    }

    /** Returns the highest utilisation among the request threads and the two queues, from 0 (idle) to 1 (full). */
    public double score() {
        return Math.max(chunks.pressure(), Math.min(1, Math.max(0, requestMetrics.inFlight() - 1) / (double) FULL));
    }
}

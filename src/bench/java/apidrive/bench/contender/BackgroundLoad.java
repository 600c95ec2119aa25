package apidrive.bench.contender;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import apidrive.bench.Lazy;
import apidrive.bench.measure.Arrivals;
import apidrive.bench.measure.OpenLoop;
import apidrive.bench.server.NodeHost;
import apidrive.common.wire.ChunkId;

/** Stores and retrievals that arrive at a modest rate while something else is measured. */
public final class BackgroundLoad {
    public static final double STORES = 100;  // both per second: a few percent of a node's capacity
    public static final double RETRIEVALS = 300;
    private static final int CLIENTS = 8;

    /** The 99th percentiles in milliseconds; 0 if there were no requests. */
    public record Latencies(double store, double retrieve) {
    }

    public interface Work {
        void run() throws Exception;
    }

    private final boolean storing;
    private final Contender stores;
    private final Contender retrievals;

    /** Creates a load that retrieves {@code ids} and, if {@code storing}, also stores new chunks. */
    public BackgroundLoad(NodeHost node, List<ChunkId> ids, boolean storing) {
        this.storing = storing;
        this.stores = new NodeStore(NodeStore.Encoding.RAW, node, CLIENTS);
        this.retrievals = new NodeRetrieve(NodeRetrieve.Encoding.RAW, "cold", node, CLIENTS, new Lazy<>(() -> ids));
    }

    /** Runs the load until {@code work} returns. */
    public Latencies during(Work work) throws Exception {
        Arrivals toStore = new Arrivals(STORES, storing ? Arrivals.UNTIL_STOPPED : 0);
        Arrivals toRetrieve = new Arrivals(RETRIEVALS, Arrivals.UNTIL_STOPPED);
        CompletableFuture<OpenLoop> stored = start(stores, toStore);
        CompletableFuture<OpenLoop> retrieved = start(retrievals, toRetrieve);
        try {
            work.run();
        } finally {
            toStore.stop();
            toRetrieve.stop();
        }
        return new Latencies(stored.join().millis(99), retrieved.join().millis(99));
    }

    private static CompletableFuture<OpenLoop> start(Contender contender, Arrivals arrivals) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return OpenLoop.run(contender, arrivals);
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        }, task -> new Thread(task, "background").start());
    }
}

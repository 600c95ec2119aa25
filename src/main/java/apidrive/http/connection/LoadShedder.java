package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.common.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cancels requests before they exhaust the heap or the connections. Only the timer's thread uses it. */
final class LoadShedder {
    private static final Logger LOG = LoggerFactory.getLogger(LoadShedder.class);
    /** The memory for all exchanges that wait, except those that a bulkhead limits. */
    static final long MAX_IDLE_BYTES = Math.min(96 << 20, Runtime.getRuntime().maxMemory() / 4);
    /** A browser or sync app runs up to six. So few do not fill a heap, and cancelling them would not help. */
    private static final int HARMLESS_REQUESTS = 8;
    /** For each address: twice its connections in ops/nginx, and a quarter of all connections in ops/tomcat. */
    private static final int MAX_QUEUED_BEHIND_PROXY = 512;
    /** For cancelled routes to end. Until then, the next address would lose its requests without need. */
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private record Idle(Exchange exchange, long bytes, Duration lag) {
    }

    private final Exchange.Shared shared;
    private long pausedUntil = System.nanoTime();

    LoadShedder(Exchange.Shared shared) {
        this.shared = shared;
    }

    void check() {
        limitRequestsBehindProxy();
        limitWaitingRequests();
        limitRunningRequests();
    }

    /**
     * A proxy stops counting a request when its client leaves, but the container does not notice that, and keeps the
     * connection while the request waits. So the proxy's limit for each address does not protect those connections.
     */
    private void limitRequestsBehindProxy() {
        shared.open().stream().filter(Exchange::isQueuedBehindProxy).collect(Collectors.groupingBy(Exchange::address))
                .values().stream().flatMap(ofAddress -> ofAddress.stream().skip(MAX_QUEUED_BEHIND_PROXY))
                .forEach(request -> request.cancel(Workers.busy()));
    }

    /** Cancels the requests whose buffers exceed the limit: the slowest of the addresses that use the most. */
    private void limitWaitingRequests() {
        List<Idle> fastestFirst = shared.open().stream().map(each -> new Idle(each, each.idleBytes(), each.lag()))
                .filter(idle -> idle.bytes() > 0).sorted(Comparator.comparing(Idle::lag)).toList();
        Map<String, Long> bytesByAddress = new HashMap<>();
        Map<Idle, Long> ranks = new HashMap<>();
        for (Idle idle : fastestFirst) {
            ranks.put(idle, bytesByAddress.merge(idle.exchange().address(), idle.bytes(), Long::sum));
        }
        long bytes = 0;
        for (Idle idle : fastestFirst.stream().sorted(Comparator.comparing(ranks::get)).toList()) {
            bytes += idle.bytes();
            if (bytes > MAX_IDLE_BYTES) {
                idle.exchange().cancel(Workers.busy());
            }
        }
    }

    /**
     * Each kind of request has its own limit, which rests on an estimate; this measures their sum. The address that
     * runs the most requests loses them all, and then gets only a few threads for a while. Administrators, peers and
     * requests for chunks are exempt.
     */
    private void limitRunningRequests() {
        List<Exchange> most = shared.open().stream().filter(Exchange::isSheddable).filter(Exchange::isRunning)
                .collect(Collectors.groupingBy(Exchange::address)).values().stream()
                .max(Comparator.comparingInt(List::size)).orElse(List.of());
        if (most.size() > HARMLESS_REQUESTS && System.nanoTime() - pausedUntil > 0 && Heap.isNearlyFull()) {
            shed(most.get(0).address());
            pausedUntil = System.nanoTime() + PAUSE.toNanos();
        }
    }

    private void shed(String address) {
        shared.workers().restrict(address);
        ProblemException reason = BUSY.because("the node is short of memory; send fewer requests at a time", RETRY);
        List<Exchange> requests = shared.open().stream()
                .filter(request -> request.isSheddable() && request.address().equals(address)).toList();
        requests.forEach(request -> request.shed(reason));
        LOG.warn("The heap is nearly full, so the requests of the busiest address are cancelled. If this is normal "
                + "use, give Java more heap (-Xmx). client={} requests={}", address, requests.size());
    }
}

package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import apidrive.common.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancels requests before they exhaust the heap. Each kind of request has its own limit, which rests on an estimate;
 * this measures their sum. The address that runs the most requests loses them all, and then gets only a few threads
 * for a while. Administrators, peers and requests for chunks are exempt. Only the timer's thread uses it.
 */
final class LoadShedder {
    private static final Logger LOG = LoggerFactory.getLogger(LoadShedder.class);
    /** A browser or sync app runs up to six. So few do not fill a heap, and cancelling them would not help. */
    private static final int HARMLESS_REQUESTS = 8;
    /** For cancelled routes to end. Until then, the next address would lose its requests without need. */
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Exchange.Shared shared;
    private long pausedUntil = System.nanoTime();

    LoadShedder(Exchange.Shared shared) {
        this.shared = shared;
    }

    void check() {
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

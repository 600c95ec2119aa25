package apidrive.http.connection;

import static apidrive.common.problem.Problem.REQUEST_TIMEOUT;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.gate.RequestClass;

/** Cancels the requests that keep places or memory which others need. Only the timer's thread uses it. */
final class Evictions {
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(3);  // a few lost packets
    private static final Duration TOLERATED_WAIT = Duration.ofSeconds(1);
    /** For cancelled routes to end. Until then, further ones would be cancelled without need. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A request at one moment; its figures must not change while they are sorted. */
    private record Sample(Exchange exchange, Duration lag, long waitingBytes) {
    }

    private final Collection<Exchange> open;
    private final long maxWaitingBytes;
    private long pausedUntil = System.nanoTime();

    Evictions(Collection<Exchange> open, long maxWaitingBytes) {
        this.open = open;
        this.maxWaitingBytes = maxWaitingBytes;
    }

    void check() {
        List<Sample> fastestFirst = open.stream().map(each -> new Sample(each, each.lag(), each.waitingBytes()))
                .sorted(Comparator.comparing(Sample::lag)).toList();
        limitWaitingBytes(fastestFirst.stream().filter(sample -> sample.waitingBytes() > 0).toList());
        if (System.nanoTime() - pausedUntil > 0) {
            List<Place> slowestFirst = fastestFirst.reversed().stream()
                    .filter(sample -> sample.lag().compareTo(TOLERATED_LAG) > 0)
                    .map(sample -> sample.exchange().place()).filter(Place::isHeld).toList();
            Stream.of(RequestClass.values()).forEach(type -> freePlaces(type, slowestFirst));
        }
    }

    /** Each waiting request ends one that is below the minimum data rate, unless its own client has more places. */
    private void freePlaces(RequestClass type, List<Place> slowestFirst) {
        Queue<Integer> placesOfWaiting = open.stream().map(Exchange::place)
                .filter(place -> place.isIn(type) && place.stalledFor().compareTo(TOLERATED_WAIT) > 0)
                .map(Place::placesOfClient).collect(Collectors.toCollection(PriorityQueue::new));
        for (Place slow : slowestFirst) {
            if (slow.isIn(type) && !placesOfWaiting.isEmpty() && placesOfWaiting.peek() <= slow.placesOfClient()) {
                placesOfWaiting.remove();
                slow.cancel(REQUEST_TIMEOUT.because("the transfer was too slow while other requests were waiting"));
                pausedUntil = System.nanoTime() + PAUSE.toNanos();
            }
        }
    }

    /** Cancels the requests whose memory exceeds the limit: the slowest of the clients that use the most. */
    private void limitWaitingBytes(List<Sample> fastestFirst) {
        Map<String, Long> bytesByClient = new HashMap<>();
        Map<Sample, Long> ranks = new HashMap<>();
        for (Sample each : fastestFirst) {
            ranks.put(each, bytesByClient.merge(each.exchange().place().client(), each.waitingBytes(), Long::sum));
        }
        long bytes = 0;
        for (Sample each : fastestFirst.stream().sorted(Comparator.comparing(ranks::get)).toList()) {
            bytes += each.waitingBytes();
            if (bytes > maxWaitingBytes) {
                each.exchange().cancel(Gate.busy());
            }
        }
    }
}

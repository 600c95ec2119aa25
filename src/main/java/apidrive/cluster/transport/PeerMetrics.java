package apidrive.cluster.transport;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** Measures calls to peers: their number and duration by route and outcome, and their bytes. */
final class PeerMetrics {
    private final MeterRegistry registry;
    private final Map<String, Timer> calls = new ConcurrentHashMap<>();
    private final Map<String, Counter> bytes = new ConcurrentHashMap<>();

    PeerMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    Call begin(String path, List<ByteBuffer> body) {
        String route = path.substring(path.lastIndexOf('/') + 1);
        bytes(route, "sent").increment(body.stream().mapToLong(ByteBuffer::remaining).sum());
        return new Call(route, System.nanoTime());
    }

    private Counter bytes(String route, String direction) {
        return bytes.computeIfAbsent(route + ' ' + direction, _ -> Counter.builder("apidrive.peer.bytes")
                .description("Body bytes sent and received in calls to peers").baseUnit("bytes").tag("route", route)
                .tag("direction", direction).register(registry));
    }

    private static String outcome(Throwable failure) {
        if (failure == null) {
            return "ok";
        }
        if (failure instanceof PeerFailure peer) {
            return LowerCase.of(peer.kind().name());
        }
        if (failure instanceof ProblemException problem) {
            return LowerCase.of(problem.problem().name());
        }
        return failure instanceof CancellationException ? "cancelled" : "failed";
    }

    /** A call that is under way. */
    final class Call {
        private final String route;
        private final long beganNanos;

        private Call(String route, long beganNanos) {
            this.route = route;
            this.beganNanos = beganNanos;
        }

        /** Records the outcome; either {@code answer} or {@code failure} is null. */
        void finish(byte[] answer, Throwable failure) {
            if (answer != null) {
                bytes(route, "received").increment(answer.length);
            }
            String outcome = outcome(failure);
            calls.computeIfAbsent(route + ' ' + outcome, _ -> Timer.builder("apidrive.peer.calls")
                    .description("Calls to peers, and how long they took").tag("route", route).tag("outcome", outcome)
                    .register(registry)).record(System.nanoTime() - beganNanos, TimeUnit.NANOSECONDS);
        }
    }
}

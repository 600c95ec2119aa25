package apidrive.http;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.MediaType;
import org.glassfish.jersey.server.monitoring.ApplicationEvent;
import org.glassfish.jersey.server.monitoring.ApplicationEventListener;
import org.glassfish.jersey.server.monitoring.RequestEvent;
import org.glassfish.jersey.server.monitoring.RequestEventListener;

/** Counts active requests, and times them by method and status. */
public final class RequestMetrics implements ApplicationEventListener {
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Map<String, Timer> timers = new ConcurrentHashMap<>();
    private final MeterRegistry metrics;

    public RequestMetrics(MeterRegistry metrics) {
        this.metrics = metrics;
        Gauge.builder("apidrive.http.requests.active", inFlight, AtomicInteger::get)
                .description("Requests in progress").register(metrics);
    }

    /** Requests whose answer has not been written yet. */
    public int inFlight() {
        return inFlight.get();
    }

    /** Starts timing a request; call {@link Exchange#finish} after it is answered. */
    public Exchange begin(String method) {
        inFlight.incrementAndGet();
        return new Exchange(methodTag(method), System.nanoTime());
    }

    @Override
    public void onEvent(ApplicationEvent event) {
        // only requests are of interest
    }

    /** Times a JAX-RS request. Event streams are skipped: they stay open, and would distort load and latency. */
    @Override
    public RequestEventListener onRequest(RequestEvent start) {
        String accept = start.getContainerRequest().getHeaderString("Accept");  // not parsed: it may be malformed
        if (accept != null && accept.contains(MediaType.SERVER_SENT_EVENTS)) {
            return null;
        }
        Exchange exchange = begin(start.getContainerRequest().getMethod());
        return event -> {
            if (event.getType() == RequestEvent.Type.FINISHED) {
                exchange.finish(event.getContainerResponse() == null ? 500 : event.getContainerResponse().getStatus());
            }
        };
    }

    /** Returns the HTTP method, or OTHER for an unusual one, which limits the number of time series. */
    private static String methodTag(String method) {
        return switch (method) {
            case "GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS" -> method;
            default -> "OTHER";
        };
    }

    /** A request in progress. */
    public final class Exchange {
        private final String method;
        private final long startNanos;

        private Exchange(String method, long startNanos) {
            this.method = method;
            this.startNanos = startNanos;
        }

        public void finish(int status) {
            inFlight.decrementAndGet();
            timers.computeIfAbsent(method + status, _ -> Timer.builder("apidrive.http.requests")
                    .description("Requests answered, and how long they took").tag("method", method)
                    .tag("status", Integer.toString(status)).register(metrics))
                    .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Writes the answer to a request that does not go through JAX-RS, and counts the request. */
    public void answer(HttpServletRequest request, HttpServletResponse response, Supplier<Answer> route)
            throws IOException {
        Exchange exchange = begin(request.getMethod());
        int status = HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
        try {
            Answer answer = route.get();
            status = answer.status();
            answer.write(response);
            status = response.getStatus();
        } finally {
            exchange.finish(status);
        }
    }
}

package apidrive.api.admin;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.gate.Admission;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.RequestScope;
import apidrive.http.Shutdown;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the metric samples of the last hour, and streams new ones. */
@Path("/api/admin")
public record HistoryResource(MetricHistory history) {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryResource.class);
    private static final Duration MAX_DURATION = Duration.ofMinutes(5);  // then the browser must authenticate again
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    /** The header that turns off response buffering in nginx. */
    private static final String UNBUFFERED = "X-Accel-Buffering";

    @GET
    @Path("history")
    @Produces(Format.JSON_TYPE)
    public List<Document> list() {
        return history.all().stream().map(HistoryResource::describe).toList();
    }

    /** Sends each new sample as a server-sent event (HTML standard §9.2), for five minutes. */
    @GET
    @Path("events")
    @Produces(MediaType.SERVER_SENT_EVENTS)
    public Response events(@Context HttpServletRequest request) {
        Admission admission = RequestScope.admission(request);
        Shutdown shutdown = new Shutdown(request.getServletContext());
        StreamingOutput stream = out -> admission.awaitWithoutPlace(() -> {
            try {
                send(out, shutdown);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                LOG.debug("client closed the event stream", e);
            }
        });
        return Response.ok(stream).header(UNBUFFERED, "no").build();
    }

    /** Returns the headers of the event stream. The default HEAD handling of JAX-RS would run the whole stream. */
    @HEAD
    @Path("events")
    public Response eventsHead() {
        return Response.ok().type(MediaType.SERVER_SENT_EVENTS).header(UNBUFFERED, "no").build();
    }

    private void send(OutputStream out, Shutdown shutdown) throws IOException, InterruptedException {
        long end = System.nanoTime() + MAX_DURATION.toNanos();
        Instant seen = Instant.EPOCH;
        write(out, "retry: 2000\n\n");
        while (System.nanoTime() < end && !history.isClosed() && !shutdown.hasBegun()) {
            Optional<MetricHistory.Sample> next = history.await(seen, HEARTBEAT);
            if (next.isPresent()) {
                seen = next.get().at();
                write(out, "data: " + Format.toJson(describe(next.get())) + "\n\n");
            } else {
                write(out, ":\n\n");  // a heartbeat, to detect closed connections
            }
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    private static Document describe(MetricHistory.Sample sample) {
        return new Document().with("At", sample.at()).with("Stores", sample.stores())
                .with("Retrieves", sample.retrieves()).with("StoreMs", describe(sample.storeMs()))
                .with("RetrieveMs", describe(sample.retrieveMs())).with("Queue", sample.queue())
                .with("InFlight", sample.inFlight()).with("Refusals", sample.refusals())
                .with("Failures", sample.failures());
    }

    private static Document describe(MetricHistory.Latency latency) {
        return new Document().with("P50", latency.p50()).with("P99", latency.p99());
    }
}

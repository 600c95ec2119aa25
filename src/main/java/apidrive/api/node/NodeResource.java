package apidrive.api.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Slots;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.http.RequestMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.ValueAtPercentile;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

/** Reports this node's capacity, load and API description. */
@Path("/api/drive")
@Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
public record NodeResource(ChunkService chunks, NodeLoad load, RequestMetrics requestMetrics, MeterRegistry metrics) {
    /** Identifies a node; {@code version} is the build version. */
    public record Identity(NodeId id, URI url, String zone, String version) {
    }

    @GET
    @Path("slots")
    public Document slots() {
        Slots slots = chunks.slots();
        return new Document().with("Total", slots.total()).with("Used", slots.used()).with("Free", slots.free())
                .with("ChunkSize", Chunk.MAX_BYTES).with("Lifetime", iso(chunks.lifetime()));
    }

    @GET
    @Path("load")
    public Document describeLoad() {
        return new Document().with("InFlight", requestMetrics.inFlight()).with("Queue", chunks.waiting())
                .with("StoreMs", latencies("apidrive.store")).with("RetrieveMs", latencies("apidrive.retrieve"))
                .with("Score", load.score());
    }

    /** The OpenAPI 3.1 description of this API. */
    @GET
    @Path("openapi.json")
    @Produces("application/json")
    public Response openApi() {
        try (InputStream description = NodeResource.class.getResourceAsStream("openapi.json")) {
            return Response.ok(description.readAllBytes()).build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Formats as ISO 8601, in whole days if possible: P30D rather than PT720H. */
    private static String iso(Duration duration) {
        return duration.equals(Duration.ofDays(duration.toDays())) ? "P" + duration.toDays() + "D"
                : duration.toString();
    }

    /** Returns the 50th, 95th and 99th percentile of recent calls, in milliseconds. */
    private Document latencies(String timer) {
        Document latencies = new Document();
        Timer found = metrics.find(timer).timer();
        for (ValueAtPercentile value : found.takeSnapshot().percentileValues()) {
            latencies.with("P" + Math.round(value.percentile() * 100), value.value(TimeUnit.MILLISECONDS));
        }
        return latencies;
    }
}

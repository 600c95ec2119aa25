package apidrive.api.node;

import java.util.Map;

import apidrive.common.sql.Disk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.DirectoryState;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

/** The routes for monitoring: liveness, readiness and metrics. */
@Path("/")
@Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
public record HealthResource(Readiness readiness, DirectoryConnection directory, Disk disk,
        PrometheusMeterRegistry metrics) {
    @GET
    @Path("health/live")
    public Document live() {
        return new Document().with("Status", "up");
    }

    /** Answers 503 while any readiness check fails. A node with a full disk is ready: it can read and delete. */
    @GET
    @Path("health/ready")
    public Response ready() {
        Document details = new Document();
        Map<String, Boolean> results = readiness.results();
        results.forEach((check, isPassed) -> details.with(check, isPassed ? "up" : "down"));
        boolean isReady = !results.containsValue(false);
        return Response.status(isReady ? 200 : 503)
                .entity(new Document().with("Status", isReady ? "up" : "down").with("Checks", details)
                        .with("Disk", disk.state().text()).with("Directory", describe(directory.state()))).build();
    }

    /** Returns the state of the directory, what happened and what to do. Strangers may see all of it. */
    public static Document describe(DirectoryState state) {
        return new Document().with("State", state.text()).with("Reason", state.reason())
                .with("Advice", state.advice().isEmpty() ? null : state.advice());
    }

    /** Returns the metrics in the Prometheus text format 0.0.4, also while the database is slow or away. */
    @GET
    @Path("metrics")
    @Produces("text/plain; version=0.0.4; charset=utf-8")
    public String scrape() {
        return metrics.scrape();
    }
}

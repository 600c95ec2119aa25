package apidrive.api.admin.health;

import java.util.List;
import java.util.function.Supplier;

import apidrive.common.health.Check;
import apidrive.common.health.Finding;
import apidrive.common.health.Health;
import apidrive.common.health.Topic;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Shows the health of the drive. Never waits for a database or a peer. */
@Path("/api/admin/health")
@Produces(Format.JSON_TYPE)
public record DriveHealthResource(Supplier<Safety> current) {
    /**
     * The health of the drive, and what follows from it.
     *
     * @param mayFail how many machines may fail now: 0 or 1
     * @param summary says this in a sentence; if none may, also why, and what to do
     */
    public record Safety(Health health, int mayFail, String summary) {
    }

    /** {@code Checks} has the worst result of each check on any server, the worst first. */
    @GET
    public Document get() {
        Safety safety = current.get();
        Health health = safety.health();
        return new Document().with("Result", health.result().text()).with("Headline", health.headline())
                .with("MayFail", safety.mayFail()).with("Summary", safety.summary())
                .with("Checks", health.worstOfEachTopic().stream().map(worst -> describe(worst, health)).toList());
    }

    private static Document describe(Finding finding, Health health) {
        Check check = finding.check();
        return new Document().with("Name", finding.topic().text()).with("Result", check.result().text())
                .with("AgeSeconds", check.age().toSeconds()).with("Reason", check.reason())
                .with("Advice", check.advice())
                .with("Servers", finding.topic().scope() == Topic.Scope.SERVER ? health.serversWith(finding)
                        : List.of());
    }
}

package apidrive.api.admin.drive;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.store.StoreProblemsJob;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** The failing stores and the incomplete stripes of all spaces. */
@Path("/api/admin/store-problems")
@Produces(Format.JSON_TYPE)
public final class StoreProblemsResource {
    private static final int MAX_LISTED = 20;

    private final StoreProblemsJob job;

    public StoreProblemsResource(StoreProblemsJob job) {
        this.job = job;
    }

    @GET
    public Document problems() {
        StoreProblemsJob.Problems problems = job.latest().orElseGet(job::count);
        return new Document().with("DegradedStripes", problems.degraded())
                .with("UnreadableStripes", problems.unreadable()).with("FailingStores", problems.stores().size())
                .with("Stores", problems.stores().stream().limit(MAX_LISTED).map(store -> new Document()
                        .with("Name", store.name()).with("Kind", store.kind())
                        .with("Space", store.space().orElse(null)).with("FailingSince", store.failure().since())
                        .with("Error", store.failure().error())).toList());
    }
}

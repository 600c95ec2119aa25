package apidrive.backup.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.api.admin.QueryParameters;
import apidrive.backup.RestorePoint;
import apidrive.backup.RestorePoints;
import apidrive.backup.plan.BackupPlans;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.dumps.catalog.FileIndex;
import apidrive.directory.dumps.catalog.IndexedEntry;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Browses the restore points in the plan's target, and brings back files. Paths begin with their space. */
@Path("/api/admin/restore-points")
@Produces(Format.JSON_TYPE)
public final class RestorePointResource {
    private static final int PAGE = 100;  // entries

    private final BackupPlans plans;
    private final FileRestores restores;

    public RestorePointResource(BackupPlans plans, FileRestores restores) {
        this.plans = plans;
        this.restores = restores;
    }

    /** Returns the finished points, the newest first. */
    @GET
    public Document points() {
        return plans.withTarget(target -> {
            List<Document> points = new ArrayList<>();
            for (RestorePoint point : new RestorePoints(target).all()) {
                point.readableSummary().ifPresent(summary -> points.add(0, new Document().with("Point", point.number())
                        .with("Time", summary.time()).with("Bytes", summary.bytes()).with("Missing", summary.missing())
                        .with("HasFiles", point.hasFileIndex())));
            }
            return new Document().with("Points", points);
        });
    }

    /** Returns a page of a folder, or of the spaces. {@code from} is {@code Next} of the page before. */
    @GET
    @Path("{point}/files")
    public Document files(@PathParam("point") String digits, @QueryParam("path") @DefaultValue("") String path,
            @QueryParam("from") @DefaultValue("") String from) {
        int number = QueryParameters.integer("point", digits);
        return plans.withTarget(target -> {
            RestorePoint point = new RestorePoints(target).finished(Optional.of(number));
            FileIndex index = point.fileIndex(plans.masterKey().get());
            List<IndexedEntry> page = index.children(index.find(path), from, PAGE + 1);
            return new Document().with("Time", point.summary().orElseThrow().time())
                    .with("Entries", page.stream().limit(PAGE).filter(entry -> !entry.key().isEmpty())
                            .map(entry -> new Document().with("Name", entry.key()).with("Size", entry.size())
                                    .with("ModifiedAt", entry.stat().modifiedAt().orElse(null))).toList())
                    .with("Next", page.size() > PAGE ? page.get(PAGE).key() : null);
        });
    }

    /** Starts to bring back a file or folder. */
    @POST
    @Path("{point}/restores")
    @Consumes(Format.JSON_TYPE)
    public Document restore(@PathParam("point") String digits, Document body,
            @Context HttpServletRequest request) {
        int number = QueryParameters.integer("point", digits);
        Fields fields = new Fields(body).only("Path", "Into");
        String path = fields.text("Path").filter(text -> !text.isEmpty())
                .orElseThrow(() -> MALFORMED.because("Path must name a space, a folder or a file"));
        return new Document()
                .with("Id", restores.start(number, path, fields.text("Into"), AccessFilter.admin(request)).toString());
    }

    @GET
    @Path("restores")
    public Document restores() {
        return new Document().with("Restores", restores.recent());
    }
}

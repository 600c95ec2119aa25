package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.Departures;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Lets a person leave. */
@Path("/api/admin/accounts/{name}/departure")
@Produces(Format.JSON_TYPE)
public record DepartureResource(Departures departures) {
    @GET
    public Document preview(@PathParam("name") String name) {
        Departures.Preview preview = departures.preview(name);
        return new Document().with("HasFiles", preview.hasFiles()).with("IsEncrypted", preview.isEncrypted())
                .with("HasObjectLock", preview.hasObjectLock()).with("Shares", preview.shares())
                .with("Credentials", preview.credentials())
                .with("Stores", preview.stores()).with("IsLastAdministrator", preview.isLastAdministrator())
                .with("LastManagerOf", preview.lastManagerOf()).with("LastKeyOf", preview.lastKeyOf());
    }

    @POST
    @Consumes(Format.JSON_TYPE)
    public Document leave(@PathParam("name") String name, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body).only("Files", "Successor", "Links");
        Departures.Leaver leaver = new Departures.Leaver(name, fields.ids("Links"), fields.text("Successor"));
        Audit.Actor actor = AccessFilter.actor(request);
        boolean isDeleted = switch (fields.required("Files")) {
            case "hand-over" -> {
                departures.handOver(leaver, actor);
                yield true;
            }
            case "keep" -> {
                departures.disable(leaver, actor);
                yield false;
            }
            case "delete" -> departures.deleteWithFiles(leaver, actor);
            default -> throw MALFORMED.because("Files must be hand-over, keep or delete");
        };
        return new Document().with("IsDeleted", isDeleted);
    }
}

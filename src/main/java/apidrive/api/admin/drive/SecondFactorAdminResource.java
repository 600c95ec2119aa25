package apidrive.api.admin.drive;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.account.FactorRequirement;
import apidrive.directory.people.factor.SecondFactors;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Requires second factors, and removes lost ones. */
@Path("/api/admin/second-factor")
@Produces(Format.JSON_TYPE)
public record SecondFactorAdminResource(Database directory, SecondFactors factors) {
    private static final String REQUIRED_FOR = "RequiredFor";

    @GET
    public Document requirement() {
        return new Document().with(REQUIRED_FOR, FactorRequirement.read(directory).text());
    }

    @PUT
    @Consumes(Format.JSON_TYPE)
    public void require(Document body, @Context HttpServletRequest request) {
        FactorRequirement.parse(new Fields(body).only(REQUIRED_FOR).required(REQUIRED_FOR))
                .save(directory, AccessFilter.recentActor(request));
    }

    @DELETE
    @Path("{name}")
    public void remove(@PathParam("name") String name, @Context HttpServletRequest request) {
        factors.removeLost(name, AccessFilter.recentActor(request));
    }
}

package apidrive.api.admin.drive;

import java.util.List;

import apidrive.api.accounts.NewsResource;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.news.Alerts;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The alerts on the overview. */
@Path("/api/admin/alerts")
@Produces(Format.JSON_TYPE)
public record AlertResource(Alerts alerts) {
    @GET
    public List<Document> list() {
        return alerts.ofOverview().stream().map(NewsResource::describeAlert).toList();
    }

    @DELETE
    @Path("{id}")
    public void dismiss(@PathParam("id") String id, @Context HttpServletRequest request) {
        alerts.dismissOnOverview(Fields.id(id), AccessFilter.actor(request));
    }
}

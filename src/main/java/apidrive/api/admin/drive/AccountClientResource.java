package apidrive.api.admin.drive;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.credential.Clients;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The devices, keys and sessions of a person. Ending one needs no recent sign-in, because it may be urgent. */
@Path("/api/admin/accounts/{name}/clients")
@Produces(Format.JSON_TYPE)
public record AccountClientResource(Clients clients) {
    @GET
    public List<Document> list(@PathParam("name") String name) {
        return clients.list(name).stream().map(client -> new Document().with("Id", client.id().toString())
                .with("Kind", client.kind()).with("Name", client.name()).with("Address", client.address().orElse(null))
                .with("CreatedAt", client.createdAt()).with("UsedAt", client.usedAt().orElse(null))).toList();
    }

    @DELETE
    @Path("{id}")
    public void remove(@PathParam("name") String name, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        clients.remove(name, Fields.id(id), AccessFilter.actor(request));
    }

    @POST
    @Path("{id}/wipe")
    public void wipe(@PathParam("name") String name, @PathParam("id") String id, @Context HttpServletRequest request) {
        clients.beginWipe(name, Fields.id(id), AccessFilter.actor(request));
    }
}

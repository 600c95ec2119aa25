package apidrive.api.files;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists, adds and removes the favourites of an account. */
@Path("/api/drive/favourites")
@Produces(Format.JSON_TYPE)
public record FavouritesResource(Authenticator authenticator, Favourites favourites) {
    @GET
    public Document list(@QueryParam("after") @DefaultValue("0") String after, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccount(request);
        long afterId = Fields.count("after", after);
        return FileDocuments.page(favourites.page(caller, afterId),
                one -> FileDocuments.entry(one.entry(), one.path()), one -> one.entry().id());
    }

    /** Lets a client mark the favourites in any listing. It is cheap, because it looks up no path. */
    @GET
    @Path("ids")
    public Document ids(@Context HttpServletRequest request) {
        List<Long> ids = favourites.ids(authenticator.requireAccount(request));
        return new Document().with("Ids", ids.stream().map(Object::toString).toList());
    }

    @PUT
    @Path("{id}")
    public void add(@PathParam("id") String id, @Context HttpServletRequest request) {
        set(authenticator.requireAccount(request), id, true);
    }

    @DELETE
    @Path("{id}")
    public void remove(@PathParam("id") String id, @Context HttpServletRequest request) {
        set(authenticator.requireAccount(request), id, false);
    }

    private void set(Caller caller, String id, boolean isFavourite) {
        favourites.set(Fields.count("id", id), caller, isFavourite);
    }
}

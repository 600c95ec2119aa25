package apidrive.api.storage;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreVerification;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The stores that all spaces may use. Only administrators manage them. */
@Path("/api/drive/storage/shared")
@Produces(Format.JSON_TYPE)
public record SharedStoreResource(Authenticator authenticator, Stores stores, StoreVerification verification) {
    @GET
    public List<Document> list(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        return StatusDocuments.stores(stores.shared(caller), caller);
    }

    @DELETE
    @Path("{id}")
    public void remove(@PathParam("id") String id, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        if (stores.find(Fields.id(id)).filter(Store::isObjectStore).isPresent()) {
            throw FORBIDDEN.because("the object store is removed on the admin page, under Settings");
        }
        stores.remove(Optional.empty(), Fields.id(id), caller);
    }

    @POST
    @Path("{id}/verify")
    public void verify(@PathParam("id") String id, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        verification.request(Optional.empty(), Fields.id(id), caller);
    }
}

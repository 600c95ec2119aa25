package apidrive.api.storage;

import java.util.Optional;

import apidrive.common.gate.RequestClass;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.StoreVerification;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.RequestScope;
import apidrive.http.auth.Authenticator;
import apidrive.piece.SpaceStorage;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The status, policy and stores of a private space, for its owner, the members of its group and administrators. */
@Path("/api/drive/storage/spaces/{space}")
@Produces(Format.JSON_TYPE)
public record SpaceStorageResource(Authenticator authenticator, SpaceStorage storage, Stores stores,
        StoreVerification verification) {
    @GET
    public Document status(@PathParam("space") String space, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return status(space, caller, request);
    }

    /** Replaces the whole policy, and returns the new status. */
    @PUT
    @Path("policy")
    @Consumes(Format.JSON_TYPE)
    public Document setPolicy(@PathParam("space") String space, Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        storage.setPolicy(space, PolicyDocuments.read(body), caller);
        return status(space, caller, request);
    }

    @DELETE
    @Path("stores/{id}")
    public void remove(@PathParam("space") String space, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        stores.remove(Optional.of(space), Fields.id(id), caller);
    }

    @POST
    @Path("stores/{id}/verify")
    public void verify(@PathParam("space") String space, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        verification.request(Optional.of(space), Fields.id(id), caller);
    }

    private Document status(String space, Caller caller, HttpServletRequest request) {
        RequestScope.admission(request).moveTo(RequestClass.HEAVY);
        return StatusDocuments.space(space, storage.status(space, caller), caller)
                .with("MayAddStores", stores.mayAdd(caller));
    }
}

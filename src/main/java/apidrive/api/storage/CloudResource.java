package apidrive.api.storage;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import apidrive.piece.cloud.CloudSettings;
import apidrive.piece.cloud.Clouds;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Adds S3 buckets and WebDAV servers as stores. No cloud is called before the caller's right has been checked. */
@Path("/api/drive/storage/clouds")
@Produces(Format.JSON_TYPE)
public record CloudResource(Authenticator authenticator, Stores stores, Clouds clouds) {
    /** Adds a store after a test piece has been written, read and deleted. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document add(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        Fields fields = new Fields(body).only("Space", "IsShared", "Kind", "Name", "Zone", "Url", "Bucket", "Region",
                "AccessKey", "SecretKey", "User", "Password");
        Optional<String> space = space(fields);
        stores.requireMayAdd(space, caller);
        CloudSettings settings = new CloudSettings(StoreKind.parse(fields.required("Kind"))
                .orElseThrow(() -> MALFORMED.because("Kind must be s3 or webdav")), fields::text);
        Stores.Draft draft = new Stores.Draft(settings.newAddress(), fields.required("Name"),
                fields.text("Zone").orElse(""), settings.secrets());
        clouds.checkNew(caller.name(), draft.address(), draft.secrets());
        stores.add(space, draft, caller);
        return new Document().with("Id", draft.address().id().toString()).with("Kind", settings.kind().text())
                .with("Name", draft.name());
    }

    /** Replaces the credentials of a store, if the new ones work. */
    @PUT
    @Path("{id}/credentials")
    @Consumes(Format.JSON_TYPE)
    public void replaceCredentials(@PathParam("id") String id, Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).requireSignIn();
        Fields fields = new Fields(body).only("Space", "IsShared", "AccessKey", "SecretKey", "User", "Password");
        Optional<String> space = space(fields);
        UUID wanted = Fields.id(id);
        Store store = stores.list(space, caller).stream().filter(one -> one.id().equals(wanted)).findFirst()
                .filter(one -> !one.isObjectStore()).orElseThrow(() -> NOT_FOUND.because("there is no such cloud"));
        Map<String, String> secrets = new CloudSettings(store.address().kind(), fields::text).secrets();
        clouds.checkAgain(caller.name(), store.address(), secrets, stores.samplePieces(wanted));
        stores.replaceSecrets(space, wanted, secrets, caller);
    }

    /** Returns the space of a request; empty for a shared store. */
    private static Optional<String> space(Fields fields) {
        Optional<String> space = fields.text("Space");
        if (space.isPresent() == fields.flag("IsShared").orElse(false)) {
            throw MALFORMED.because("send either Space, or IsShared with the value true");
        }
        return space;
    }
}

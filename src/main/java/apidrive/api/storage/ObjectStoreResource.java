package apidrive.api.storage;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.ObjectStoreSums;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import apidrive.piece.cloud.CloudSettings;
import apidrive.piece.large.ObjectStoreSetup;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The object store of the drive, which keeps the large files of all private spaces. Only for administrators. */
@Path("/api/drive/storage/object-store")
@Produces(Format.JSON_TYPE)
public record ObjectStoreResource(Authenticator authenticator, Stores stores, ObjectStoreSums sums,
        ObjectStoreSetup setup) {
    @GET
    public Document status(@Context HttpServletRequest request) {
        return status(authenticator.requireCaller(request));
    }

    /** Names the store, or changes its address or keys, after a test. Ends a move back to the servers. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document save(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        setup.save(bucket(body), acceptsMissing(body), caller);
        return status(caller);
    }

    /** Tests a store, and saves nothing. */
    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public void test(Document body, @Context HttpServletRequest request) {
        setup.test(bucket(body), acceptsMissing(body), authenticator.requireCaller(request));
    }

    /** Begins to move the files back to the servers. The store is forgotten when it is empty. */
    @DELETE
    public void remove(@Context HttpServletRequest request) {
        setup.remove(authenticator.requireCaller(request));
    }

    private static CloudSettings bucket(Document body) {
        return new CloudSettings(StoreKind.S3,
                new Fields(body).only("Url", "Bucket", "Region", "AccessKey", "SecretKey", "AcceptsMissing")::text);
    }

    private static boolean acceptsMissing(Document body) {
        return new Fields(body).flag("AcceptsMissing").orElse(false);
    }

    private Document status(Caller caller) {
        Optional<Document> store = stores.shared(caller).stream().filter(share -> share.store().isObjectStore())
                .findFirst().map(share -> StatusDocuments.store(share, caller));
        ObjectStoreSums.Total total = sums.total();
        return new Document().with("Store", store.orElse(null))
                .with("StoredBytes", total.storedBytes()).with("IncomingBytes", total.incomingBytes())
                .with("OutgoingBytes", total.outgoingBytes()).with("OwnPolicies", total.ownPolicies())
                .with("IsSetByOperator", setup.isSetByOperator()).with("LacksPieces", setup.lacksPieces());
    }
}

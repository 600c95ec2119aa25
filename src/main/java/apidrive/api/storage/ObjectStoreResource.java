package apidrive.api.storage;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.store.ObjectStoreSums;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.Stores;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import apidrive.piece.cloud.CloudSettings;
import apidrive.piece.cloud.Clouds;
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
public final class ObjectStoreResource {
    private final Authenticator authenticator;
    private final Stores stores;
    private final ObjectStoreSums sums;
    private final Clouds clouds;

    public ObjectStoreResource(Authenticator authenticator, Stores stores, ObjectStoreSums sums, Clouds clouds) {
        this.authenticator = authenticator;
        this.stores = stores;
        this.sums = sums;
        this.clouds = clouds;
    }

    @GET
    public Document status(@Context HttpServletRequest request) {
        return status(authenticator.requireCaller(request));
    }

    /** Names the store, or changes its address or keys, after a test. Ends a move back to the servers. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document save(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        stores.saveObjectStore(tested(body, caller), caller);
        return status(caller);
    }

    /** Tests a store, and saves nothing. */
    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public void test(Document body, @Context HttpServletRequest request) {
        tested(body, authenticator.requireCaller(request));
    }

    /** Begins to move the files back to the servers. The store is forgotten when it is empty. */
    @DELETE
    public void remove(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        stores.remove(Optional.empty(), find(caller).map(share -> share.store().id())
                .orElseThrow(() -> NOT_FOUND.because("this drive has no object store")), caller);
    }

    private Stores.Draft tested(Document body, Caller caller) {
        stores.requireMayAdd(Optional.empty(), caller);
        Fields fields = new Fields(body).only("Url", "Bucket", "Region", "AccessKey", "SecretKey", "AcceptsMissing");
        CloudSettings settings = new CloudSettings(StoreKind.S3, fields::text);
        UUID id = find(caller).map(share -> share.store().id()).orElseGet(UUID::randomUUID);
        StoreAddress address = new StoreAddress(id, StoreKind.OBJECT_STORE, settings.newAddress().settings());
        List<UUID> pieces = fields.flag("AcceptsMissing").orElse(false) ? List.of() : stores.samplePieces(id);
        clouds.checkObjectStore(caller.name(), address, settings.secrets(), pieces);
        return new Stores.Draft(address, "Object store", "", settings.secrets());
    }

    private Document status(Caller caller) {
        Optional<StorageReport.Share> store = find(caller);
        ObjectStoreSums.Total total = sums.total();
        return new Document().with("Store", store.map(share -> StatusDocuments.store(share, caller)).orElse(null))
                .with("StoredBytes", total.storedBytes()).with("IncomingBytes", total.incomingBytes())
                .with("OutgoingBytes", total.outgoingBytes()).with("OwnPolicies", total.ownPolicies());
    }

    private Optional<StorageReport.Share> find(Caller caller) {
        return stores.shared(caller).stream()
                .filter(share -> share.store().address().kind() == StoreKind.OBJECT_STORE).findFirst();
    }
}

package apidrive.api.accounts;

import java.util.List;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.access.AcceptedBuckets;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The {@link AcceptedBuckets} of the caller's account. Every route needs a session. */
@Path("/api/drive/account/accepted-buckets")
@Produces(Format.JSON_TYPE)
public record AcceptedBucketResource(Authenticator authenticator, AcceptedBuckets buckets) {
    @GET
    public List<Document> list(@Context HttpServletRequest request) {
        return buckets.list(account(request)).stream()
                .map(bucket -> new Document().with("Owner", bucket.owner()).with("Name", bucket.name())).toList();
    }

    @POST
    @Consumes(Format.JSON_TYPE)
    public void accept(Document body, @Context HttpServletRequest request) {
        UUID account = account(request);
        Fields fields = new Fields(body).only("Owner", "Name");
        buckets.add(account, new AcceptedBuckets.Accepted(fields.required("Owner"), fields.required("Name")));
    }

    @DELETE
    @Path("{name}")
    public void remove(@PathParam("name") String name, @Context HttpServletRequest request) {
        buckets.remove(account(request), name);
    }

    private UUID account(HttpServletRequest request) {
        return authenticator.requireSession(request).requireAccount();
    }
}

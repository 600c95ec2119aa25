package apidrive.api.accounts;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Identity;
import apidrive.directory.s3.Multiparts;
import apidrive.http.DocumentWriter;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;

/** The unfinished multipart uploads of S3 and of sync apps in the caller's own space. */
@Path("/api/drive/account/uploads")
@Produces(Format.JSON_TYPE)
public final class UnfinishedUploadResource {
    private final Authenticator authenticator;
    private final Multiparts uploads;

    public UnfinishedUploadResource(Authenticator authenticator, Multiparts uploads) {
        this.authenticator = authenticator;
        this.uploads = uploads;
    }

    @GET
    public StreamingOutput list(@Context HttpServletRequest request) {
        return DocumentWriter.stream(uploads.unfinished(space(request), authenticator.requireCaller(request))
                .map(one -> new Document().with("Id", one.id().toString()).with("Path", one.path())
                        .with("Size", one.size()).with("CreatedAt", one.createdAt()).with("EndsAt", one.endsAt())),
                request);
    }

    @DELETE
    @Path("{id}")
    public void cancel(@PathParam("id") String id, @Context HttpServletRequest request) {
        uploads.abort(space(request), Fields.id(id), authenticator.requireCaller(request));
    }

    private String space(HttpServletRequest request) {
        Identity identity = authenticator.require(request);
        identity.requireAccount();
        return identity.name();
    }
}

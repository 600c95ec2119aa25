package apidrive.api.accounts;

import java.util.List;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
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

/** The unfinished multipart uploads of S3 and of sync apps in the spaces of the caller and its groups. */
@Path("/api/drive/account/uploads")
@Produces(Format.JSON_TYPE)
public record UnfinishedUploadResource(Authenticator authenticator, Multiparts uploads, Spaces spaces) {
    @GET
    public StreamingOutput list(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireCaller(request);
        Stream<Multipart.Summary> all = spaces(request).stream().map(space -> uploads.unfinished(space, caller))
                .reduce(Stream.empty(), Stream::concat);  // unlike flatMap, keeps only one page in memory
        return DocumentWriter.stream(all.map(one -> new Document().with("Id", one.id().toString())
                .with("Space", one.key().space()).with("Path", one.path()).with("Size", one.size())
                .with("CreatedAt", one.createdAt()).with("EndsAt", one.endsAt())), request);
    }

    @DELETE
    @Path("{id}")
    public void cancel(@PathParam("id") String id, @Context HttpServletRequest request) {
        uploads.abortInAny(spaces(request), Fields.id(id), authenticator.requireCaller(request));
    }

    private List<String> spaces(HttpServletRequest request) {
        return spaces.held(authenticator.require(request).requireAccount()).stream()
                .filter(space -> space.role().includes(GroupRole.EDITOR)).map(Spaces.Held::name).toList();
    }
}

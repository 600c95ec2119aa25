package apidrive.api.accounts;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.api.files.FileDocuments;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.log.ReadSearch;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Shows people what their own devices and keys have read, and what was read through their links. */
@Path("/api/drive/reads")
@Produces(Format.JSON_TYPE)
public record ReadResource(Authenticator authenticator, ReadSearch reads, Shares shares) {
    private static final PageLimit PAGE = PageLimit.ofAnswer(100);

    /** Lists the account's credentials and sessions that have read files, also those that have ended. */
    @GET
    @Path("credentials")
    public List<Document> credentials(@Context HttpServletRequest request) {
        return reads.readers(authenticator.requireSession(request).account().orElseThrow()).stream()
                .map(reader -> new Document().with("Id", reader.id().toString())
                        .with("Name", reader.name().orElse(null)).with("ReadAt", reader.lastRead())
                        .with("HasEnded", reader.hasEnded())).toList();
    }

    /** Needs a session, because a limited key must not learn the names of other files. */
    @GET
    @Path("credentials/{id}")
    public Document ofCredential(@PathParam("id") String id, @QueryParam("after") String after,
            @Context HttpServletRequest request) {
        return page(ReadSearch.Filter.ofCredential(authenticator.requireSession(request).name(), Fields.id(id)),
                after);
    }

    @GET
    @Path("links/{id}")
    public Document ofLink(@PathParam("id") String id, @QueryParam("after") String after,
            @Context HttpServletRequest request) {
        UUID link = shares.requireOwn(authenticator.requireAccountOrAdministrator(request), Fields.id(id)).id();
        return page(ReadSearch.Filter.ofLink(link), after);
    }

    private Document page(ReadSearch.Filter filter, String after) {
        return FileDocuments.slice(reads.find(filter, Optional.ofNullable(after), PAGE), FileDocuments::read);
    }
}

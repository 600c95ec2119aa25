package apidrive.api.files;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.RecentFiles;
import apidrive.directory.files.trash.RecentDeletions;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists the files that were changed or deleted last in the spaces and shares of an account. */
@Path("/api/drive/recent")
@Produces(Format.JSON_TYPE)
public record RecentResource(Authenticator authenticator, RecentFiles files, RecentDeletions deletions) {
    @GET
    public Document list(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return new Document().with("Entries", files.of(caller).stream().map(RecentResource::describe).toList());
    }

    @GET
    @Path("deletions")
    public Document deletions(@QueryParam("after") @DefaultValue("9999-01-01T00:00:00Z") String after,
            @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request).withoutAdministration();
        return FileDocuments.page(deletions.before(Fields.time("after", after), caller),
                one -> FileDocuments.item(one.summary()).with("Space", one.summary().path().space())
                        .with("Count", one.count()).with("LastPath", one.lastPath()),
                one -> one.summary().deletedAt());
    }

    private static Document describe(RecentFiles.Recent file) {
        return FileDocuments.entry(file.entry(), file.path()).with("ChangedAt", file.changedAt());
    }
}

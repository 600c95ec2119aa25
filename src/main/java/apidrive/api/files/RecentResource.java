package apidrive.api.files;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.RecentFiles;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Lists the files that changed last in the spaces and shares of an account. */
@Path("/api/drive/recent")
@Produces(Format.JSON_TYPE)
public final class RecentResource {
    private final Authenticator authenticator;
    private final RecentFiles files;

    public RecentResource(Authenticator authenticator, RecentFiles files) {
        this.authenticator = authenticator;
        this.files = files;
    }

    @GET
    public Document list(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return new Document().with("Entries", files.of(caller).stream().map(RecentResource::describe).toList());
    }

    private static Document describe(RecentFiles.Recent file) {
        return FileDocuments.entry(file.entry(), file.path()).with("ChangedAt", file.changedAt());
    }
}

package apidrive.api.files;

import apidrive.common.batch.Bulkhead;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.log.RecentFiles;
import apidrive.directory.right.Caller;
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
    private static final int MAX_RUNNING = 2;  // each keeps a processor of the database busy

    private final Authenticator authenticator;
    private final RecentFiles files;
    private final Bulkhead limit = new Bulkhead(MAX_RUNNING, "too many lists of recent files are waiting");

    public RecentResource(Authenticator authenticator, RecentFiles files) {
        this.authenticator = authenticator;
        this.files = files;
    }

    @GET
    public Document list(@Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        return new Document().with("Entries",
                limit.run(() -> files.of(caller)).stream().map(RecentResource::describe).toList());
    }

    private static Document describe(RecentFiles.Recent file) {
        return FileDocuments.entry(file.entry(), file.path()).with("ChangedAt", file.changedAt());
    }
}

package apidrive.api.admin.drive;

import java.util.Optional;

import apidrive.api.accounts.ShareDocuments;
import apidrive.api.files.FileDocuments;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.share.OldLinks;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists the shares of all people, without the secrets of their links, and ends links that break the rules. */
@Path("/api/admin/shares")
@Produces(Format.JSON_TYPE)
public record ShareAdminResource(Shares shares, OldLinks oldLinks) {
    @GET
    @Path("old-links")
    public Document countOldLinks() {
        return new Document().with("Count", oldLinks.count());
    }

    @POST
    @Path("old-links/end")
    public Document endOldLinks(@Context HttpServletRequest request) {
        return new Document().with("Count", oldLinks.end(AccessFilter.actor(request)));
    }

    @GET
    public Document page(@QueryParam("after") @DefaultValue(ShareDocuments.FIRST) String after) {
        return FileDocuments.page(shares.all(Fields.id(after)), share -> ShareDocuments.share(share, Optional.empty()),
                Share::id);
    }
}

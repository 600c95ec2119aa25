package apidrive.api.admin.drive;

import java.util.Optional;

import apidrive.api.accounts.ShareDocuments;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.share.Shares;
import apidrive.http.Fields;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Lists the shares of all people, without the secrets of their links. */
@Path("/api/admin/shares")
@Produces(Format.JSON_TYPE)
public final class ShareAdminResource {
    private final Shares shares;

    public ShareAdminResource(Shares shares) {
        this.shares = shares;
    }

    @GET
    public Document page(@QueryParam("after") @DefaultValue(ShareDocuments.FIRST) String after) {
        return ShareDocuments.page(shares.all(Fields.id(after)),
                share -> ShareDocuments.share(share, Optional.empty()));
    }
}

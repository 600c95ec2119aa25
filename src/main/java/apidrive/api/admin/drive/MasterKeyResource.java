package apidrive.api.admin.drive;

import java.util.function.Supplier;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.dumps.key.SavedMasterKeys;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Says where the master key is, and whether it has been saved elsewhere. No route returns the key itself.
 *
 * @param keys throws on a storage node
 * @param file the path of the key on this node
 */
@Path("/api/admin/master-key")
@Produces(Format.JSON_TYPE)
public record MasterKeyResource(Supplier<SavedMasterKeys> keys, String file) {
    @GET
    public Document state() {
        return new Document().with("File", file).with("IsSaved", keys.get().isSaved());
    }

    @POST
    @Path("saved")
    public void confirm(@Context HttpServletRequest request) {
        keys.get().confirm(AccessFilter.actor(request));
    }
}

package apidrive.legacy.sos;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import apidrive.api.admin.AuditedActions;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Deletes blobs, which SOS clients cannot do. */
@Path("/api/admin/sos")
@Produces(Format.JSON_TYPE)
public final class SosResource {
    private final Blobs blobs;
    private final AuditedActions actions;

    public SosResource(Blobs blobs, Audit audit) {
        this.blobs = blobs;
        this.actions = new AuditedActions(audit);
    }

    /** Deletes a blob on all nodes. Other files with the same bytes stay. */
    @DELETE
    @Path("{id}")
    public void delete(@PathParam("id") String id, @Context HttpServletRequest request) {
        boolean isDeleted = actions.call(AccessFilter.actor(request), "delete-blob", id,
                () -> blobs.delete(id, AccessFilter.admin(request)));
        if (!isDeleted) {
            throw FILE_NOT_FOUND.because("there is no blob " + id);
        }
    }
}

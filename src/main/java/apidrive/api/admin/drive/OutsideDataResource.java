package apidrive.api.admin.drive;

import apidrive.api.admin.AuditedActions;
import apidrive.common.owner.Strangers;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.Accounts;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;

/**
 * Removes what an account has stored outside its space. An intruder can use up its quota with chunks, objects and
 * versions of public files that the account can neither find nor delete.
 */
@Path("/api/admin/accounts/{name}/outside")
public record OutsideDataResource(Accounts accounts, StrangerResource.Remover remover, Audit audit) {
    /** Returns when all is deleted. Throws NOT_FOUND. */
    @DELETE
    public void remove(@PathParam("name") String name, @Context HttpServletRequest request) {
        Strangers owner = Strangers.ofAccount(accounts.get(name).id());
        new AuditedActions(audit).run(AccessFilter.actor(request), "remove-outside-data", name,
                () -> remover.remove(owner, AccessFilter.admin(request)));
    }
}

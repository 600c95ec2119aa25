package apidrive.api.admin.drive;

import apidrive.directory.account.Audit;
import apidrive.directory.connection.GuardedClock;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;

/** Lets an administrator end the wait after a jump of the clock, which takes years if the clock showed 1970. */
@Path("/api/admin/clock")
public final class ClockResource {
    private final GuardedClock clock;
    private final Audit audit;

    public ClockResource(GuardedClock clock, Audit audit) {
        this.clock = clock;
        this.audit = audit;
    }

    /** States that the date is right. The jobs then delete all that has expired by it. */
    @POST
    @Path("confirm")
    public void confirm(@Context HttpServletRequest request) {
        clock.confirm();
        audit.add(AccessFilter.actor(request), "confirm-clock", "network", Audit.DONE);
    }
}

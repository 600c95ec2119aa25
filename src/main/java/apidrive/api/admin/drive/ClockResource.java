package apidrive.api.admin.drive;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.identity.Audit;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;

/** Lets an administrator end the wait after a jump of the clock, which takes years if the clock showed 1970. */
@Path("/api/admin/clock")
public record ClockResource(GuardedClock clock, Audit audit) {
    /** States the time {@code Now}. If the directory agrees, the jobs delete all that has expired by then. */
    @POST
    @Path("confirm")
    @Consumes(Format.JSON_TYPE)
    public void confirm(Document body, @Context HttpServletRequest request) {
        clock.confirm(Fields.time("Now", new Fields(body).only("Now").required("Now")));
        audit.add(AccessFilter.actor(request), "confirm-clock", "network", Audit.DONE);
    }
}

package apidrive.api.signon;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.Devices;
import apidrive.directory.people.signin.ProgramSignIns;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Signs the command line in through a browser. Requests are in the body to keep them out of logs. */
@Path("/api/drive/sign-on/program")
@Produces(Format.JSON_TYPE)
@Consumes(Format.JSON_TYPE)
public record ProgramSignInResource(Authenticator authenticator, ProgramSignIns signIns) {
    @POST
    public Document start(Document body, @Context HttpServletRequest request) {
        ProgramSignIns.Started started = signIns.start(
                new Devices.Request(new Fields(body).only("Name").required("Name"), authenticator.client(request)));
        return new Document().with("Request", started.signedRequest())
                .with("RefreshToken", started.refreshToken().text());
    }

    /** Returns which program asks. */
    @POST
    @Path("check")
    public Document check(Document body, @Context HttpServletRequest request) {
        authenticator.requireSession(request);
        Devices.Request asking = signIns.find(signedRequest(body));
        return new Document().with("Name", asking.name()).with("Client", asking.client())
                .with("IsSameClient", asking.client().equals(authenticator.client(request)));
    }

    @POST
    @Path("allow")
    public void allow(Document body, @Context HttpServletRequest request) {
        Identity person = authenticator.requireSession(request);
        signIns.allow(person, signedRequest(body), authenticator.actor(person, request));
    }

    private static String signedRequest(Document body) {
        return new Fields(body).only("Request").required("Request");
    }
}

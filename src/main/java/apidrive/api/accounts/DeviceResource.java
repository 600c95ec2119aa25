package apidrive.api.accounts;

import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.Clients;
import apidrive.directory.people.credential.Devices;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Lets a person connect sync apps to the account. Every route needs a session. {@link CredentialResource} lists and
 * revokes the devices, because each has an app password.
 */
@Path("/api/drive/account/devices")
@Produces(Format.JSON_TYPE)
public record DeviceResource(Authenticator authenticator, Devices devices, Clients clients) {
    /** Returns which device asks for access. The request is in the body to keep it out of logs. */
    @POST
    @Path("check")
    @Consumes(Format.JSON_TYPE)
    public Document check(Document body, @Context HttpServletRequest request) {
        authenticator.requireSession(request);
        Devices.Request asking = devices.find(signedRequest(body));
        return new Document().with("Name", asking.name()).with("Client", asking.client())
                .with("IsSameClient", asking.client().equals(authenticator.client(request)));
    }

    @POST
    @Consumes(Format.JSON_TYPE)
    public Document allow(Document body, @Context HttpServletRequest request) {
        Identity person = authenticator.requireSession(request);
        UUID id = devices.allow(person, signedRequest(body), authenticator.actor(person, request));
        return new Document().with("Id", id.toString());
    }

    /** Creates the secret of a QR code. Only this answer contains it. */
    @POST
    @Path("code")
    public Document createCode(@Context HttpServletRequest request) {
        Identity person = authenticator.requireSession(request);
        Devices.ScanCode code = devices.createScanCode(person, authenticator.actor(person, request));
        return new Document().with("Id", code.id().toString()).with("Code", code.code());
    }

    /** Disconnects a device, and asks its app to erase the account's files. */
    @POST
    @Path("{id}/wipe")
    public void wipe(@PathParam("id") String id, @Context HttpServletRequest request) {
        Identity person = authenticator.requireSession(request);
        clients.beginWipe(person.name(), Fields.id(id), authenticator.actor(person, request));
    }

    private static String signedRequest(Document body) {
        return new Fields(body).only("Request").required("Request");
    }
}

package apidrive.api.accounts;

import java.net.URI;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.Totp;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.factor.SecondFactors;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.Fields;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * The second factor of the caller's account. These routes also admit a session that must first set one up.
 *
 * @param url authenticator apps show its host with the code
 */
@Path("/api/drive/account/second-factor")
@Produces(Format.JSON_TYPE)
public record SecondFactorResource(Authenticator authenticator, Sessions sessions, Passwords passwords,
        SecondFactors factors, URI url) {
    @GET
    public Document status(@Context HttpServletRequest request) {
        Identity identity = identity(request);
        Optional<SecondFactors.Status> status = factors.find(identity.requireAccount());
        return new Document().with("CreatedAt", status.map(SecondFactors.Status::createdAt).orElse(null))
                .with("RecoveryCodesLeft", status.map(SecondFactors.Status::recoveryCodes).orElse(0))
                .with("IsAvailable", factors.isAvailable(identity.requireSession()));
    }

    /** Returns a new key for the app, also as a QR code. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document begin(Document body, @Context HttpServletRequest request) {
        Identity identity = identity(request);
        passwords.confirmUnlessRecent(identity, new Fields(body).only("Password").text("Password"),
                authenticator.client(request));
        Totp totp = factors.begin(authenticator.actor(identity, request));
        String issuer = authenticator.brand().name().replace(':', ' ');  // apps split the label at a colon
        String uri = totp.uri(issuer, identity.name() + "@" + url.getHost());
        QrCode code = QrCode.of(uri);
        return new Document().with("Secret", totp.secret()).with("Uri", uri).with("Size", code.size())
                .with("Path", code.path());
    }

    /** Finishes the set-up with the first code of the app. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document confirm(Document body, @Context HttpServletRequest request) {
        return new Document().with("RecoveryCodes", factors.confirm(owner(request), code(body)));
    }

    @POST
    @Path("recovery-codes")
    @Consumes(Format.JSON_TYPE)
    public Document renewRecoveryCodes(Document body, @Context HttpServletRequest request) {
        return new Document().with("RecoveryCodes", factors.renewRecoveryCodes(owner(request), code(body)));
    }

    /** Removes the factor. It uses POST, because the code must not appear in logged URLs. */
    @POST
    @Path("removal")
    @Consumes(Format.JSON_TYPE)
    public void remove(Document body, @Context HttpServletRequest request) {
        factors.removeOwn(owner(request), code(body));
    }

    private Identity identity(HttpServletRequest request) {
        return AuthHeaders.session(request).flatMap(sessions::authenticateForSetUp)
                .orElseGet(() -> authenticator.requireSession(request));
    }

    private Audit.Actor owner(HttpServletRequest request) {
        return authenticator.actor(identity(request), request);
    }

    private static String code(Document body) {
        return new Fields(body).only("Code").required("Code");
    }
}

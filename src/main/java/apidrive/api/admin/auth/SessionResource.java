package apidrive.api.admin.auth;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.net.URI;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Identity;
import apidrive.directory.account.LoginThrottle;
import apidrive.directory.account.Sessions;
import apidrive.http.auth.AccessFilter;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Signs a browser in with a token or link issued by this node. This works even while the directory is down. */
@Path("/api/admin/session")
@Produces(Format.JSON_TYPE)
public final class SessionResource {
    private final Authenticator authenticator;
    private final Sessions sessions;
    private final LoginThrottle throttle;
    private final Audit audit;

    public SessionResource(Authenticator authenticator, Sessions sessions, LoginThrottle throttle, Audit audit) {
        this.authenticator = authenticator;
        this.sessions = sessions;
        this.throttle = throttle;
        this.audit = audit;
    }

    /** Opens a session. {@code Token} is a token, or the text after the # of a link, which is then used up. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Response open(Document body, @Context HttpServletRequest request) {
        Sessions.Device device = authenticator.device(request, Sessions.Kind.BROWSER);
        // Throttle per address, so that failures from other addresses cannot lock the administrators out.
        Optional<Sessions.Opened> session = throttle.attempt("admin page from " + device.client(), device.client(),
                () -> sessions.openWithToken(body.text("Token").orElse("").strip(), device));
        if (session.isEmpty()) {
            audit.add(new Audit.Actor("unknown", device.client()), "sign-in", device.client(), "refused");
            throw UNAUTHENTICATED.because("the token is not valid: a link works once, within "
                    + AdminLink.LIFETIME.toHours() + " hours. 'apidrive admin-link' makes another");
        }
        String cookie = session.get().secret().text();
        return Response.ok(describe(session.get().identity().name(), Optional.of(cookie)))
                .header(HttpHeaders.SET_COOKIE, authenticator.cookie(request, AuthHeaders.SESSION, cookie, "/"))
                .header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }

    @GET
    public Document get(@Context HttpServletRequest request) {
        return describe(AccessFilter.actor(request).name(), AuthHeaders.cookie(request, AuthHeaders.SESSION));
    }

    /** Ends a session of this node. Redirects clients with an account, whose sessions are in the directory. */
    @DELETE
    public Response close(@Context HttpServletRequest request) {
        Identity identity = authenticator.require(request);
        if (identity.account().isPresent()) {
            return Response.temporaryRedirect(URI.create("../drive/session")).build();
        }
        identity.session().ifPresent(id -> sessions.signOut(Optional.empty(), id, AccessFilter.actor(request)));
        return Response.noContent()
                .header(HttpHeaders.SET_COOKIE, authenticator.cookie(request, AuthHeaders.SESSION, "", "/")).build();
    }

    private static Document describe(String name, Optional<String> cookie) {
        Document session = new Document().with("Name", name);
        cookie.ifPresent(text -> session.with("Csrf", AuthHeaders.csrfToken(text)));
        return session;
    }
}

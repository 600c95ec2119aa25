package apidrive.api.admin.auth;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.net.URI;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.http.auth.AccessFilter;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.auth.NodeSessions;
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

/** Signs a browser in with a token or link. Without the directory, only a link from the command line works. */
@Path("/api/admin/session")
@Produces(Format.JSON_TYPE)
public final class SessionResource {
    private final Authenticator authenticator;
    private final DirectoryConnection directory;
    private final Sessions sessions;
    private final NodeSessions nodeSessions;
    private final LoginThrottle throttle;
    private final Audit audit;

    public SessionResource(Authenticator authenticator, DirectoryConnection directory, NodeSessions nodeSessions,
            LoginThrottle throttle, Audit audit) {
        this.authenticator = authenticator;
        this.directory = directory;
        this.sessions = new Sessions(directory.database());
        this.nodeSessions = nodeSessions;
        this.throttle = throttle;
        this.audit = audit;
    }

    /** Opens a session. {@code Token} is a token, or the text after the # of a link, which is then used up. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Response open(Document body, @Context HttpServletRequest request) {
        Sessions.Device device = authenticator.device(request, Sessions.Kind.BROWSER);
        String token = body.text("Token").orElse("").strip();
        Sessions.Opened session = directory.isUp() ? openInDirectory(token, device) : openOnNode(token, device);
        String cookie = session.secret().text();
        return Response.ok(describe(session.identity().name(), Optional.of(cookie)))
                .header(HttpHeaders.SET_COOKIE, authenticator.cookie(request, AuthHeaders.SESSION, cookie, "/"))
                .header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }

    @GET
    public Document get(@Context HttpServletRequest request) {
        return describe(AccessFilter.actor(request).name(), AuthHeaders.cookie(request, AuthHeaders.SESSION));
    }

    /** Ends the session. Redirects clients with an account to the route that opened theirs. */
    @DELETE
    public Response close(@Context HttpServletRequest request) {
        Identity identity = AccessFilter.identity(request);
        if (identity.account().isPresent()) {
            return Response.temporaryRedirect(URI.create("../drive/session")).build();
        }
        identity.session().ifPresentOrElse(id -> sessions.signOut(Optional.empty(), id, AccessFilter.actor(request)),
                () -> nodeSessions.close(request));
        return Response.noContent()
                .header(HttpHeaders.SET_COOKIE, authenticator.cookie(request, AuthHeaders.SESSION, "", "/")).build();
    }

    private Sessions.Opened openInDirectory(String token, Sessions.Device device) {
        Optional<Sessions.Opened> session = nodeSessions.consumeLink(token)
                ? Optional.of(sessions.openForOperator(Audit.Actor.COMMAND_LINE, device))
                : sessions.openWithToken(token, device);
        if (session.isEmpty()) {
            throttle.count("wrong tokens", device.client());  // only to spare the logs: a token cannot be guessed
            audit.add(new Audit.Actor("unknown", device.client()), "sign-in", device.client(), "refused");
            throw UNAUTHENTICATED.because("the token is not valid: a link works once, within "
                    + AdminLink.LIFETIME.toHours() + " hours. 'apidrive admin-link' makes another");
        }
        return session.get();
    }

    private Sessions.Opened openOnNode(String token, Sessions.Device device) {
        if (!nodeSessions.consumeLink(token)) {
            throw UNAUTHENTICATED.because("without the directory, this server accepts only a new link from "
                    + "'apidrive admin-link'");
        }
        audit.add(new Audit.Actor(Audit.Actor.COMMAND_LINE, device.client()), "sign-in", "by link", Audit.DONE);
        return nodeSessions.open();
    }

    private static Document describe(String name, Optional<String> cookie) {
        Document session = new Document().with("Name", name);
        cookie.ifPresent(text -> session.with("Csrf", AuthHeaders.csrfToken(text)));
        return session;
    }
}

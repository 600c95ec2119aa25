package apidrive.api.storage;

import java.util.Objects;
import java.util.Set;

import apidrive.common.wire.Format;
import apidrive.directory.people.credential.Sessions;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Cloudstrype's link that signs a browser out; the counterpart of {@link ProviderSignInResource}. */
@Path("/accounts/logout")
@Produces(Format.JSON_TYPE)
public record SignOutLinkResource(Authenticator authenticator, Sessions sessions) {
    /** Ends the session of an account's cookie, and leads to the start page. */
    @GET
    public Response signOut(@Context HttpServletRequest request) {
        Response.ResponseBuilder answer =
                Response.status(Response.Status.FOUND).header(HttpHeaders.LOCATION, request.getContextPath() + "/");
        AuthHeaders.session(request).filter(_ -> isIntended(request))
                .flatMap(cookie -> sessions.authenticateForSetUp(cookie).or(() -> authenticator.find(request)))
                .filter(identity -> identity.account().isPresent()).ifPresent(identity -> {
                    sessions.signOut(identity.account(), identity.requireSession(),
                            authenticator.actor(identity, request));
                    answer.header(HttpHeaders.SET_COOKIE, authenticator.cookie(request, AuthHeaders.SESSION, "", "/"));
                });
        return answer.build();
    }

    /** A link has no CSRF token, so this excludes other sites, embedded pictures and prefetches by their headers. */
    private static boolean isIntended(HttpServletRequest request) {
        return Set.of("", "none", "same-origin").contains(header(request, "Sec-Fetch-Site"))
                && !header(request, HttpHeaders.ACCEPT).startsWith("image/")
                && header(request, "Sec-Purpose").isEmpty();
    }

    private static String header(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getHeader(name), "");
    }
}

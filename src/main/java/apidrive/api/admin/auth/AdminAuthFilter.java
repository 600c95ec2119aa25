package apidrive.api.admin.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import apidrive.directory.account.Audit;
import apidrive.directory.right.Caller;
import apidrive.http.auth.Authenticator;
import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;

/** Lets only administrators reach the resources of {@code /api/admin}. */
@AdminOnly
@Priority(Priorities.AUTHENTICATION)
public final class AdminAuthFilter implements ContainerRequestFilter {
    private static final String CALLER = "apidrive.admin.caller";

    @Context
    private HttpServletRequest servletRequest;
    private final Authenticator authenticator;

    public AdminAuthFilter(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Caller caller = authenticator.requireCaller(servletRequest);
        if (!caller.isAdministrator()) {
            throw FORBIDDEN.because("this needs the session or the token of an administrator");
        }
        servletRequest.setAttribute(CALLER, caller);
    }

    /** The administrator who sent the request. */
    public static Caller caller(HttpServletRequest request) {
        return (Caller) request.getAttribute(CALLER);
    }

    /** The administrator who sent the request, for the audit log. */
    public static Audit.Actor actor(HttpServletRequest request) {
        return new Audit.Actor(caller(request).name(), caller(request).client());
    }
}

package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;

import apidrive.common.config.PublicAccess;
import apidrive.directory.account.Audit;
import apidrive.directory.right.Caller;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Admits only the callers that the request's row in {@link RouteTable} names. */
public final class AccessFilter extends HttpFilter {
    private static final String ADMIN = "apidrive.admin.caller";

    private final transient Authenticator authenticator;
    private final transient RequestMetrics requestMetrics;

    public AccessFilter(Authenticator authenticator, RequestMetrics requestMetrics) {
        this.authenticator = authenticator;
        this.requestMetrics = requestMetrics;
    }

    /** Returns the administrator who sent a request to a route for administrators. */
    public static Caller admin(HttpServletRequest request) {
        return (Caller) request.getAttribute(ADMIN);
    }

    /** Returns the administrator who sent the request, for the audit log. */
    public static Audit.Actor actor(HttpServletRequest request) {
        return new Audit.Actor(admin(request).name(), admin(request).client());
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            check(request, response);
        } catch (RuntimeException e) {
            requestMetrics.answer(request, response, () -> ProblemAnswers.refusal(e, request));
            return;
        }
        chain.doFilter(request, response);
    }

    private void check(HttpServletRequest request, HttpServletResponse response) {
        Route route = RouteTable.of(request);
        if (route.has(Route.Flag.NO_STORE)) {
            response.setHeader("Cache-Control", "no-store");
        }
        if (route.needsAdministrator(request.getMethod())) {
            Caller caller = authenticator.requireCaller(request);
            if (!caller.isAdministrator()) {
                throw FORBIDDEN.because("this needs the session or the token of an administrator");
            }
            request.setAttribute(ADMIN, caller);
        } else if (route.callers() == Route.Callers.PUBLIC && route.has(Route.Flag.POST_READS)) {
            authenticator.requireSignInUnlessPublic(request, PublicAccess.READ);
        } else if (route.callers() == Route.Callers.PUBLIC) {
            authenticator.requireSignInUnlessPublic(request);
        }
    }
}

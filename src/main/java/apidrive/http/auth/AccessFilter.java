package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.config.PublicAccess;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.right.Caller;
import apidrive.directory.people.credential.Credentials;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Admits only the callers that the request's row in {@link RouteTable} names. While the directory is away, requests of
 * administrators do not wait for it, and rights from before the outage allow reading only.
 */
public final class AccessFilter extends HttpFilter {
    private static final String ADMIN = "apidrive.admin.caller";
    private static final String IDENTITY = "apidrive.admin.identity";
    private static final String DIRECTORY = "apidrive.admin.directory";

    private final transient Authenticator authenticator;
    private final transient DirectoryConnection directory;
    private final transient RequestMetrics requestMetrics;

    public AccessFilter(Authenticator authenticator, DirectoryConnection directory, RequestMetrics requestMetrics) {
        this.directory = directory;
        this.authenticator = authenticator;
        this.requestMetrics = requestMetrics;
    }

    /** Returns the administrator, or the backup token, that sent a request to a route for administrators. */
    public static Caller admin(HttpServletRequest request) {
        return (Caller) request.getAttribute(ADMIN);
    }

    /** Returns how the administrator who sent the request signed in. */
    public static Identity identity(HttpServletRequest request) {
        return (Identity) request.getAttribute(IDENTITY);
    }

    /** Returns the administrator who sent the request, for the audit log. */
    public static Audit.Actor actor(HttpServletRequest request) {
        return admin(request).actor();
    }

    /** Returns the administrator like {@link #actor}. Throws SIGN_IN_AGAIN without a {@link RecentSignIn}. */
    public static Audit.Actor recentActor(HttpServletRequest request) {
        DirectoryConnection directory = (DirectoryConnection) request.getAttribute(DIRECTORY);
        new RecentSignIn(directory.database()).require(actor(request));
        return actor(request);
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
        if (route.has(Route.Flag.LIMITS)) {
            Authenticator.admitLimited(request);
        }
        if (route.needsAdministrator(request.getMethod())) {
            Optional<Identity> backup = AuthHeaders.token(request).filter(_ -> route.has(Route.Flag.BACKUP))
                    .flatMap(this::findBackupToken);
            Identity identity =
                    backup.orElseGet(() -> authenticator.requireAtOnce(request, AuthHeaders.isSafe(request)));
            Caller caller = authenticator.caller(request, Optional.of(identity), Optional.empty());
            if (!caller.isAdministrator() && backup.isEmpty()) {
                throw FORBIDDEN.because("this needs the session or the token of an administrator");
            }
            if (route.has(Route.Flag.DIRECTORY)) {
                directory.requireUp();
            }
            request.setAttribute(DIRECTORY, directory);
            request.setAttribute(ADMIN, caller);
            request.setAttribute(IDENTITY, identity);
        } else if (route.callers() == Route.Callers.PUBLIC && route.has(Route.Flag.POST_READS)) {
            authenticator.requireSignInUnlessPublic(request, PublicAccess.READ);
        } else if (route.callers() == Route.Callers.PUBLIC) {
            authenticator.requireSignInUnlessPublic(request);
        }
    }

    /** The {@link Authenticator} does not know these tokens, so no other route or protocol can accept one. */
    private Optional<Identity> findBackupToken(String token) {
        directory.requireUp();
        return new Credentials(directory.database()).authenticateBackup(token);
    }
}

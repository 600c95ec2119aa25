package apidrive.http.auth;

import java.io.IOException;
import java.util.Locale;
import java.util.Set;

import apidrive.common.config.PublicAccess;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Applies the node's public access setting to all routes, so new routes are protected by default. The routes listed
 * here are exempt: they check their callers themselves or expose no data.
 */
public final class AccessFilter extends HttpFilter {
    /** The routes of accounts, shares, search and storage. */
    public static final Set<String> ACCOUNTS = Set.of("/api/drive/session", "/api/drive/jwt",
            "/api/drive/encryption",
            "/api/drive/registration", "/api/drive/password-link", "/api/drive/account", "/api/drive/people",
            "/api/drive/shares", "/api/drive/search", "/api/drive/storage", "/accounts/login");
    /** The routes of files, whose rights the directory checks. */
    public static final Set<String> FILES = Set.of("/api/drive/files", "/s");

    private static final long serialVersionUID = 1L;
    private static final Set<String> EXEMPT = Set.of("/api/admin", "/api/peer", "/health", "/metrics",
            "/api/drive/openapi.json");
    static final Set<String> READ_BY_POST = Set.of("/api/drive/retrieve", "/api/drive/batch/retrieve",
            "/api/drive/batch/renew");

    private final transient Authenticator authenticator;
    private final transient RequestMetrics requestMetrics;

    public AccessFilter(Authenticator authenticator, RequestMetrics requestMetrics) {
        this.authenticator = authenticator;
        this.requestMetrics = requestMetrics;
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
        String path = RequestPath.of(request);
        // JAX-RS matches the path as it was sent, so a path that the container decoded or shortened is not trusted.
        String literal = request.getRequestURI().equals(request.getContextPath() + path) ? path : "";
        if (RequestPath.isIn(literal, ACCOUNTS)) {
            response.setHeader("Cache-Control", "no-store");
        } else if (RequestPath.isIn(literal.toLowerCase(Locale.ROOT), READ_BY_POST)) {
            authenticator.requireSignInUnlessPublic(request, PublicAccess.READ);
        } else if (!RequestPath.isIn(path, FILES) && !RequestPath.isIn(literal, EXEMPT)) {
            authenticator.requireSignInUnlessPublic(request);
        }
    }
}

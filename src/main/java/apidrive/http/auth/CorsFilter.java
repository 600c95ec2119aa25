package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Decides what pages of other origins may do, for all routes and protocols (CORS). Any origin may read; only listed
 * origins may write. The filter refuses other writes itself, because browsers send some without a preflight request.
 *
 * <p>Scripts never get the rights of a visitor. Answers allow the origin {@code *}, which browsers do not accept for
 * requests with cookies, and {@link Authenticator} ignores the cookies and the address of a cross-origin request.
 */
public final class CorsFilter implements Filter {
    private static final String ANY = "*";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final List<String> WRITER_METHODS = List.of("DELETE", "GET", "OPTIONS", "PATCH", "POST", "PUT");
    private static final Duration PREFLIGHT_LIFETIME = Duration.ofDays(1);
    /** Closed to all other origins: operators often protect these routes by the client's address. */
    private static final Set<String> INTERNAL = Set.of("/api/admin", "/api/peer", "/metrics");

    private final Set<String> origins;
    private final Predicate<HttpServletRequest> isOpenToAll;
    private final RequestMetrics requestMetrics;

    /**
     * @param origins     the origins that may write, in lower case; {@code *} stands for all
     * @param isOpenToAll whether the protocol of a request lets any origin write
     */
    public CorsFilter(Set<String> origins, Predicate<HttpServletRequest> isOpenToAll, RequestMetrics requestMetrics) {
        this.origins = origins;
        this.isOpenToAll = isOpenToAll;
        this.requestMetrics = requestMetrics;
    }

    @Override
    public void doFilter(ServletRequest received, ServletResponse sent, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        HttpServletResponse response = (HttpServletResponse) sent;
        response.setHeader("Vary", "Origin");
        // The node that forwarded a request has already checked its origin.
        if (!AuthHeaders.isCrossOrigin(request) || Forwarded.of(request).isPresent()) {
            chain.doFilter(request, response);
            return;
        }
        Optional<String> announcedMethod = Optional.ofNullable(request.getHeader("Access-Control-Request-Method"))
                .filter(method -> request.getMethod().equals("OPTIONS"));
        Optional<ProblemException> refusal = check(request, announcedMethod.orElse(request.getMethod()));
        if (refusal.isPresent()) {
            requestMetrics.answer(request, response, () -> ProblemAnswers.refusal(refusal.get(), request));
        } else if (announcedMethod.isPresent()) {
            requestMetrics.answer(request, response, () -> preflight(request, announcedMethod.get()));
        } else {
            exposeAnswer(request, response);
            chain.doFilter(request, response);
        }
    }

    /** Returns the refusal; empty if the request's origin may use this method. */
    private Optional<ProblemException> check(HttpServletRequest request, String method) {
        String path = RequestPath.of(request).toLowerCase(Locale.ROOT);
        if (RequestPath.isIn(path, INTERNAL) && !isOpenToAll.test(request)) {  // a bucket can be named metrics
            return Optional.of(FORBIDDEN.because("a page of another site cannot use this route"));
        }
        boolean isRead = AuthHeaders.SAFE.contains(method)
                || method.equals("POST") && AccessFilter.READ_BY_POST.contains(path);
        return isRead || mayWrite(request) ? Optional.empty() : Optional.of(FORBIDDEN.because(
                "a page of another site may write only if APIDRIVE_CORS_ORIGINS lists its origin"));
    }

    private boolean mayWrite(HttpServletRequest request) {
        return origins.contains(ANY) || isListed(request) || isOpenToAll.test(request);
    }

    private boolean isListed(HttpServletRequest request) {
        return origins.contains(request.getHeader("Origin"));
    }

    private Answer preflight(HttpServletRequest request, String method) {
        Set<String> methods = new TreeSet<>(mayWrite(request) ? WRITER_METHODS : List.of());
        methods.add(method);
        return Answer.of(HttpServletResponse.SC_OK).with(ALLOW_ORIGIN, ANY)
                .with("Access-Control-Allow-Methods", String.join(", ", methods))
                .with("Access-Control-Allow-Headers",
                        Objects.requireNonNullElse(request.getHeader("Access-Control-Request-Headers"), ANY))
                .with("Access-Control-Max-Age", PREFLIGHT_LIFETIME.toSeconds());
    }

    /**
     * Lets the page read the answer. If the request has a Basic password, the origin must be listed by name: the
     * browser may have added the password, and any page could then read the private answer from the browser's cache.
     */
    private void exposeAnswer(HttpServletRequest request, HttpServletResponse response) {
        if (AuthHeaders.basicPassword(request).isEmpty() || isListed(request)) {
            response.setHeader(ALLOW_ORIGIN, ANY);
            response.setHeader("Access-Control-Expose-Headers", ANY);
        }
    }
}

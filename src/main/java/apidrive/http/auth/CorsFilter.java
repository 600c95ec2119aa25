package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.route.Route;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Decides what pages of other origins may do, for all routes and protocols (CORS). The filter refuses forbidden
 * writes itself, because browsers send some without a preflight request.
 *
 * <p>Scripts never get the rights of a visitor. Answers allow the origin {@code *}, which browsers do not accept for
 * requests with cookies, and {@link Authenticator} ignores the cookies and the address of a cross-origin request.
 */
public final class CorsFilter implements Filter {
    private static final String ANY = "*";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final List<String> WRITER_METHODS = List.of("DELETE", "GET", "OPTIONS", "PATCH", "POST", "PUT");
    private static final Duration PREFLIGHT_LIFETIME = Duration.ofDays(1);

    private final Set<String> origins;
    private final Function<HttpServletRequest, Route> routes;
    private final RequestMetrics requestMetrics;

    /**
     * @param origins the origins that may write, in lower case; {@code *} stands for all
     * @param routes  returns the row of a request, which may be that of a protocol
     */
    public CorsFilter(Set<String> origins, Function<HttpServletRequest, Route> routes, RequestMetrics requestMetrics) {
        this.origins = origins;
        this.routes = routes;
        this.requestMetrics = requestMetrics;
    }

    @Override
    public void doFilter(ServletRequest received, ServletResponse sent, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        HttpServletResponse response = (HttpServletResponse) sent;
        response.setHeader("Vary", "Origin");
        if (!AuthHeaders.isCrossOrigin(request) || routes.apply(request).origins() == Route.Origins.OWN) {
            chain.doFilter(request, response);
            return;
        }
        Optional<String> announcedMethod = Optional.ofNullable(request.getHeader("Access-Control-Request-Method"))
                .filter(_ -> request.getMethod().equals("OPTIONS"));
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
        Route route = routes.apply(request);
        if (route.origins() == Route.Origins.NONE) {
            return Optional.of(FORBIDDEN.because("a page of another site cannot use this route"));
        }
        boolean isRead = AuthHeaders.SAFE.contains(method)
                || method.equals("POST") && route.has(Route.Flag.POST_READS);
        return isRead || mayWrite(request) ? Optional.empty() : Optional.of(FORBIDDEN.because(
                "a page of another site may write only if APIDRIVE_CORS_ORIGINS lists its origin"));
    }

    private boolean mayWrite(HttpServletRequest request) {
        return origins.contains(ANY) || isListed(request) || routes.apply(request).origins() == Route.Origins.WRITE;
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

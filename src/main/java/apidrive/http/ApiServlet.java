package apidrive.http;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Base class for the busiest routes. They bypass JAX-RS for speed, but behave like all other routes. */
public abstract class ApiServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient RequestMetrics requestMetrics;
    private final transient UploadRateLimit rateLimit;

    protected ApiServlet(RequestMetrics requestMetrics, UploadRateLimit rateLimit) {
        this.requestMetrics = requestMetrics;
        this.rateLimit = rateLimit;
    }

    /** The paths that are served, below the context, without a trailing slash. */
    public abstract Set<String> paths();

    /** Returns the template of the sub-paths, for example {@code /{id}}; empty if there are none. */
    public abstract Optional<String> subPath();

    /**
     * Returns the HTTP methods for {@code path} and its sub-path {@code rest} (or null); empty for an unknown route.
     */
    public abstract Set<String> methods(String path, String rest);

    /** Handles a request with an allowed method. An exception becomes a problem document. */
    protected abstract Answer answer(HttpServletRequest request) throws IOException;

    /** Counts one chunk against the client's quota, or throws RATE_LIMITED. */
    protected final void admit(HttpServletRequest request) {
        rateLimit.admit(request);
    }

    @Override
    protected final void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        requestMetrics.answer(request, response, () -> dispatch(request));
    }

    private Answer dispatch(HttpServletRequest request) {
        Answer answer;
        try {
            ContentNegotiation.negotiate(request);
            Set<String> allowed = methods(request.getServletPath(), request.getPathInfo());
            if (allowed.isEmpty()) {
                throw ProblemAnswers.noRoute(request);
            }
            if (allowed.contains(request.getMethod())) {
                answer = answer(request);
            } else if (request.getMethod().equals("OPTIONS")) {
                answer = Answer.of(HttpServletResponse.SC_NO_CONTENT).with("Allow", list(allowed) + ", OPTIONS");
            } else {
                throw ProblemAnswers.wrongMethod(request, list(allowed));
            }
        } catch (Exception | Error e) {
            answer = ProblemAnswers.of(e, request);
        }
        UploadRateLimit.fields(request).forEach(answer::with);
        return answer;
    }

    private static String list(Set<String> methods) {
        return String.join(", ", new TreeSet<>(methods));
    }
}

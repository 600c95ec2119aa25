package apidrive.api.http;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** A route that most requests of a busy node take, served without JAX-RS and otherwise as every other. */
public abstract class ApiServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient RequestMetrics traffic;
    private final transient StoreRateLimit admission;

    protected ApiServlet(RequestMetrics traffic, StoreRateLimit admission) {
        this.traffic = traffic;
        this.admission = admission;
    }

    /** The paths that are served, below the context, without a trailing slash. */
    public abstract Set<String> paths();

    /** What the paths below the others look like, for example {@code /{id}}; empty if there are none. */
    public abstract Optional<String> below();

    /** The verbs understood at {@code path} with {@code rest} below it, null for none; empty where there is nothing. */
    public abstract Set<String> verbs(String path, String rest);

    /** Does what is asked, by one of the verbs. What it throws is answered as its problem. */
    protected abstract Answer answer(HttpServletRequest request) throws IOException;

    /** Lets the sender store a chunk, or throws RATE_LIMITED. */
    protected final void admit(HttpServletRequest sender) {
        admission.admit(sender);
    }

    @Override
    protected final void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        traffic.answer(request, response, () -> answered(request));
    }

    private Answer answered(HttpServletRequest request) {
        Answer answer;
        try {
            ContentNegotiation.settle(request);
            Set<String> verbs = verbs(request.getServletPath(), request.getPathInfo());
            if (verbs.isEmpty()) {
                throw ProblemAnswers.noRoute(request);
            }
            if (verbs.contains(request.getMethod())) {
                answer = answer(request);
            } else if (request.getMethod().equals("OPTIONS")) {
                answer = Answer.of(HttpServletResponse.SC_NO_CONTENT).with("Allow", list(verbs) + ", OPTIONS");
            } else {
                throw ProblemAnswers.wrongVerb(request, list(verbs));
            }
        } catch (Exception | Error e) {
            RequestDrainer.drain(request);
            answer = ProblemAnswers.of(e, request);
        }
        StoreRateLimit.fields(request).forEach(answer::with);
        return answer;
    }

    private static String list(Set<String> verbs) {
        return String.join(", ", new TreeSet<>(verbs));
    }
}

package apidrive.http.route;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.http.Answer;
import apidrive.http.ContentNegotiation;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;

/** Passes a request to the handler of its path, or on to JAX-RS, as its row says. Answers all others with 404. */
public final class Dispatcher implements Filter {
    /** Only paths of these characters become lower case, and lose a trailing slash. */
    private static final Pattern PLAIN = Pattern.compile("[\\w.{}/-]+");

    private record Target(String template, Set<String> methods, Handler handler) {
        boolean matches(String path) {
            int variable = template.indexOf('{');
            return variable < 0 ? path.equals(template) : path.regionMatches(0, template, 0, variable)
                    && (template.endsWith("{path}") || path.indexOf('/', variable) < 0);
        }
    }

    private final List<Target> targets = new ArrayList<>();
    private final RequestMetrics requestMetrics;

    public Dispatcher(List<Handler> handlers, RequestMetrics requestMetrics) {
        handlers.forEach(handler ->
                handler.methods().forEach((template, methods) -> targets.add(new Target(template, methods, handler))));
        this.requestMetrics = requestMetrics;
    }

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain jaxRs)
            throws IOException, ServletException {
        HttpServletRequest sent = (HttpServletRequest) received;
        Route route = RouteTable.of(sent);
        HttpServletRequest request = route.has(Route.Flag.ANY_CASE) ? normalize(sent) : sent;
        if (route.server() == Route.Server.JAX_RS) {
            jaxRs.doFilter(request, response);
        } else {
            requestMetrics.answer(request, (HttpServletResponse) response, () -> answer(route, request));
        }
    }

    private Answer answer(Route route, HttpServletRequest request) {
        Answer answer;
        try {
            ContentNegotiation.negotiate(request);
            String path = RequestPath.of(request);
            Target target = targets.stream().filter(one -> route.server() == Route.Server.HANDLER && one.matches(path))
                    .findFirst().orElseThrow(() -> ProblemAnswers.noRoute(request));
            answer = target.methods().contains(request.getMethod()) ? target.handler().answer(request)
                    : otherMethod(String.join(", ", new TreeSet<>(target.methods())), request);
        } catch (Exception | Error e) {
            answer = ProblemAnswers.of(e, request);
        }
        UploadRateLimit.fields(request).forEach(answer::with);
        return answer;
    }

    private static Answer otherMethod(String allowed, HttpServletRequest request) {
        if (!request.getMethod().equals("OPTIONS")) {
            throw ProblemAnswers.wrongMethod(request, allowed);
        }
        return Answer.of(HttpServletResponse.SC_NO_CONTENT).with("Allow", allowed + ", OPTIONS");
    }

    private static HttpServletRequest normalize(HttpServletRequest request) {
        String path = RequestPath.of(request);
        String lower = LowerCase.of(path.substring(0, path.length() - (path.endsWith("/") ? 1 : 0)));
        boolean keeps = lower.equals(path) || path.contains("//") || !PLAIN.matcher(path).matches();
        return keeps ? request : new NormalizedRequest(request, lower);
    }

    /** A request with another path. */
    private static final class NormalizedRequest extends HttpServletRequestWrapper {
        private final String path;

        NormalizedRequest(HttpServletRequest request, String path) {
            super(request);
            this.path = path;
        }

        @Override
        public String getServletPath() {
            return path;
        }

        @Override
        public String getRequestURI() {
            return getContextPath() + path.replace("{", "%7B").replace("}", "%7D");
        }

        @Override
        public StringBuffer getRequestURL() {
            StringBuffer url = super.getRequestURL();
            return url.replace(url.length() - super.getRequestURI().length(), url.length(), getRequestURI());
        }
    }
}

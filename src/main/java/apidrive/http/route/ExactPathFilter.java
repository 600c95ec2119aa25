package apidrive.http.route;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.http.FileUrl;
import apidrive.http.ProblemAnswers;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Gives all routes the path exactly as the client sent it in the request line. Containers and JAX-RS cut a name
 * at a semicolon, so that {@code DELETE report;old} would delete {@code report}. Tomcat may leave {@code %25} encoded,
 * and either leaves {@code %5C} encoded too, or reads it as a slash.
 *
 * <p>Refuses the segments {@code .} and {@code ..}, which containers, proxies and routes resolve in different ways.
 * Of the characters that need percent-encoding (RFC 3986 §3.3), accepts only square brackets, which the desktop sync
 * app sends as they are. Jetty can allow only all or none of these characters.
 */
public final class ExactPathFilter extends HttpFilter {
    /** Containers drop what follows a semicolon, so the name {@code ..;a} must be sent as {@code ..%3Ba}. */
    private static final Pattern DOT_SEGMENT = Pattern.compile("(?i)(?:/|%2f)(?:\\.|%2e){1,2}(?:/|%2f|;|$)");
    private static final Pattern CHANGED = Pattern.compile("[;\\[\\]]|%25|%5[Cc]");
    private static final Pattern UNENCODED = Pattern.compile("[^\\w.~!$&'()*+,;=:@/%\\[\\]-]");

    private final transient ProtocolFilter protocols;

    public ExactPathFilter(ProtocolFilter protocols) {
        this.protocols = protocols;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String uri = request.getRequestURI();
        if (DOT_SEGMENT.matcher(uri).find()) {
            protocols.refusal(MALFORMED.because("'.' and '..' cannot be segments of a path"), request).write(response);
            return;
        }
        if (UNENCODED.matcher(uri).find()) {
            protocols.refusal(MALFORMED.because("the path is not percent-encoded"), request).write(response);
            return;
        }
        HttpServletRequest exact;
        try {
            exact = CHANGED.matcher(uri).find() ? new ExactRequest(request) : request;
        } catch (ProblemException e) {
            ProblemAnswers.refusal(e, request).write(response);
            return;
        }
        chain.doFilter(exact, response);
    }

    /** A request whose semicolons and square brackets are percent-encoded, and so have no special meaning. */
    private static final class ExactRequest extends HttpServletRequestWrapper {
        private final String path;

        ExactRequest(HttpServletRequest request) {
            super(request);
            if (!getRequestURI().startsWith(getContextPath() + "/")) {
                throw MALFORMED.because("the path does not begin with the exact path of this application");
            }
            path = FileUrl.decoded(getRequestURI().substring(getContextPath().length()));
            if (path.indexOf('\0') >= 0) {  // containers do not check what follows a semicolon
                throw MALFORMED.because("the path contains U+0000");
            }
        }

        @Override
        public String getRequestURI() {
            return super.getRequestURI().replace(";", "%3B").replace("[", "%5B").replace("]", "%5D");
        }

        @Override
        public StringBuffer getRequestURL() {
            StringBuffer url = super.getRequestURL();  // its host may be an IPv6 address in brackets
            return url.replace(url.length() - super.getRequestURI().length(), url.length(), getRequestURI());
        }

        @Override
        public String getServletPath() {
            return path;
        }

        @Override
        public String getPathInfo() {
            return null;
        }
    }
}

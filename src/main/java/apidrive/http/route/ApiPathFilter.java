package apidrive.http.route;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

import apidrive.http.RequestPath;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Converts API paths to lower case and removes a trailing slash, because the original API Drive ignores both case and
 * trailing slashes. Paths that contain file names are not changed.
 */
public final class ApiPathFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final Pattern API =
            Pattern.compile("/api/drive(?!/files/)(/[\\w.{}-]+)+/?", Pattern.CASE_INSENSITIVE);

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = RequestPath.of(request);
        String normalized = normalize(path);
        if (path.equals(normalized)) {
            chain.doFilter(request, response);
        } else {
            chain.doFilter(new NormalizedRequest(request, normalized), response);
        }
    }

    private static String normalize(String path) {
        if (!API.matcher(path).matches()) {
            return path;
        }
        String lower = path.toLowerCase(Locale.ROOT);
        return lower.endsWith("/") ? lower.substring(0, lower.length() - 1) : lower;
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

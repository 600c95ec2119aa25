package apidrive.api.drive;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

import apidrive.api.http.RequestPath;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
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
            request.getRequestDispatcher(normalized).forward(request, response);
        }
    }

    private static String normalize(String path) {
        if (!API.matcher(path).matches()) {
            return path;
        }
        String lower = path.toLowerCase(Locale.ROOT);
        return lower.endsWith("/") ? lower.substring(0, lower.length() - 1) : lower;
    }
}

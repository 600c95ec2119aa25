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
 * The original matches paths without regard to case and accepts one trailing slash: such a path is sent on in its plain form. What
 * people chose to name things is left as it is.
 */
public final class ApiPathFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final Pattern API =
            Pattern.compile("/api/drive(?!/files/)(/[\\w.{}-]+)+/?", Pattern.CASE_INSENSITIVE);

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = RequestPath.of(request);
        String plain = plain(path);
        if (path.equals(plain)) {
            chain.doFilter(request, response);
        } else {
            request.getRequestDispatcher(plain).forward(request, response);
        }
    }

    private static String plain(String path) {
        if (!API.matcher(path).matches()) {
            return path;
        }
        String lower = path.toLowerCase(Locale.ROOT);
        return lower.endsWith("/") ? lower.substring(0, lower.length() - 1) : lower;
    }
}

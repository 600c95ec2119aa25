package apidrive.http.route;

import java.io.IOException;
import java.util.function.Function;
import java.util.regex.Pattern;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/**
 * Keeps the node's pages from running an upload as a script, which their {@code script-src 'self'} would allow. On
 * every route and protocol, a browser gets such a file as plain text, and may not guess types. Other clients, and the
 * pages of other sites, get the stored type.
 *
 * <p>Refusing {@code Sec-Fetch-Dest: script} would not do: browsers omit that header on plain HTTP, and can take a
 * script from their cache that they have fetched for another purpose.
 */
public final class UploadedScriptFilter extends HttpFilter {
    /** Is part of all JavaScript types (WHATWG MIME Sniffing §4.6). Browsers also accept a list of types. */
    private static final Pattern SCRIPT = Pattern.compile("(?i)[/-](java|ecma|j|live)script");
    private static final String SITE = "Sec-Fetch-Site";
    private static final String AGENT = "User-Agent";

    private final transient Function<HttpServletRequest, Route> routes;

    /** {@code routes} returns the row of a request, which may be that of a protocol. */
    public UploadedScriptFilter(Function<HttpServletRequest, Route> routes) {
        this.routes = routes;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (mayBeFromOwnPage(request)) {
            response.setHeader("X-Content-Type-Options", "nosniff");
        }
        chain.doFilter(request, new WithoutScripts(request, response));
    }

    private static boolean mayBeFromOwnPage(HttpServletRequest request) {
        String site = request.getHeader(SITE);
        if (site != null) {
            return !site.equals("cross-site") && !site.equals("same-site");
        }
        String agent = request.getHeader(AGENT);
        return agent != null && agent.startsWith("Mozilla/") || request.getHeader("Sec-Fetch-Dest") != null;
    }

    /** A response that checks each media type that a route sets. */
    private final class WithoutScripts extends HttpServletResponseWrapper {
        private final HttpServletRequest request;

        WithoutScripts(HttpServletRequest request, HttpServletResponse response) {
            super(response);
            this.request = request;
        }

        @Override
        public void setContentType(String type) {
            super.setContentType(safeType(type));
        }

        @Override
        public void setHeader(String name, String value) {
            super.setHeader(name, safeValue(name, value));
        }

        @Override
        public void addHeader(String name, String value) {
            super.addHeader(name, safeValue(name, value));
        }

        private String safeValue(String name, String value) {
            return name.equalsIgnoreCase("Content-Type") ? safeType(value) : value;
        }

        private String safeType(String type) {
            if (type == null || !SCRIPT.matcher(type).find() || routes.apply(request).server() == Route.Server.PAGE) {
                return type;
            }
            super.addHeader("Vary", SITE + ", " + AGENT);
            return mayBeFromOwnPage(request) ? "text/plain; charset=utf-8" : type;
        }
    }
}

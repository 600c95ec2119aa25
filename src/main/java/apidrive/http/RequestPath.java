package apidrive.http;

import java.util.Objects;
import java.util.Set;

import jakarta.servlet.http.HttpServletRequest;

/** The path of a request below the context path. */
public final class RequestPath {
    private RequestPath() {
    }

    /** Whether a path is one of these routes, or below one. */
    public static boolean isIn(String path, Set<String> routes) {
        return routes.stream().anyMatch(route -> path.equals(route)
                || path.startsWith(route) && path.charAt(route.length()) == '/');
    }

    /** Returns the path as the client sent it, not decoded. */
    public static String literal(HttpServletRequest request) {
        return request.getRequestURI().substring(request.getContextPath().length());
    }

    /** Returns the decoded path with a leading slash; it is the same in every filter. */
    public static String of(HttpServletRequest request) {
        return request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
    }
}

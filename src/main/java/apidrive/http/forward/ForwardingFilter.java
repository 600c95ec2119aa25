package apidrive.http.forward;

import java.io.IOException;
import java.util.Map;

import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Forwards the routes of the native API that need the directory. */
public record ForwardingFilter(DirectoryProxy proxy, RequestMetrics requestMetrics) implements Filter {
    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        if (RouteTable.of(request).has(Route.Flag.DIRECTORY)) {
            requestMetrics.answer(request, (HttpServletResponse) response, () -> forward(request));
        } else {
            chain.doFilter(request, response);
        }
    }

    private Answer forward(HttpServletRequest request) {
        try {
            return proxy.forward(request, RouteTable.of(request), "", Map.of());
        } catch (RuntimeException e) {
            return ProblemAnswers.refusal(e, request);
        }
    }
}

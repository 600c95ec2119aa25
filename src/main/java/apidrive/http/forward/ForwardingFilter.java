package apidrive.http.forward;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Forwards the routes of the native API that need the directory. */
public record ForwardingFilter(DirectoryProxy proxy, RequestMetrics requestMetrics) implements Filter {
    private static final Set<String> ADMIN = Set.of("/api/admin/accounts", "/api/admin/spaces", "/api/admin/files",
            "/api/admin/sos", "/api/admin/dtfc", "/api/admin/hifadhi", "/api/admin/network/release",
            "/api/admin/shares", "/api/admin/store-problems");

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        String path = RequestPath.of(request).toLowerCase(Locale.ROOT);
        if (Stream.of(AccessFilter.FILES, AccessFilter.ACCOUNTS, ADMIN).anyMatch(all -> RequestPath.isIn(path, all))) {
            requestMetrics.answer(request, (HttpServletResponse) response, () -> forward(request));
        } else {
            chain.doFilter(request, response);
        }
    }

    private Answer forward(HttpServletRequest request) {
        try {
            return proxy.forward(request, "", Map.of());
        } catch (RuntimeException e) {
            return ProblemAnswers.refusal(e, request);
        }
    }
}

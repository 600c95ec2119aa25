package apidrive.http;

import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

import apidrive.common.tree.Label;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;

/**
 * Gives JAX-RS a valid Content-Type without parameters, because JAX-RS refuses a request whose type it cannot parse.
 * JAX-RS calls {@code getHeaders}; resources still get the client's text from {@code getHeader}.
 */
public final class PlainTypeFilter extends HttpFilter {
    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        chain.doFilter(type == null ? request : new HttpServletRequestWrapper(request) {
            @Override
            public Enumeration<String> getHeaders(String name) {
                return name.equalsIgnoreCase(HttpHeaders.CONTENT_TYPE)
                        ? Collections.enumeration(List.of(Label.of(type, null).plainType())) : super.getHeaders(name);
            }
        }, response);
    }
}

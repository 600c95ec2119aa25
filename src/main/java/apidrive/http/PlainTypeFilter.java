package apidrive.http;

import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;

import apidrive.common.tree.Label;
import apidrive.common.wire.Format;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;

/**
 * Gives JAX-RS a valid Content-Type without parameters, because JAX-RS refuses a request whose type it cannot parse.
 * Types that no resource consumes become {@link Label#OCTETS}: Jersey remembers each type that it has seen for ever.
 * JAX-RS calls {@code getHeaders}; resources still get the client's text from {@code getHeader}.
 */
public final class PlainTypeFilter extends HttpFilter {
    /** The media type of a part of a resumable upload (tus 1.0.0). */
    public static final String PART_TYPE = "application/offset+octet-stream";

    private static final Set<String> CONSUMED = Set.of(Format.JSON_TYPE, Format.BSON_TYPE, PART_TYPE);

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        chain.doFilter(type == null ? request : new HttpServletRequestWrapper(request) {
            @Override
            public Enumeration<String> getHeaders(String name) {
                return name.equalsIgnoreCase(HttpHeaders.CONTENT_TYPE)
                        ? Collections.enumeration(List.of(knownType(type))) : super.getHeaders(name);
            }
        }, response);
    }

    private static String knownType(String type) {
        String plain = Label.of(type, null).plainType();
        return CONSUMED.contains(plain) ? plain : Label.OCTETS;
    }
}

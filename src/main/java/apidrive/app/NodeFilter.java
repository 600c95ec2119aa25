package apidrive.app;

import static apidrive.common.problem.Problem.NOT_READY;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Format;
import apidrive.http.ContentNegotiation;
import apidrive.http.PlainTypeFilter;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestPath;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.glassfish.jersey.servlet.ServletContainer;

/**
 * Passes every request through the filters of the node, and answers 503 until there is a node. A
 * container accepts filters only while it starts the web application, but the node may start later, when its database
 * answers.
 */
final class NodeFilter implements Filter {
    private static final String LIVE = "/health/live";
    private static final Duration RETRY = Duration.ofSeconds(5);

    private FilterConfig config;
    private Node node;
    private volatile String reason = "the node has not started yet; it may wait for its database";
    private volatile List<Filter> all;

    /** Lets requests reach the node from now on. */
    synchronized void open(Node started) throws ServletException {
        node = started;
        build();
    }

    /** Sets the error message that clients get while there is no node. */
    void setUnavailableReason(String text) {
        reason = text;
    }

    @Override
    public synchronized void init(FilterConfig filterConfig) throws ServletException {
        config = filterConfig;
        build();
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain rest)
            throws IOException, ServletException {
        List<Filter> filters = all;
        if (filters == null) {
            answerWithoutNode((HttpServletRequest) request, (HttpServletResponse) response);
        } else {
            new Chain(filters.iterator()).doFilter(request, response);
        }
    }

    @Override
    public void destroy() {
        Optional.ofNullable(all).stream().flatMap(Collection::stream).forEach(Filter::destroy);
    }

    /** Builds the filter chain once the node and the container's configuration are both set, in either order. */
    private void build() throws ServletException {
        if (node == null || config == null) {
            return;
        }
        ServletContainer resources = new ServletContainer(new DriveApplication(node.resources()));
        List<Filter> filters = new ArrayList<>(node.filters());
        filters.addAll(List.of(new PlainTypeFilter(), resources));
        for (Filter filter : filters) {
            filter.init(config);
        }
        all = filters;
    }

    private void answerWithoutNode(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (RequestPath.of(request).equals(LIVE)) {
            response.setContentType(Format.JSON_TYPE);
            response.getWriter().write("{\"Status\":\"up\"}");
        } else {
            ContentNegotiation.negotiate(request);
            ProblemAnswers.of(NOT_READY.because(reason, RETRY), request).write(response);
        }
    }

    /** Runs the remaining filters of the node. The container's own chain is not valid on other threads. */
    private record Chain(Iterator<Filter> remaining) implements FilterChain {
        @Override
        public void doFilter(ServletRequest request, ServletResponse response) throws IOException, ServletException {
            if (remaining.hasNext()) {
                remaining.next().doFilter(request, response, this);
            } else {
                ((HttpServletResponse) response).sendError(HttpServletResponse.SC_NOT_FOUND);
            }
        }
    }
}

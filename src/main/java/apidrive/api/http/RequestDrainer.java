package apidrive.api.http;

import java.io.IOException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards the rest of a refused request's body, so that a client that is still sending sees the answer and keeps its
 * connection. A client that sent Expect: 100-continue has no body to discard yet. A client that exceeds the limit is
 * disconnected.
 */
public final class RequestDrainer implements ContainerResponseFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDrainer.class);
    private static final int MAX_BYTES = 1 << 20;

    @Context
    private HttpServletRequest servletRequest;

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getStatus() >= 400) {
            drain(servletRequest);
        }
    }

    public static void drain(HttpServletRequest refused) {
        if (refused.getHeader("Expect") != null) {
            return;
        }
        try {
            refused.getInputStream().skip(MAX_BYTES);
        } catch (IOException e) {
            LOG.debug("client disconnected after its request was refused", e);
        }
    }
}

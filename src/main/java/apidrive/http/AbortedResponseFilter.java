package apidrive.http;

import java.io.IOException;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connection if an answer ends before its Content-Length. Unless a filter throws, the connection
 * may stay open, so the client would hang, or read the next answer as the rest of this one.
 * The resource cannot throw instead, because its problem document would be written into the body.
 */
public final class AbortedResponseFilter extends HttpFilter {
    private static final Logger LOG = LoggerFactory.getLogger(AbortedResponseFilter.class);
    private static final String ABORTED = AbortedResponseFilter.class.getName();

    /** Writes the body of an answer. */
    public interface BodyWriter {
        void run() throws IOException;
    }

    /**
     * Writes the body of an answer whose status has been sent. A failure is logged with {@code description} and aborts
     * the answer. It is not rethrown, because that would write a problem document into the middle of the body.
     */
    public static void guard(HttpServletRequest request, String description, BodyWriter writer) {
        try {
            writer.run();
        } catch (IOException e) {
            LOG.debug("client disconnected during a download", e);
        } catch (ProblemException | SqlFailure e) {
            LOG.warn("answer aborted {}: {}", description,
                    e instanceof ProblemException refused ? refused.problem().title() : e.getMessage());
            request.setAttribute(ABORTED, Boolean.TRUE);
        } catch (RuntimeException e) {
            FailureLog.error(LOG, "answer aborted " + description, e);
            request.setAttribute(ABORTED, Boolean.TRUE);
        }
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(request, response);
        if (request.getAttribute(ABORTED) != null) {
            throw new IOException("the answer ended before its Content-Length");
        }
    }
}

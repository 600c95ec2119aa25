package apidrive.http;

import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.function.BiFunction;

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
 * If no byte has been sent yet, the client gets 503 instead, and tries again; or 401 if its access has ended.
 */
public final class AbortedResponseFilter extends HttpFilter {
    private static final Logger LOG = LoggerFactory.getLogger(AbortedResponseFilter.class);
    private static final String ABORTED = AbortedResponseFilter.class.getName();

    private final transient BiFunction<RuntimeException, HttpServletRequest, Answer> refusal;

    /** Writes the body of an answer. */
    public interface BodyWriter {
        void run() throws IOException;
    }

    /** {@code refusal} returns an error in the format of the request's protocol. */
    public AbortedResponseFilter(BiFunction<RuntimeException, HttpServletRequest, Answer> refusal) {
        this.refusal = refusal;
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
            request.setAttribute(ABORTED, e);
        } catch (RuntimeException e) {
            FailureLog.error(LOG, "answer aborted " + description, e);
            request.setAttribute(ABORTED, e);
        }
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(request, response);
        if (request.getAttribute(ABORTED) == null) {
            return;
        }
        if (response.isCommitted()) {
            throw new IOException("the answer ended before its Content-Length");
        }
        response.reset();
        // No other status of the cause: 404 for one missing item would tell a sync client that the folder is gone.
        RuntimeException shown = request.getAttribute(ABORTED) instanceof ProblemException cause
                && UNAUTHENTICATED.matches(cause) ? cause
                : NOT_READY.because("the answer could not be completed; try again");
        refusal.apply(shown, request).write(response);
    }
}

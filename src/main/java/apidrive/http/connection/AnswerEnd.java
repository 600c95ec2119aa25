package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;

import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.FailureLog;
import apidrive.http.ProblemAnswers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an answer once its route has returned, failed or been skipped: completes its header, replaces it with an error,
 * or aborts it. Callers hold the lock of the exchange.
 */
final class AnswerEnd {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerEnd.class);

    private final BlockingRequest request;
    private final BlockingResponse response;
    private final HttpServletResponse containerResponse;
    private final RequestBody in;
    private final ResponseBody out;
    private final BiFunction<RuntimeException, HttpServletRequest, Answer> refusals;
    private boolean isTruncated;

    AnswerEnd(BlockingRequest request, BlockingResponse response, RequestBody in, ResponseBody out,
            BiFunction<RuntimeException, HttpServletRequest, Answer> refusals) {
        this.request = request;
        this.response = response;
        this.containerResponse = (HttpServletResponse) response.getResponse();
        this.in = in;
        this.out = out;
        this.refusals = refusals;
    }

    /** Whether the route failed after its answer had begun, so that only closing the connection can show it. */
    boolean isTruncated() {
        return isTruncated;
    }

    /** Answers 500, unless the answer has begun. */
    void fail(Throwable failure) {
        if (Container.isRecycled(containerResponse)) {
            out.fail(failure);
        }
        if (failure instanceof IOException || out.hasFailed()) {
            LOG.debug("request interrupted", failure);
        } else {
            FailureLog.error(LOG, "request failed outside the error handling of its route", failure);
        }
        isTruncated = out.isCommitted() || out.hasFailed();
        if (!isTruncated) {
            response.sendError(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        }
    }

    /** Allows the whole answer to be sent. A cancellation replaces a missing answer, or the route's error. */
    void commit(Optional<ProblemException> cancellation, boolean hasRouteRun) {
        try {
            if (!out.isCommitted() && !out.hasFailed()) {
                completeHeader(cancellation, hasRouteRun);
            }
            out.commit(needsFlush());
        } catch (IOException | RuntimeException e) {
            out.fail(e);
        }
    }

    /** Closes the connection at once. */
    void abort() {
        try {
            if (!Container.isRecycled(containerResponse)) {
                Container.abort(containerResponse);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("connection could not be closed", e);
        }
    }

    /** Whether the answer must leave before the request completes. Otherwise the container sends it then. */
    private boolean needsFlush() {
        boolean mayAbort = isTruncated || in.isPending() || in.isBroken();
        return mayAbort || TomcatInternals.isTomcat(containerResponse)  // it would use a blocking write
                || response.containsHeader("Connection");  // Jetty would add Content-Length: 0 to an answer to HEAD
    }

    private void completeHeader(Optional<ProblemException> cancellation, boolean hasRouteRun) throws IOException {
        if (cancellation.isPresent() && (!hasRouteRun || response.getStatus() >= HttpServletResponse.SC_BAD_REQUEST)) {
            response.reset();  // the route only knows that the body is truncated
            Answer refusal = BUSY.matches(cancellation.get()) ? refusals.apply(cancellation.get(), request)
                    : ProblemAnswers.refusal(cancellation.get(), request);
            refusal.with("Connection", "close").write(response);
        }
        boolean hasBody = !request.getMethod().equals("HEAD")
                && response.getStatus() != HttpServletResponse.SC_NO_CONTENT
                && response.getStatus() != HttpServletResponse.SC_NOT_MODIFIED;
        if (hasBody && !response.containsHeader("Content-Length")) {
            response.setContentLengthLong(out.bufferedBytes());
        }
    }
}

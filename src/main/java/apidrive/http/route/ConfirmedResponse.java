package apidrive.http.route;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Optional;

import apidrive.common.problem.Problem;
import apidrive.directory.base.connection.UnconfirmedReads;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/** A response that confirms the reads of its request before it opens its body, and drops the body otherwise. */
final class ConfirmedResponse extends HttpServletResponseWrapper {
    private final UnconfirmedReads reads;
    private Optional<RuntimeException> failure = Optional.empty();

    ConfirmedResponse(HttpServletResponse response, UnconfirmedReads reads) {
        super(response);
        this.reads = reads;
    }

    /** Confirms an answer without a body too. Returns why the answer must not be sent; empty if it may. */
    Optional<RuntimeException> finish() {
        confirm();
        return failure;
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        return confirm() ? super.getOutputStream() : new NullStream();
    }

    @Override
    public PrintWriter getWriter() throws IOException {
        return confirm() ? super.getWriter() : new PrintWriter(Writer.nullWriter());
    }

    @Override
    public void flushBuffer() throws IOException {
        if (confirm()) {
            super.flushBuffer();
        }
    }

    /** Returns whether the answer may be sent. */
    private boolean confirm() {
        if (failure.isEmpty() && tellsState(getStatus())) {
            try {
                reads.confirm();
            } catch (RuntimeException e) {
                failure = Optional.of(e);
            }
        }
        return failure.isEmpty();
    }

    /** A failure promises nothing, and a client that is turned away must not cause writes. */
    private static boolean tellsState(int status) {
        return status < SC_INTERNAL_SERVER_ERROR && status != SC_UNAUTHORIZED
                && status != Problem.RATE_LIMITED.status();
    }

    private static final class NullStream extends ServletOutputStream {
        @Override
        public void write(int value) {
            // a refusal replaces the answer
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new IllegalStateException("routes use blocking I/O");
        }
    }
}

package apidrive.http.connection;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/** The response that a route sees. None of its methods lets the container write or end the answer. */
final class BlockingResponse extends HttpServletResponseWrapper {
    private final Object lock;
    private final ResponseBody body;
    private PrintWriter writer;

    BlockingResponse(Object lock, HttpServletResponse response, ResponseBody body) {
        super(response);
        this.lock = lock;
        this.body = body;
    }

    /** Moves the characters that the writer still has into the body. */
    void closeWriter() {
        if (writer != null) {
            writer.close();
        }
    }

    @Override
    public ServletOutputStream getOutputStream() {
        return body;
    }

    @Override
    @SuppressWarnings("JdkObsolete")  // the Servlet API demands UnsupportedEncodingException
    public PrintWriter getWriter() throws IOException {
        if (writer == null) {
            writer = new PrintWriter(new OutputStreamWriter(body, getCharacterEncoding()));
        }
        return writer;
    }

    @Override
    public void flushBuffer() throws IOException {
        if (writer != null) {
            writer.flush();
        }
        body.flush();
    }

    @Override
    public boolean isCommitted() {
        synchronized (lock) {
            return body.isCommitted();
        }
    }

    @Override
    public void resetBuffer() {
        synchronized (lock) {
            if (body.isCommitted()) {
                throw new IllegalStateException("the answer has begun");
            }
            body.clear();
            writer = null;
        }
    }

    /** Keeps most header fields, because Tomcat's own reset would return to blocking I/O. */
    @Override
    public void reset() {
        restart(SC_OK);
    }

    @Override
    public void sendError(int status) {
        restart(status);
    }

    @Override
    public void sendError(int status, String message) {
        restart(status);
    }

    @Override
    public void sendRedirect(String location) {
        restart(SC_FOUND);
        setHeader("Location", location);
    }

    private void restart(int status) {
        resetBuffer();
        setStatus(status);
        setContentLengthLong(-1);
        setHeader("Cache-Control", "no-store");
    }
}

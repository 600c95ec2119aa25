package apidrive.http;

import java.io.IOException;
import java.io.InputStream;

import jakarta.servlet.http.HttpServletRequest;

/** A request's body that is opened on first read: Jetty sends 100 Continue on opening, so checks must come first. */
public final class LazyBody extends InputStream {
    private final HttpServletRequest request;

    public LazyBody(HttpServletRequest request) {
        this.request = request;
    }

    @Override
    public int read() throws IOException {
        return request.getInputStream().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return request.getInputStream().read(into, offset, length);
    }
}

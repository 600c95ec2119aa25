package apidrive.http;

import java.io.IOException;

import apidrive.common.wire.BulkInput;
import jakarta.servlet.http.HttpServletRequest;

/** A request's body that is opened on first read: Jetty sends 100 Continue on opening, so checks must come first. */
public final class LazyBody extends BulkInput {
    private final HttpServletRequest request;

    public LazyBody(HttpServletRequest request) {
        this.request = request;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        return request.getInputStream().read(into, offset, length);
    }
}

package apidrive.http.connection;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/** The request that a route sees. The {@code getParameter} methods cannot read a form from its body. */
final class BlockingRequest extends HttpServletRequestWrapper {
    private final RequestBody body;
    private BufferedReader reader;

    BlockingRequest(HttpServletRequest request, RequestBody body) {
        super(request);
        this.body = body;
    }

    @Override
    public ServletInputStream getInputStream() {
        return body;
    }

    @Override
    @SuppressWarnings("JdkObsolete")  // the Servlet API demands UnsupportedEncodingException
    public BufferedReader getReader() throws IOException {
        if (reader == null) {
            String charset = Objects.requireNonNullElse(getCharacterEncoding(), StandardCharsets.ISO_8859_1.name());
            reader = new BufferedReader(new InputStreamReader(body, charset));
        }
        return reader;
    }

    @Override
    public boolean isAsyncStarted() {
        return false;
    }

    @Override
    public boolean isAsyncSupported() {
        return false;
    }
}

package apidrive.app.jetty;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Jetty's own error page, without content negotiation. Jetty writes it before any queue of the node, and would look up
 * each of thousands of names in {@code Accept-Charset}.
 *
 * <p>If the connection ends with the page, the page says so (RFC 9112 §9.6). Jetty omits that header when it cannot
 * parse the request line, and the client's next request on the connection would get no answer.
 */
public final class ErrorPage extends ErrorHandler {
    /** For the 503 with which Jetty refuses new requests while the server stops (RFC 9110 §10.2.3). */
    private static final int RETRY_SECONDS = 5;

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (!request.getConnectionMetaData().isPersistent()) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
        if (response.getStatus() == HttpStatus.SERVICE_UNAVAILABLE_503) {
            response.getHeaders().put(HttpHeader.RETRY_AFTER, RETRY_SECONDS);
        }
        return super.handle(new Request.Wrapper(request) {
            @Override
            public HttpFields getHeaders() {
                return HttpFields.EMPTY;
            }
        }, response, callback);
    }
}

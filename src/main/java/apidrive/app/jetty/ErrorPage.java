package apidrive.app.jetty;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Jetty's own error page, without content negotiation. Jetty writes it before any queue of the node, and would look up
 * each of thousands of names in {@code Accept-Charset}.
 */
final class ErrorPage extends ErrorHandler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        return super.handle(new Request.Wrapper(request) {
            @Override
            public HttpFields getHeaders() {
                return HttpFields.EMPTY;
            }
        }, response, callback);
    }
}

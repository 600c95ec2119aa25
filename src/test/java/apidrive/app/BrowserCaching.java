package apidrive.app;

import java.nio.ByteBuffer;
import java.util.List;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Lets a browser reuse the scripts and style sheets of a {@link TestNode} without revalidation. A page has more than a
 * hundred, and revalidating them doubles the processor time of a page load. Other clients get the node's own headers.
 */
final class BrowserCaching extends Handler.Wrapper {
    /** Only browsers send this header (W3C Fetch Metadata). */
    private static final String DESTINATION = "Sec-Fetch-Dest";
    private static final List<String> CACHED = List.of("script", "style");
    /** The node writes these files anew for each request. */
    private static final List<String> CHANGING = List.of("/lib/site.js", "/style.css");

    BrowserCaching(Handler node) {
        super(node);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        boolean isCached = CACHED.stream().anyMatch(kind -> request.getHeaders().contains(DESTINATION, kind))
                && CHANGING.stream().noneMatch(request.getHttpURI().getPath()::endsWith);
        return super.handle(request, isCached ? new CachedResponse(request, response) : response, callback);
    }

    private static final class CachedResponse extends Response.Wrapper {
        CachedResponse(Request request, Response response) {
            super(request, response);
        }

        @Override
        public void write(boolean isLast, ByteBuffer content, Callback callback) {
            HttpFields.Mutable headers = getHeaders();
            if (!isCommitted() && headers.contains(HttpHeader.ETAG)
                    && headers.contains(HttpHeader.CACHE_CONTROL, "no-cache")) {
                headers.put(HttpHeader.CACHE_CONTROL, "max-age=3600");
            }
            super.write(isLast, content, callback);
        }
    }
}

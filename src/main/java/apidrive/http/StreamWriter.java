package apidrive.http;

import java.io.IOException;

import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

/**
 * Writes the body of {@link Answer#toResponse}. Jersey would choose a writer by the media type, and remember its
 * choice for ever; clients could fill the heap with the types of their uploads.
 */
public final class StreamWriter implements WriterInterceptor {
    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
        if (context.getEntity() instanceof Answer.Stream stream) {
            stream.writeTo(context.getOutputStream());
        } else {
            context.proceed();
        }
    }
}

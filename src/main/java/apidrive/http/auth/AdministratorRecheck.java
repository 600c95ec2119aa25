package apidrive.http.auth;

import java.io.IOException;

import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;

/**
 * Checks an administrator again when the body of the request has arrived. An intruder could otherwise send the head of
 * a request before a password reset, and the body after it.
 */
public final class AdministratorRecheck implements ReaderInterceptor {
    @Override
    public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        Object body = context.proceed();
        if (context.getProperty(AccessFilter.RECHECK) instanceof Runnable check) {  // the request's attributes
            check.run();
        }
        return body;
    }
}

package apidrive.api.connection;

import java.io.IOException;
import java.lang.reflect.Field;

import jakarta.servlet.ServletResponse;
import jakarta.servlet.ServletResponseWrapper;
import jakarta.servlet.http.HttpServletResponse;

/** The two operations on an asynchronous request that the Servlet API lacks, for Jetty and Tomcat. */
final class Container {
    private static final String TOMCAT_RESPONSE = "org.apache.catalina.connector.ResponseFacade";
    private static final int JETTY_ABORT = -1;

    private Container() {
    }

    static boolean isTomcat(ServletResponse response) {
        return unwrap(response).getClass().getName().equals(TOMCAT_RESPONSE);
    }

    /** Sends 100 Continue if it is due. Tomcat's {@code continueResponseTiming="onRead"} needs a blocking read. */
    static void sendContinue(HttpServletResponse response) throws IOException {
        if (isTomcat(response)) {
            runTomcatAction(response, "ACK");
        }
    }

    /**
     * Closes the connection at once. Completing the request is not enough: a truncated chunked answer would look
     * whole, and Tomcat would block a thread to read the rest of the body.
     */
    static void abort(HttpServletResponse response) throws IOException {
        if (isTomcat(response)) {
            runTomcatAction(response, "CLOSE_NOW");
        } else {
            response.sendError(JETTY_ABORT);
        }
    }

    private static void runTomcatAction(ServletResponse response, String action) throws IOException {
        try {
            ServletResponse facade = unwrap(response);
            Field field = facade.getClass().getDeclaredField("response");
            field.setAccessible(true);
            Object coyote = field.getType().getMethod("getCoyoteResponse").invoke(field.get(facade));
            ClassLoader tomcat = coyote.getClass().getClassLoader();
            Class<?> actions = tomcat.loadClass("org.apache.coyote.ActionCode");
            Object parameter = !action.equals("ACK") ? null
                    : tomcat.loadClass("org.apache.coyote.ContinueResponseTiming").getField("ALWAYS").get(null);
            coyote.getClass().getMethod("action", actions, Object.class)
                    .invoke(coyote, actions.getField(action).get(null), parameter);
        } catch (ReflectiveOperationException e) {
            throw new IOException("Tomcat did not run the action " + action, e);
        }
    }

    private static ServletResponse unwrap(ServletResponse response) {
        return response instanceof ServletResponseWrapper wrapper ? unwrap(wrapper.getResponse()) : response;
    }
}

package apidrive.http.connection;

import static apidrive.http.connection.TomcatInternals.call;
import static apidrive.http.connection.TomcatInternals.coyoteResponse;
import static apidrive.http.connection.TomcatInternals.field;
import static apidrive.http.connection.TomcatInternals.isTomcat;
import static apidrive.http.connection.TomcatInternals.runTomcatAction;
import static apidrive.http.connection.TomcatInternals.unwrap;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import apidrive.common.net.HeaderMemory;
import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operations that the Servlet API lacks, for Jetty and Tomcat. */
final class Container {
    private static final Logger LOG = LoggerFactory.getLogger(Container.class);
    private static final int JETTY_ABORT = -1;
    private static final int MAX_MEASURED_FIELDS = 64;
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8);

    private Container() {
    }

    /** In Tomcat, disables the cache of files, and logs one warning if a field or method for this class is missing. */
    static void prepare(ServletContext context) {
        if (context.getClass().getName().startsWith("org.apache.catalina.")) {
            disableFileCache(context);
            List<String> faults = TomcatInternals.faults(context.getClass().getClassLoader());
            if (!faults.isEmpty()) {
                LOG.warn("{} is not fully supported; use Tomcat 10.1 or Jetty. {}", context.getServerInfo(),
                        String.join(" ", faults));
            }
        }
    }

    /** Tomcat also caches that a file is missing. Once the cache is full, it logs each path, even that of a link. */
    private static void disableFileCache(ServletContext context) {
        Object files = context.getAttribute("org.apache.catalina.resources");
        try {
            files.getClass().getMethod("setCachingAllowed", boolean.class).invoke(files, false);
        } catch (ReflectiveOperationException e) {
            LOG.debug("Tomcat keeps its cache of files", e);
        }
    }

    /**
     * Estimates the heap that the container needs for a request and its connection. A header with many fields counts
     * as the largest one, because the Servlet API lists them in quadratic time, and this runs before any queue.
     */
    static long heapBytes(HttpServletRequest request, HttpServletResponse response) {
        Optional<List<String>> names = fewHeaderNames(request, response);
        if (names.isEmpty()) {
            return HeaderMemory.bytes(HeaderMemory.MAX_CHARACTERS, HeaderMemory.MAX_ITEMS);
        }
        String query = Objects.requireNonNullElse(request.getQueryString(), "");
        long bytes = HeaderMemory.bytes(request.getRequestURI().length() + query.length(),
                HeaderMemory.itemsOfUrl(query));
        for (String name : names.get()) {
            for (String value : Collections.list(request.getHeaders(name))) {
                bytes += HeaderMemory.bytes(name.length() + value.length(), HeaderMemory.itemsOfField(name, value));
            }
        }
        return Math.max(HeaderMemory.CONNECTION_BYTES, bytes);
    }

    /** Returns empty if there are many. Tomcat is asked for their number first: even its list takes quadratic time. */
    private static Optional<List<String>> fewHeaderNames(HttpServletRequest request, HttpServletResponse response) {
        if (isTomcat(response)) {
            try {
                Object fields = call(call(coyoteResponse(response), "getRequest"), "getMimeHeaders");
                if ((Integer) call(fields, "size") > MAX_MEASURED_FIELDS) {
                    return Optional.empty();
                }
            } catch (ReflectiveOperationException e) {
                LOG.debug("Tomcat does not show the number of header fields", e);
            }
        }
        List<String> names = Collections.list(request.getHeaderNames());
        return names.size() > MAX_MEASURED_FIELDS ? Optional.empty() : Optional.of(names);
    }

    /** Sends 100 Continue if it is due. Tomcat's {@code continueResponseTiming="onRead"} needs a blocking read. */
    static void sendContinue(HttpServletResponse response) throws IOException {
        if (isTomcat(response)) {
            sendContinueWithReason(response);
            runTomcatAction(response, "ACK");  // does nothing if it has been sent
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

    /** Replaces Tomcat's {@code connectionTimeout} for an HTTP/1 request. Tomcat restores it for the next header. */
    static void setSocketTimeout(HttpServletResponse response, Duration timeout) {
        if (!isTomcat(response)) {
            return;
        }
        try {
            Object socket = field(field(coyoteResponse(response), "hook"), "socketWrapper");
            socket.getClass().getMethod("setReadTimeout", long.class).invoke(socket, timeout.toMillis());
            socket.getClass().getMethod("setWriteTimeout", long.class).invoke(socket, timeout.toMillis());
        } catch (ReflectiveOperationException e) {
            LOG.debug("Tomcat keeps its connectionTimeout", e);
        }
    }

    /** Whether the client has reset an HTTP/2 stream, which Tomcat reports like the regular end of the body. */
    static boolean isStreamReset(HttpServletResponse response) throws IOException {
        if (!isTomcat(response)) {
            return false;
        }
        try {
            Object stream = field(field(coyoteResponse(response), "hook"), "stream");
            Method isActive = stream.getClass().getDeclaredMethod("isActive");
            isActive.setAccessible(true);
            return !(Boolean) isActive.invoke(stream);
        } catch (ReflectiveOperationException e) {
            throw new IOException("Tomcat does not show whether the body is complete", e);
        }
    }

    /** Whether Tomcat has ended the request. After an I/O error it may do that without calling any listener. */
    static boolean isRecycled(HttpServletResponse response) {
        try {
            return isTomcat(response) && field(unwrap(response), "response") == null;
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }

    /** Tomcat omits the word Continue. Without it, Debian 12's boto3 never sends its body. */
    private static void sendContinueWithReason(HttpServletResponse response) {
        try {
            Object processor = field(coyoteResponse(response), "hook");
            Object output = field(processor, "outputBuffer");
            Field isSent = output.getClass().getDeclaredField("ackSent");
            isSent.setAccessible(true);
            boolean isExpected = (Boolean) field(field(processor, "request"), "expectation");
            if (isExpected && !response.isCommitted() && !isSent.getBoolean(output)) {
                Object socket = field(processor, "socketWrapper");
                socket.getClass().getMethod("write", boolean.class, byte[].class, int.class, int.class)
                        .invoke(socket, false, CONTINUE, 0, CONTINUE.length);
                socket.getClass().getMethod("flush", boolean.class).invoke(socket, true);
                isSent.setBoolean(output, true);
            }
        } catch (ReflectiveOperationException e) {  // also with HTTP/2, which has no reason phrases
            LOG.debug("Tomcat sends its own 100 Continue", e);
        }
    }
}

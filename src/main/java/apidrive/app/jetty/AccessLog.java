package apidrive.app.jetty;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.RequestLogWriter;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.component.ContainerLifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line per request: client, time, request, status, size of both bodies, and duration. Of the path it shows
 * only the row of the {@link RouteTable}, because names are private, and an id is enough to download its data.
 */
final class AccessLog extends ContainerLifeCycle implements RequestLog {
    private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);
    private static final String HIDDEN = "...";
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RequestLogWriter writer;

    /** Appends to {@code file}. A name with {@code yyyy_mm_dd} gives one file per day. */
    AccessLog(Path file) {
        this.writer = new RequestLogWriter(file.toString());
        addBean(writer);
    }

    @Override
    public void log(Request request, Response response) {
        boolean isS3 = response.getHeaders().contains("x-amz-request-id");  // the path may lack /s3
        try {
            writer.write(String.format(Locale.ROOT, "%s %s \"%.20s %s %s\" %d received=%d sent=%d took=%.3f",
                    Request.getRemoteAddr(request), Instant.now().truncatedTo(ChronoUnit.MILLIS),
                    request.getMethod(), isS3 ? "/s3/" + HIDDEN : route(request.getHttpURI().getPath()),
                    request.getConnectionMetaData().getHttpVersion().asString(), response.getStatus(),
                    Request.getContentBytesRead(request), Response.getContentBytesWritten(response),
                    (System.nanoTime() - request.getBeginNanoTime()) / NANOS));
        } catch (IOException e) {
            LOG.warn("request not logged cause={}", e.toString());
        }
    }

    /** The result is made of constants: it contains no character that the client chose. */
    private static String route(String path) {
        if (path == null) {
            return "-";
        }
        Route row = RouteTable.rows().stream()
                .filter(one -> one.server() == Route.Server.PROTOCOL && path.startsWith(prefix(one) + "/"))
                .findFirst().orElseGet(() -> RouteTable.find(path));
        return row.path().endsWith("/*") && path.length() > prefix(row).length() + 1 ? prefix(row) + "/" + HIDDEN
                : prefix(row);
    }

    private static String prefix(Route row) {
        return row.path().replace("/*", "");
    }
}

package apidrive.http.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import apidrive.common.config.Timings;
import apidrive.common.gate.GateLimits;
import apidrive.http.ProblemAnswers;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.RouteTable;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The filter in Jetty, in front of a route that does not end during the test. */
class GateFilterTest {
    private final CompletableFuture<Void> routeBegan = new CompletableFuture<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);
    private final ServletContextHandler context = new ServletContextHandler();

    @BeforeEach
    void start() throws Exception {
        GateFilter gate = new GateFilter(new Gate(new GateLimits(1 << 30, 0, 2, 8), new SimpleMeterRegistry()),
                Timings.DEFAULT, new ClientAddresses(List.of()), RouteTable::ofBothPaths, ProblemAnswers::refusal);
        FilterChain route = (_, _) -> {
            routeBegan.complete(null);
            testEnded.join();
        };
        Filter filter = (request, response, _) -> gate.doFilter(request, response, route);
        context.addFilter(filter, "/*", EnumSet.of(DispatcherType.REQUEST)).setAsyncSupported(true);
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(context);
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        testEnded.complete(null);
        server.stop();
    }

    @Test
    void a_request_that_outlasts_the_server_is_not_acknowledged() throws Exception {
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            socket.getOutputStream().write("PUT /dav/a HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx"
                    .getBytes(UTF_8));
            routeBegan.join();

            context.setAttribute("apidrive.stopping", true);  // as serve does
            server.stop();

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8)).isEmpty();
        }
    }
}

package apidrive.app.jetty;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

import apidrive.common.batch.FairQueue;
import apidrive.http.connection.SlowClientFilter;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ParserTurnsTest {
    private static final String FLOODER = "127.0.0.2";
    private static final String LAST = "GET / HTTP/1.0\r\n\r\n";

    private final FairQueue parsers = FairQueue.perAddress(1);
    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server, new Connections());
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final List<Boolean> mayUseThread = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws Exception {
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Routes());
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        proceed.countDown();
        server.stop();
    }

    @Test
    void an_expensive_header_delays_only_its_own_address() throws IOException {
        try (Socket slow = send(FLOODER, "GET /slow-header HTTP/1.0\r\n\r\n");
                Socket next = send(FLOODER, "GET /slow-header HTTP/1.0\r\n\r\n");
                Socket other = send("127.0.0.3", LAST)) {
            await().until(() -> parsers.waiting() == 1);
            assertThat(answer(other)).contains(" 200 ");

            proceed.countDown();

            assertThat(List.of(answer(slow), answer(next))).allMatch(text -> text.contains(" 200 "));
        }
    }

    @Test
    void a_running_route_an_unfinished_header_and_a_malformed_one_hold_no_turn() throws IOException {
        try (Socket running = send(FLOODER, "GET /slow-route HTTP/1.0\r\n\r\n");
                Socket unfinished = send(FLOODER, "GET /"); Socket malformed = send(FLOODER, "\0\r\n")) {
            assertThat(answer(malformed)).contains(" 400 ");

            await().until(() -> mayUseThread.size() == 1 && parsers.running() == 0);
        }
    }

    @Test
    void a_request_that_was_read_without_a_turn_must_leave_the_thread() throws IOException {
        try (Socket pipelined = send(FLOODER, "GET / HTTP/1.1\r\nHost: a\r\n\r\n" + LAST)) {
            answer(pipelined);
        }

        assertThat(mayUseThread).containsExactly(true, false);
    }

    @Test
    void a_closed_connection_leaves_the_queue() throws IOException {
        parsers.enter(FLOODER + "/32");
        try (Socket waiting = send(FLOODER, LAST)) {
            await().until(() -> parsers.waiting() == 1 && !connector.getConnectedEndPoints().isEmpty());

            connector.getConnectedEndPoints().forEach(EndPoint::close);

            await().until(() -> parsers.waiting() == 0);
        }
    }

    private Socket send(String from, String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", connector.getLocalPort(), InetAddress.getByName(from), 0);
        socket.setSoTimeout(Math.toIntExact(MAX_WAIT.toMillis()));
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private final class Connections extends HttpConnectionFactory {
        @Override
        public Connection newConnection(Connector accepting, EndPoint endPoint) {
            return new CountedConnection(getHttpConfiguration(), accepting, endPoint,
                    ConnectionMemory.ofProcess(false), parsers);
        }
    }

    private final class Routes extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws InterruptedException {
            request.setAttribute(SlowClientFilter.REACHED, true);
            waitAt("/slow-header", request);
            mayUseThread.add(((BooleanSupplier) request.getAttribute(SlowClientFilter.END_PARSING)).getAsBoolean());
            waitAt("/slow-route", request);
            callback.succeeded();
            return true;
        }

        private void waitAt(String path, Request request) throws InterruptedException {
            if (request.getHttpURI().getPath().equals(path)) {
                proceed.await();
            }
        }
    }
}

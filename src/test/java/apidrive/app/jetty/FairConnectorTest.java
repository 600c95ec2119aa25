package apidrive.app.jetty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import apidrive.common.batch.FairQueue;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FairConnectorTest {
    private static final String FLOODER = "127.0.0.2";
    private static final String OTHER = "127.0.0.3";
    private static final String FAILING = "127.0.0.4";

    private final FairQueue queue = new FairQueue(1, 4);
    private final List<String> opened = new CopyOnWriteArrayList<>();
    private final Server server = new Server();
    private final FairConnector connector = new FairConnector(server, queue, new Connections());

    @BeforeEach
    void start() throws Exception {
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    @Test
    void another_address_passes_a_flood_which_loses_its_newest_connection() throws IOException {
        FairQueue.Ticket busy = queue.enter("192.0.2.1/32");
        try (Socket first = connect(FLOODER); Socket second = connect(FLOODER); Socket third = connect(FLOODER);
                Socket newest = connect(FLOODER); Socket other = connect(OTHER)) {
            assertThat(answer(newest, "")).isEmpty();

            busy.release();

            for (Socket socket : List.of(first, second, third, other)) {
                assertThat(answer(socket, "GET / HTTP/1.0\r\n\r\n")).contains("404");
            }
        }
        assertThat(opened).containsExactly(FLOODER, OTHER, FLOODER, FLOODER);
    }

    @Test
    void connections_that_fail_or_stay_silent_hold_no_place() throws IOException {
        try (Socket failing = connect(FAILING); Socket silent = connect(FLOODER); Socket other = connect(OTHER)) {
            assertThat(answer(other, "GET / HTTP/1.0\r\n\r\n")).contains("404");
            assertThat(answer(failing, "")).isEmpty();
            assertThat(answer(silent, "GET / HTTP/1.0\r\n\r\n")).contains("404");
        }
    }

    private Socket connect(String from) throws IOException {
        return new Socket("127.0.0.1", connector.getLocalPort(), InetAddress.getByName(from), 0);
    }

    private static String answer(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private final class Connections extends HttpConnectionFactory {
        @Override
        public Connection newConnection(Connector accepting, EndPoint endPoint) {
            String address = ((InetSocketAddress) endPoint.getRemoteSocketAddress()).getHostString();
            if (address.equals(FAILING)) {
                throw new IllegalStateException("the set-up fails");
            }
            opened.add(address);
            return super.newConnection(accepting, endPoint);
        }
    }
}

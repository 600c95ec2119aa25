package apidrive.app.jetty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.http.connection.GateFilter;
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
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.junit.jupiter.api.Test;

class CountedConnectionTest {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch reset = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void pipelined_requests_do_not_run_after_the_client_resets_the_connection() throws Exception {
        Server server = new Server(new QueuedThreadPool());
        ServerConnector connector = new ServerConnector(server, new Connections());
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Counter());
        server.start();
        try {
            try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
                socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".repeat(100).getBytes(UTF_8));
                begun.await();
                socket.setSoLinger(true, 0);
            }
            reset.countDown();
            closed.await();
        } finally {
            server.stop();  // waits for its threads
        }

        assertThat(requests).hasValue(1);
    }

    private final class Connections extends HttpConnectionFactory {
        @Override
        public Connection newConnection(Connector connector, EndPoint endPoint) {
            Connection connection = new CountedConnection(getHttpConfiguration(), connector, endPoint,
                    new ConnectionMemory(Long.MAX_VALUE, 1));
            connection.addEventListener(new Connection.Listener() {
                @Override
                public void onClosed(Connection ended) {
                    closed.countDown();
                }
            });
            return connection;
        }
    }

    /** Completes each request normally, even if its answer could not be written. */
    private final class Counter extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws InterruptedException {
            request.setAttribute(GateFilter.REACHED, true);
            requests.incrementAndGet();
            begun.countDown();
            reset.await();
            response.write(true, ByteBuffer.allocate(1), Callback.from(callback::succeeded));
            return true;
        }
    }
}

package apidrive.app.jetty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorPageTest {
    private static final String CLOSE = "\r\nConnection: close\r\n";

    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);
    private final GracefulHandler handler = new GracefulHandler(new Handler.Sequence());

    @BeforeEach
    void start() throws Exception {
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setErrorHandler(new ErrorPage());
        server.setHandler(handler);
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    static List<String> malformedRequestLines() {
        return List.of("PUT /a%00 HTTP/1.1", "GET /100% HTTP/1.1", "HEAD /../a HTTP/1.1", "GET /a b HTTP/1.1",
                "GET / HTTP/1.7", "GET /" + "a".repeat(9000) + " HTTP/1.1");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("malformedRequestLines")
    void the_answer_to_a_malformed_request_announces_the_close(String line) throws IOException {
        assertThat(answersTo(line + "\r\nHost: a\r\n\r\n")).containsOnlyOnce(CLOSE);
    }

    @Test
    void the_connection_stays_open_after_a_missing_page() throws IOException {
        String answers = answersTo("GET /a HTTP/1.1\r\nHost: a\r\n\r\nGET /b HTTP/1.1\r\nHost: a" + CLOSE + "\r\n");

        assertThat(answers.split("HTTP/1.1 404")).hasSize(3);
        assertThat(answers).containsOnlyOnce(CLOSE);
    }

    @Test
    void a_server_that_is_stopping_says_when_to_ask_again() throws IOException {
        handler.shutdown();

        assertThat(answersTo("GET /a HTTP/1.1\r\nHost: a" + CLOSE + "\r\n")).startsWith("HTTP/1.1 503")
                .contains("\r\nRetry-After: 5\r\n");
    }

    /** Returns all that the server sends until it closes the connection. */
    private String answersTo(String requests) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            socket.getOutputStream().write(requests.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}

package apidrive.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

import apidrive.client.Cli;
import org.junit.jupiter.api.Test;

class RequestFailureTest {
    @Test
    void explains_https_on_a_port_that_speaks_http() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            new Thread(() -> refuseAll(server)).start();

            Cli.Run run = Cli.run("ls", "drive:@public/", "--server", "https://127.0.0.1:" + server.getLocalPort());

            assertThat(run.err()).contains("speaks http, not https");
        }
    }

    /** Answers every connection, because the JDK's client may connect a second time after a failed handshake. */
    private static void refuseAll(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getInputStream().read();
                client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
                client.shutdownOutput();
                client.getInputStream().readAllBytes();
            } catch (IOException _) {
                continue;  // the client has reset the connection, or the test has ended
            }
        }
    }
}

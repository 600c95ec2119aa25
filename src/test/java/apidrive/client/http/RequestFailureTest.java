package apidrive.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

import apidrive.client.Cli;
import org.junit.jupiter.api.Test;

class RequestFailureTest {
    @Test
    void explains_https_on_a_port_that_speaks_http() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Cli.Run> run = CompletableFuture.supplyAsync(() ->
                    Cli.run("ls", "drive:@public/", "--server", "https://127.0.0.1:" + server.getLocalPort()));
            try (Socket client = server.accept()) {
                client.getInputStream().read();  // a server answers only after the TLS handshake has begun
                client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));

                assertThat(run.get().err()).contains("speaks http, not https");
            }
        }
    }
}

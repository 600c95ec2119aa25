package apidrive.common.mail;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;

import apidrive.common.brand.Brand;
import apidrive.common.config.NodeConfig;
import apidrive.common.language.Language;
import org.junit.jupiter.api.Test;

class MailerTest {
    @Test
    void ends_a_greeting_of_megabytes() throws IOException {
        assertThat(failure("smtp", "220-hello\r\n".repeat(200_000))).contains("sent too much");
    }

    @Test
    void smtps_refuses_a_server_without_tls() throws IOException {
        assertThat(failure("smtps", "220 hello\r\n")).contains("SSL");
    }

    private static String failure(String scheme, String greeting) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Mailer mailer = new Mailer(() -> Optional.of(new NodeConfig.Smtp(URI.create(scheme + "://127.0.0.1:"
                        + server.getLocalPort()), null, "drive@example.org")), (_, _) -> { },
                        () -> Brand.DEFAULT, URI.create("https://drive.example"))) {
            new Thread(() -> greet(server, greeting)).start();
            return mailer.send(new Mail("ada@example.org", Language.ENGLISH, "Hello", "Hello")).orElseThrow();
        }
    }

    private static void greet(ServerSocket server, String greeting) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(greeting.getBytes(US_ASCII));
            socket.getInputStream().readAllBytes();
        } catch (IOException _) {
            // A client that refuses the greeting resets the connection.
        }
    }
}

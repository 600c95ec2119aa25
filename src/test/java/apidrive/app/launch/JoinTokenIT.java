package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.config.JoinToken;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node joins a network with only a join token. */
class JoinTokenIT {
    @TempDir
    private Path folder;

    @Thorough
    @Test
    void a_node_joins_with_a_token_and_sees_all_folders() throws Exception {
        int port = Ports.next();
        String[] first = {"--port", Integer.toString(port), "--url", "http://127.0.0.1:" + port, "--data",
            folder.resolve("first").toString()};
        try (WarProcess one = WarProcess.start(folder.resolve("first.log"), first)) {
            URI url = one.awaitUrl();
            int next = Ports.next();
            try (WarProcess other = WarProcess.start(folder.resolve("other.log"), "--port", Integer.toString(next),
                    "--url",
                    "http://127.0.0.1:" + next, "--data", folder.resolve("other").toString(), "--join",
                    token(first))) {
                URI otherUrl = other.awaitUrl();
                Awaitility.await().until(() ->
                        send(otherUrl, "PUT", "notes/hello").status() == 201);
                assertThat(send(url, "GET", "notes/hello").text()).isEqualTo("notes/hello");
                assertThat(send(otherUrl, "GET", "").text()).isEqualTo(send(url, "GET", "").text()).contains("notes");
                assertThat(send(otherUrl, "HEAD", "").headers().firstValue("Content-Length"))
                        .isEqualTo(send(url, "HEAD", "").headers().firstValue("Content-Length"));
                assertThat(TestClient.of(otherUrl).with("Range", "bytes=0-4")
                        .read("/api/drive/files/public/notes/hello?info=false")).isEqualTo("notes");
            }
        }
    }

    @Test
    void an_administrator_gets_a_token_from_another_machine() throws Exception {
        try (TestNode node = TestNode.start(Map.of("open-network", "false"))) {
            Path file = Files.writeString(folder.resolve("token"), TestAccounts.administratorToken(node));

            assertThat(JoinToken.parse(token("--server", node.uri("").toString(), "--token-file", file.toString())))
                    .isPresent();
        }
    }

    private String token(String... settings) throws Exception {
        String[] command = new String[settings.length + 4];
        System.arraycopy(new String[] {Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
            System.getProperty("apidrive-test.war"), "join-token"}, 0, command, 0, 4);
        System.arraycopy(settings, 0, command, 4, settings.length);
        Process process = new ProcessBuilder(command).redirectError(folder.resolve("token.log").toFile()).start();
        String token = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(Files.readString(folder.resolve("token.log"))).isZero();
        return token;
    }

    private Reply send(URI url, String method, String path) {
        return TestClient.of(url).call(method, "/api/drive/files/public/" + path,
                method.equals("PUT") ? path.getBytes(UTF_8) : null);
    }
}

package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;

import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code admin-link} from the packaged WAR. */
class AdminLinkIT {
    @TempDir
    private Path folder;

    @Test
    void a_link_works_once_with_a_running_or_stopped_node() throws Exception {
        String data = folder.resolve("data").toString();
        String before;
        try (WarProcess node = WarProcess.start(folder.resolve("first"), "--port", "0", "--data", data)) {
            URI url = node.awaitUrl();
            String loggedToken = node.output().replaceAll("(?s).*/admin/#(\\S+).*", "$1");
            assertThat(signIn(url, loggedToken)).as("the link in the log").isEqualTo(200);
            assertThat(signIn(url, loggedToken)).isEqualTo(401);
            assertThat(signIn(url, tokenOf(link("--data", data)))).as("made while the node runs").isEqualTo(200);
        }
        before = tokenOf(link("--data", data, "--url", "https://drive.example.org"));
        try (WarProcess node = WarProcess.start(folder.resolve("second"), "--port", "0", "--data", data)) {
            URI url = node.awaitUrl();
            assertThat(signIn(url, before)).as("made while the node was stopped").isEqualTo(200);
            assertThat(node.output()).as("no link in the log of a later start").doesNotContain("/admin/#");
        }
    }

    @Thorough
    @Test
    void reports_an_unreachable_database() throws Exception {
        try (WarProcess command = WarProcess.command(folder.resolve("log"), "admin-link", "--jdbc-url",
                "jdbc:postgresql://127.0.0.1:1/none", "--data", folder.toString())) {
            assertThat(command.awaitExit()).isEqualTo(1);
            assertThat(command.output()).contains("apidrive: The database did not answer within")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void creates_nothing_in_a_folder_without_a_node() throws Exception {
        Path data = folder.resolve("none");
        try (WarProcess command = WarProcess.command(folder.resolve("log"), "admin-link", "--data", data.toString())) {
            assertThat(command.awaitExit()).isEqualTo(1);
            assertThat(command.output()).contains("There is no node in " + data, "--jdbc-url");
        }
        assertThat(data).doesNotExist();
    }

    private String link(String... options) throws Exception {
        String[] arguments = new String[options.length + 1];
        arguments[0] = "admin-link";
        System.arraycopy(options, 0, arguments, 1, options.length);
        try (WarProcess command = WarProcess.command(folder.resolve("link"), arguments)) {
            assertThat(command.awaitExit()).as(command.output()).isZero();
            assertThat(command.output().strip().lines()).as("nothing but the link").hasSize(1);
            return command.output().strip();
        }
    }

    private static String tokenOf(String link) {
        assertThat(link).matches("https?://[^/]+/admin/#apidrive_[0-9a-f]{32}_[A-Za-z0-9_-]{43}");
        return link.substring(link.indexOf('#') + 1);
    }

    private static int signIn(URI node, String token) {
        return TestClient.of(node).post("/api/admin/session", "{\"Token\":\"" + token + "\"}", "Content-Type",
                "application/json").status();
    }
}

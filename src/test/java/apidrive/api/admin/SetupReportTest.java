package apidrive.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.http.connection.TomcatSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings about a node's address. {@code ops/test/tomcat} checks those about Tomcat's own settings. */
class SetupReportTest {
    private static final Optional<TomcatSettings> SERVE = Optional.empty();
    private static final Optional<TomcatSettings> TOMCAT = Optional.of(new TomcatSettings(List.of(), false));

    @TempDir
    private Path data;

    @Test
    void a_trial_on_one_machine_gets_no_warning() {
        assertThat(List.of("localhost", "127.0.0.2", "[::1]", "node1.localhost"))
                .allSatisfy(host -> assertThat(warnings(config("", ""), host, "", SERVE)).isEmpty());
        assertThat(warnings(config("http://localhost:8080", ""), "localhost", "", TOMCAT)).isEmpty();
    }

    @Test
    void warns_of_local_links_when_called_by_another_name() {
        assertThat(warnings(config("", ""), "drive.example", "", SERVE)).containsExactly("url", "plain-http");
        assertThat(warnings(config("http://127.0.0.1", ""), "192.0.2.1", "", TOMCAT))
                .containsExactly("url", "plain-http");
    }

    @Test
    void warns_of_plain_http_unless_people_get_an_https_address() {
        assertThat(warnings(config("http://a:8080", ""), "a", "", SERVE)).containsExactly("plain-http");
        assertThat(warnings(config("http://a:8080", ""), "localhost", "", SERVE)).containsExactly("plain-http");
        assertThat(warnings(config("http://a:8080", "https://drive.example"), "a", "", SERVE)).isEmpty();
    }

    @Test
    void a_node_in_tomcat_needs_one_of_the_two_urls() {
        assertThat(warnings(config("", ""), "localhost", "", TOMCAT)).containsExactly("url");
        assertThat(warnings(config("", "https://drive.example"), "a.example", "", TOMCAT)).isEmpty();
    }

    @Test
    void warns_of_a_url_without_the_context_path() {
        assertThat(warnings(config("https://a.example", ""), "a.example", "/drive", TOMCAT)).containsExactly("url");
        assertThat(warnings(config("https://a.example/drive/", ""), "a.example", "/drive", TOMCAT)).isEmpty();
    }

    private NodeConfig config(String url, String publicUrl) {
        return ConfigReader.read(Settings.of(new Properties(),
                Map.of("APIDRIVE_DATA", data.toString(), "APIDRIVE_URL", url, "APIDRIVE_PUBLIC_URL", publicUrl)));
    }

    private static List<String> warnings(NodeConfig config, String host, String path,
            Optional<TomcatSettings> tomcat) {
        return new SetupReport(config, host, path, tomcat).warnings().stream()
                .map(warning -> warning.text("Kind").orElseThrow()).toList();
    }
}

package apidrive.common.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

import apidrive.client.http.ServerUrl;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.AddressRange;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.JoinToken;
import apidrive.common.config.Settings;
import apidrive.common.config.SharedKey;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.problem.ProblemException;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks everything that reads an address. No test here opens a connection. */
class HostsTest {
    private static final List<String> AMBIGUOUS = List.of("0177.0.0.1", "127.0.0.01", "010.0.0.1", "0x7f.0.0.1",
            "0X7F000001", "2130706433", "017700000001", "127.1", "127.0.1", "127.0.0.1.", "0", "[::ffff:0177.0.0.1]",
            "[::ffff:010.0.0.1]");
    private static final List<String> CANONICAL = List.of("127.0.0.1", "10.0.200.255", "[::1]", "[0:0:0:0:0:0:0:1]",
            "localhost", "0177.example", "node1", "cafe", "node.example.");

    @TempDir
    private Path folder;

    @Test
    void peers_need_canonical_addresses() {
        PeerAddress peers = new PeerAddress(true, _ -> new InetAddress[] {InetAddress.getLoopbackAddress()});

        assertOnlyCanonical(PeerFailure.class, host -> peers.parse("http://" + host));
        assertOnlyCanonical(PeerFailure.class, peers::resolve);
    }

    @Test
    void servers_of_the_client_need_canonical_addresses() {
        assertOnlyCanonical(IllegalArgumentException.class, host -> ServerUrl.parse("http://" + host + ":8080"));
    }

    @Test
    void manifests_need_canonical_addresses() {
        String manifest = """
                {"a": [{"Id": "4D3158B3-6FD2-473E-8648-1D8B3D0E3987", "Order": 0, "URL1": "http://%s/retrieve"}]}""";

        assertOnlyCanonical(ProblemException.class,
                host -> ManifestReader.read(new ByteArrayInputStream(manifest.formatted(host).getBytes(UTF_8))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"URL=http://%s", "JOIN=http://%s:8080", "DTFC_COUCHDB=http://%s", "SMTP_URL=smtp://%s:25",
        "HIFADHI_GOSSIP_INSTANCE=%s:80", "JDBC_URL=jdbc:postgresql://db.example,%s:5432/drive"})
    void settings_need_canonical_addresses(String setting) {
        String[] parts = setting.split("=");

        assertOnlyCanonical(ConfigException.class, host -> configure(parts[0], parts[1].formatted(host)));
    }

    @Test
    void a_join_token_needs_canonical_addresses_and_stays_out_of_the_error() {
        String token = new JoinToken(URI.create("http://0177.0.0.1"), UUID.randomUUID(), new SharedKey(new byte[64]))
                .text();

        assertThatThrownBy(() -> configure("JOIN", token)).hasMessageContaining("APIDRIVE_JOIN")
                .hasMessageNotContaining(token);
    }

    @Test
    void address_ranges_need_canonical_addresses() {
        assertThat(AddressRange.parse("010.0.0.0/8")).isEmpty();
    }

    private void configure(String setting, String value) {
        ConfigReader.read(Settings.of(new Properties(),
                Map.of("APIDRIVE_" + setting, value, "APIDRIVE_DATA", folder.toString(), "APIDRIVE_SMTP_FROM",
                "drive@example.org", "APIDRIVE_HIFADHI_SHARD_KEY", "0123456789abcdef")));
    }

    private static void assertOnlyCanonical(Class<?> refusal, ThrowingConsumer<String> reader) {
        CANONICAL.forEach(reader);
        AMBIGUOUS.forEach(host -> assertThatThrownBy(() -> reader.accept(host), host).isInstanceOf(refusal));
    }
}

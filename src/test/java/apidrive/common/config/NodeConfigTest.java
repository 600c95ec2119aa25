package apidrive.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigTest {
    @TempDir
    private Path folder;

    private final Properties options = new Properties();

    @BeforeEach
    void start() {
        options.setProperty("apidrive.data", folder.toString());
    }

    @Test
    void uses_the_defaults_if_nothing_is_set() {
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of()));

        assertThat(config.serve().host()).isEqualTo("127.0.0.1");
        assertThat(config.serve().port()).isEqualTo(8080);
        assertThat(config.serve().accessLog()).isEmpty();
        assertThat(config.url()).isEqualTo(URI.create("http://localhost:8080"));
        assertThat(config.zone()).isEqualTo("default");
        assertThat(config.postgres().jdbc()).isEmpty();
        assertThat(config.postgres().pool()).isEqualTo(12);
        assertThat(config.chunks().slots()).isEqualTo(327_680);
        assertThat(config.chunks().lifetime()).isEqualTo(Duration.ofDays(30));
        assertThat(config.chunks().cacheBytes()).isEqualTo(64L << 20);
        assertThat(config.maxObjectBytes()).isEqualTo(1L << 40);
        assertThat(config.protocols()).isEqualTo(new NodeConfig.Protocols(
                Set.of(ProtocolName.values()), Map.of(), true, Optional.empty(), Optional.empty(),
                new NodeConfig.Dtfc(false, false, 32, List.of(), Optional.empty(), Optional.empty())));
        assertThat(config.access())
                .isEqualTo(new NodeConfig.Access(Optional.empty(), Optional.empty(),
                        config.data().resolve("master.key"), Optional.empty(), Set.of()));
        assertThat(config.clients().rateChunks()).isEqualTo(1_000_000);
        assertThat(config.clients().trustedProxies()).isEmpty();
        assertThat(config.network()).isEqualTo(new NodeConfig.Network("default",
                Optional.of(config.data().resolve("network.key")), List.of(), Optional.empty(), true, true, "default",
                false, Duration.ofMinutes(10), 3, 2, 10, 1L << 30));
    }

    @Test
    void refuses_an_embedded_directory_together_with_its_url() {
        options.setProperty("apidrive.directory-embedded", "true");
        Map<String, String> url = Map.of("APIDRIVE_DIRECTORY_JDBC_URL", "jdbc:postgresql://db/apidrive");

        assertThat(ConfigReader.read(Settings.of(options, Map.of())).directory().isEmbedded()).isTrue();
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, url)))
                .isInstanceOf(ConfigException.class).hasMessageContaining("APIDRIVE_DIRECTORY_EMBEDDED");
    }

    @Test
    void an_option_beats_the_environment_which_beats_the_file() throws IOException {
        Files.writeString(folder.resolve("apidrive.properties"), "slots = 1\nzone = file\nport = 1001\n");
        options.setProperty("apidrive.port", "1003");
        Settings settings = Settings.of(options, Map.of("APIDRIVE_PORT", "1002", "APIDRIVE_ZONE", "environment"));
        NodeConfig config = ConfigReader.read(settings);

        assertThat(config.serve().port()).isEqualTo(1003);
        assertThat(config.zone()).isEqualTo("environment");
        assertThat(config.chunks().slots()).isEqualTo(1);
        assertThat(settings.value(Setting.SLOTS).origin()).isEqualTo(Settings.Origin.FILE);
        assertThat(settings.value(Setting.ZONE).origin()).isEqualTo(Settings.Origin.ENVIRONMENT);
        assertThat(settings.value(Setting.PORT).origin()).isEqualTo(Settings.Origin.OPTION);
        assertThat(settings.value(Setting.HOST).origin()).isEqualTo(Settings.Origin.DEFAULT);
    }

    @Test
    void suggests_the_right_key_for_a_wrong_one_in_the_file() throws IOException {
        Files.writeString(folder.resolve("apidrive.properties"), "APIDRIVE_ZONE = a\nslotz = 1\n");

        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of())))
                .hasMessageContainingAll("did you mean zone?", "did you mean slots?");
    }

    @Test
    void reports_all_invalid_and_unknown_settings_at_once() throws IOException {
        Files.writeString(folder.resolve("apidrive.properties"), "colour = blue\n");
        options.setProperty("apidrive.shape", "round");
        Map<String, String> environment = Map.of("APIDRIVE_SLOTZ", "sweet", "APIDRIVE_PORT", "65536",
                "APIDRIVE_SLOTS", "many", "APIDRIVE_LIFETIME", "3 days", "APIDRIVE_URL", "ftp://example.org",
                "APIDRIVE_TRUSTED_PROXIES", "10.0.0.0/8, example.org", "APIDRIVE_CACHE_BYTES", "5 apples",
                "APIDRIVE_JDBC_URL", "jdbc:mysql://db", "APIDRIVE_JDBC_PASSWORD_FILE",
                folder.resolve("none").toString());

        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, environment)))
                .isInstanceOfSatisfying(ConfigException.class, failure -> {
                    assertThat(errors(failure)).hasSize(11);
                    assertThat(failure.getMessage()).contains("colour", "apidrive.shape", "APIDRIVE_SLOTZ",
                            "APIDRIVE_PORT", "APIDRIVE_SLOTS", "APIDRIVE_LIFETIME", "APIDRIVE_URL", "example.org",
                            "APIDRIVE_CACHE_BYTES", "APIDRIVE_JDBC_URL", "APIDRIVE_JDBC_PASSWORD_FILE");
                });
    }

    @Test
    void starts_among_the_variables_of_kubernetes_and_other_programs() {
        Map<String, String> environment = new HashMap<>();
        for (String service : List.of("APIDRIVE", "APIDRIVE_DB", "APIDRIVE_DIRECTORY", "APIDRIVE_MEMBER")) {
            Map.of("_SERVICE_HOST", "10.0.0.1", "_SERVICE_PORT", "80", "_SERVICE_PORT_HTTP", "80",
                    "_PORT", "tcp://10.0.0.1:80", "_PORT_80_TCP", "tcp://10.0.0.1:80", "_PORT_80_TCP_PROTO", "tcp",
                    "_PORT_80_TCP_PORT", "80", "_PORT_80_TCP_ADDR", "10.0.0.1")
                    .forEach((suffix, text) -> environment.put(service + suffix, text));
        }
        List.of("WAR", "HOME", "VERSION", "OPTS", "TOKEN").forEach(name -> environment.put("APIDRIVE_" + name, "a"));

        Settings settings = Settings.of(options, environment);

        assertThat(ConfigReader.read(settings).serve().port()).isEqualTo(8080);
        assertThat(settings.ignoredVariables()).hasSameElementsAs(environment.keySet());
    }

    @Test
    void a_removed_setting_is_no_error_in_any_source() throws IOException {
        Files.writeString(folder.resolve("apidrive.properties"), "uploads = 8\nweight = heavy\n");
        options.setProperty("apidrive.gossip-period", "1s");

        NodeConfig config = ConfigReader.read(
                Settings.of(options, Map.of("APIDRIVE_UPLOADS", "4", "APIDRIVE_DOWNLOADS", "4")));

        assertThat(config.settings().removedSettings()).containsExactly(RemovedSetting.DOWNLOADS,
                RemovedSetting.GOSSIP_PERIOD, RemovedSetting.UPLOADS, RemovedSetting.WEIGHT);
        assertThat(config.settings().ignoredVariables()).isEmpty();
        assertThat(config.timings()).isEqualTo(Timings.DEFAULT);
    }

    @Test
    void the_variable_of_the_client_is_neither_an_error_nor_a_warning() {
        Settings settings = Settings.of(options, Map.of("APIDRIVE_SECRET_FILE", "secret"));

        assertThat(ConfigReader.read(settings).settings().ignoredVariables()).isEmpty();
    }

    @Test
    void a_misspelled_variable_is_an_error_that_names_the_setting() {
        Map.of("SLOT", "SLOTS", "PROT", "PORT", "jdbc-url", "JDBC_URL", "PUBLIC_ACESS", "PUBLIC_ACCESS",
                "TRUSTED_PROXYS", "TRUSTED_PROXIES", "JDBC_PASSWORD", "JDBC_PASSWORD_FILE").forEach((wrong, right) ->
                assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_" + wrong, "1"))))
                        .hasMessageContainingAll("APIDRIVE_" + wrong, "APIDRIVE_" + right + "?"));
    }

    @Test
    void refuses_a_repair_rate_that_would_stop_repair() {
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_REPAIR_RATE", "0"))))
                .hasMessageContainingAll("APIDRIVE_REPAIR_RATE", "at least 65536 bytes");
        assertThat(ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_REPAIR_RATE", "64KiB")))
                .network().repairRate()).isEqualTo(65_536);
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000", "1MiB, 16", "100KiB, 1", "500 GiB, 8192000", "4TiB, 67108864"})
    void the_capacity_is_a_size_or_a_number_of_slots(String text, long slots) {
        assertThat(ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_SLOTS", text))).chunks().slots())
                .isEqualTo(slots);
    }

    @Test
    void validates_the_largest_size_of_an_object() {
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_OBJECT_BYTES", "64KiB")));
        assertThat(config.maxObjectBytes()).isEqualTo(65_536);

        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_OBJECT_BYTES", "63KiB"))))
                .isInstanceOfSatisfying(ConfigException.class, failure -> assertThat(errors(failure)).hasSize(1));
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_OBJECT_BYTES", "a lot"))))
                .isInstanceOfSatisfying(ConfigException.class, failure -> assertThat(errors(failure)).hasSize(1));
    }

    @Test
    void parses_and_validates_the_dtfc_settings() {
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_DTFC_HTTPS", "true",
                "APIDRIVE_DTFC_PERMANENT_DELETES", "true", "APIDRIVE_DTFC_TRANSFERS", "0", "APIDRIVE_DTFC_COPIES",
                "video/*=2, *.log = 1", "APIDRIVE_DTFC_PEER_FILE", "/etc/peers", "APIDRIVE_DTFC_COUCHDB",
                "https://couch.example.org/db/", "APIDRIVE_ACCESS_LOG", "/var/log/apidrive/yyyy_mm_dd.log")));
        assertThat(config.protocols().dtfc()).isEqualTo(new NodeConfig.Dtfc(true, true, 0,
                List.of(new NodeConfig.CopyRule("video/*", 2), new NodeConfig.CopyRule("*.log", 1)),
                Optional.of(Path.of("/etc/peers")), Optional.of(URI.create("https://couch.example.org/db"))));
        assertThat(config.serve().accessLog()).contains(Path.of("/var/log/apidrive/yyyy_mm_dd.log"));

        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options,
                Map.of("APIDRIVE_DTFC_COPIES", "*.log,*.txt=9,=1,a b=1", "APIDRIVE_DTFC_COUCHDB", "couch"))))
                .isInstanceOfSatisfying(ConfigException.class, failure -> assertThat(errors(failure)).hasSize(5));
    }

    @Test
    void assigns_protocols_to_ports_and_rejects_unknown_ones() {
        NodeConfig config = ConfigReader.read(Settings.of(options,
                Map.of("APIDRIVE_PROTOCOLS", "sos-blob", "APIDRIVE_PORT_PROTOCOLS",
                "9991=sos-upload, 9992 = sos-download,3001=sos-blob,9991=sos-blob", "APIDRIVE_SOS_STRICT", "false")));
        assertThat(config.protocols()).isEqualTo(new NodeConfig.Protocols(Set.of(ProtocolName.SOS_BLOB),
                Map.of(3001, Set.of(ProtocolName.SOS_BLOB),
                9991, Set.of(ProtocolName.SOS_UPLOAD, ProtocolName.SOS_BLOB), 9992, Set.of(ProtocolName.SOS_DOWNLOAD)),
                false, Optional.empty(), Optional.empty(),
                new NodeConfig.Dtfc(false, false, 32, List.of(), Optional.empty(), Optional.empty())));
        assertThat(ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_PROTOCOLS", "none"))).protocols().open())
                .isEmpty();

        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_PROTOCOLS", "sos-",
                "APIDRIVE_PORT_PROTOCOLS", "0=sos,65536=sos,sos,8080=sos,1=ftp,1=", "APIDRIVE_SOS_STRICT", "yes"))))
                .isInstanceOfSatisfying(ConfigException.class, failure -> {
                    assertThat(errors(failure)).hasSize(8);
                    assertThat(failure.getMessage())
                            .contains("called sos-", "called ftp", "must not name APIDRIVE_PORT", "65536");
                });
    }

    @Test
    void reads_a_password_from_a_file_and_hides_it() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "s3cret\n");
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_JDBC_URL",
                "jdbc:postgresql://db/x", "APIDRIVE_JDBC_PASSWORD_FILE", file.toString())));

        assertThat(config.postgres().jdbc().orElseThrow().runner().password()).isEqualTo("s3cret");
        assertThat(config.toString()).doesNotContain("s3cret");
    }

    @Test
    void reads_the_network_key_and_the_join_urls() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "0123456789abcdef\n");
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_NETWORK_KEY_FILE", file.toString(),
                "APIDRIVE_JOIN", "http://one.example:8080/, https://two.example/drive")));

        assertThat(config.network().keyFile()).contains(file);
        assertThat(config.toString()).doesNotContain("0123456789abcdef");
        assertThat(config.network().join())
                .containsExactly(URI.create("http://one.example:8080"), URI.create("https://two.example/drive"));

        assertThatThrownBy(() ->
                ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_NETWORK_KEY_FILE", file.toString(),
                "APIDRIVE_OPEN_NETWORK", "true",
                "APIDRIVE_JOIN", "one.example", "APIDRIVE_ALLOW_PRIVATE_PEERS", "yes", "APIDRIVE_NETWORK", "a b"))))
                .isInstanceOfSatisfying(ConfigException.class, failure -> assertThat(errors(failure)).hasSize(4));
    }

    @Test
    void a_join_token_configures_the_network_and_stays_hidden() {
        URI first = URI.create("http://10.0.0.1:8080");
        String token = new JoinToken(first, UUID.randomUUID(), new SharedKey(new byte[64])).text();
        NodeConfig config = ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_JOIN", token)));

        assertThat(config.network().join()).containsExactly(first);
        assertThat(config.network().allowPrivatePeers()).isTrue();
        assertThat(JoinToken.redact("http://a," + token + ",http://b")).isEqualTo("http://a,apidrive-join-…,http://b");
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options,
                Map.of("APIDRIVE_JOIN", "apidrive-join-AAAA")))).hasMessageContainingAll("APIDRIVE_JOIN", "damaged");
    }

    @Test
    void opens_no_port_for_members_unless_one_is_set() {
        DesktopConfig set = ConfigReader.read(Settings.of(options,
                Map.of("APIDRIVE_MEMBER_TLS_PORT", "8766", "APIDRIVE_URL", "https://[::1]/drive"))).members();

        assertThat(ConfigReader.read(Settings.of(options, Map.of())).members().hasPort()).isFalse();
        assertThat(set.urlsFor("other")).hasToString("[ssl://[::1]:8766]");
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options,
                Map.of("APIDRIVE_MEMBER_PORT", "8765", "APIDRIVE_MEMBER_URLS", "ssl://a,https://b",
                        "APIDRIVE_TLS_KEY_FILE", "key.pem"))))
                .hasMessageContainingAll("ssl://HOST:PORT", "must be set together");
    }

    @Test
    void rejects_a_password_in_the_jdbc_url() {
        assertThatThrownBy(() -> ConfigReader.read(Settings.of(options, Map.of("APIDRIVE_JDBC_URL",
                "jdbc:postgresql://db/x?password=s3cret")))).hasMessageContaining("must not contain a password");
    }

    @Test
    void an_address_range_holds_the_addresses_that_share_its_prefix() throws IOException {
        AddressRange range = AddressRange.parse("10.32.0.0/11").orElseThrow();
        assertThat(range.contains(InetAddress.getByName("10.63.255.255"))).isTrue();
        assertThat(range.contains(InetAddress.getByName("10.64.0.0"))).isFalse();
        assertThat(range.contains(InetAddress.getByName("::1"))).isFalse();
        assertThat(AddressRange.parse("2001:db8::/33").orElseThrow()
                .contains(InetAddress.getByName("2001:db8:7fff::1")))
                .isTrue();
        assertThat(AddressRange.parse("192.0.2.7").orElseThrow()
                .contains(InetAddress.getByName("192.0.2.7"))).isTrue();
        for (String wrong : new String[] {"example.org", "10.0.0.0/33", "10.0.0/8", "::/129", "", "10.0.0.0/",
                "1.2.3.999"}) {
            assertThat(AddressRange.parse(wrong)).as(wrong).isEmpty();
        }
    }

    /** The lines of the message after its heading. */
    private static List<String> errors(ConfigException failure) {
        return failure.getMessage().lines().filter(line -> line.startsWith("  - ")).toList();
    }
}

package apidrive.backup.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import apidrive.app.TestNode;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.common.sql.Database;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeKeysTest {
    private static final String KEY = "0123456789abcdef";
    private static final String SEED = "http://seed.example";

    private final TestDatabase database = TestDatabase.withPartitions();
    @TempDir
    private Path data;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @Test
    void a_new_drive_creates_two_different_private_keys_once() throws IOException {
        byte[] first = start().network().orElseThrow().current();

        assertThat(start().network().orElseThrow().current()).isEqualTo(first);
        assertThat(Files.readString(data.resolve("master.key"))).hasSizeGreaterThan(40)
                .isNotEqualTo(Files.readString(data.resolve("network.key")));
        assertThat(Files.getPosixFilePermissions(data.resolve("master.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void a_key_that_cannot_be_saved_prevents_the_start() throws IOException {
        data = Files.createFile(data.resolve("not-a-folder"));

        assertThatThrownBy(this::start).hasMessageContainingAll("cannot be saved", "APIDRIVE_DATA");
    }

    @Test
    void a_lost_key_is_reported_and_never_replaced() throws IOException {
        start();

        Files.delete(data.resolve("master.key"));
        assertThatThrownBy(this::start).hasMessageContainingAll("master.key", "is missing");
        assertThatThrownBy(() -> start("APIDRIVE_JOIN", SEED)).hasMessageContainingAll("master.key", "is missing");
        Files.delete(data.resolve("network.key"));
        assertThatThrownBy(this::start).hasMessageContainingAll("network.key", "is missing");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void a_node_that_joins_creates_no_key() throws IOException {
        assertThatThrownBy(() -> start("APIDRIVE_JOIN", SEED)).hasMessageContaining("join token");
        Files.writeString(data.resolve("network.key"), KEY);

        assertThat(start("APIDRIVE_JOIN", SEED).master()).isEmpty();
        assertThat(start().master()).as("a storage node that is restarted without seeds").isEmpty();
    }

    @Test
    void the_first_url_among_the_seeds_creates_the_keys() {
        assertThat(start("APIDRIVE_URL", SEED, "APIDRIVE_JOIN", SEED + ",http://other.example").master()).isPresent();
    }

    @Test
    void a_node_of_an_open_network_has_only_a_master_key() {
        NodeKeys keys = start("APIDRIVE_OPEN_NETWORK", "true", "APIDRIVE_JOIN", SEED);

        assertThat(keys.network()).isEmpty();
        assertThat(keys.master()).isPresent();
    }

    @Test
    void a_short_key_prevents_the_start() throws IOException {
        Files.writeString(data.resolve("network.key"), KEY.substring(1) + "\n");

        assertThatThrownBy(this::start).hasMessageContaining("at least 16 characters");
    }

    @Test
    void a_node_with_another_master_key_says_so() throws IOException {
        Map<String, String> settings = Map.of("data", data.toString());
        TestNode.start(database, settings).close();
        Files.writeString(data.resolve("master.key"), KEY);

        try (TestNode node = TestNode.start(database, settings)) {
            assertThat(TestClient.of(node).get("/api/drive/files/public/a").text()).contains("another master key");
            assertThat(TestClient.of(node).get("/health/ready").status()).isEqualTo(503);
        }
    }

    private NodeKeys start(String... variables) {
        Map<String, String> environment = new HashMap<>(Map.of("APIDRIVE_DATA", data.toString()));
        for (int i = 0; i < variables.length; i += 2) {
            environment.put(variables[i], variables[i + 1]);
        }
        return NodeKeys.start(ConfigReader.read(Settings.of(new Properties(), environment)),
                new Database(database.runner()));
    }
}

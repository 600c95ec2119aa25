package apidrive.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;

import org.junit.jupiter.api.Test;

class CloudConfigTest {
    @Test
    void reads_the_variables_of_cloudstrype_only_in_pairs() {
        CloudConfig clouds = read(Map.of("BOX_CLIENT_ID", "theirs", "BOX_CLIENT_SECRET", "b",
                "APIDRIVE_BOX_CLIENT_ID", "ours", "GOOGLE_CLIENT_ID", "of another program")).clouds();

        assertThat(clouds.apps())
                .isEqualTo(Map.of("box", new CloudConfig.App("ours", "b", Map.of(), Optional.empty())));
    }

    @Test
    void shows_no_client_secret() {
        NodeConfig config = read(Map.of("APIDRIVE_BOX_CLIENT_ID", "a", "APIDRIVE_BOX_CLIENT_SECRET", "hidden"));

        assertThat(config + config.settings().redactedText(Setting.BOX_CLIENT_SECRET)).doesNotContain("hidden");
    }

    @Test
    void refuses_an_id_without_a_secret_and_an_unknown_address() {
        assertThatThrownBy(() -> read(Map.of("APIDRIVE_BOX_CLIENT_ID", "a", "APIDRIVE_GOOGLE_URLS", "x=https://a.b")))
                .hasMessageContainingAll("must be set together", "APIDRIVE_GOOGLE_URLS must list");
    }

    private static NodeConfig read(Map<String, String> environment) {
        return ConfigReader.read(Settings.of(new Properties(), environment));
    }
}

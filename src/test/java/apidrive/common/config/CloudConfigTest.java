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

    @Test
    void shows_no_secret_of_the_object_store() {
        NodeConfig config = read(Map.of("APIDRIVE_OBJECT_STORE_URL", "https://s3.example.org",
                "APIDRIVE_OBJECT_STORE_ACCESS_KEY", "a", "APIDRIVE_OBJECT_STORE_SECRET_KEY", "hidden"));

        assertThat(config + config.settings().redactedText(Setting.OBJECT_STORE_SECRET_KEY)).doesNotContain("hidden");
    }

    @Test
    void refuses_an_object_store_with_its_keys_in_the_url() {
        assertThatThrownBy(() -> read(Map.of("APIDRIVE_OBJECT_STORE_URL", "https://a:hidden@s3.example.org")))
                .hasMessageContainingAll("needs APIDRIVE_OBJECT_STORE_SECRET_KEY", "no user")
                .hasMessageNotContaining("hidden");
    }

    private static NodeConfig read(Map<String, String> environment) {
        return ConfigReader.read(Settings.of(new Properties(), environment));
    }
}

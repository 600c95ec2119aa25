package apidrive.app;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

class PublicUrlTest {
    private static final String OWN = "https://a.example";
    private static final String PUBLIC = "https://drive.example";

    @Test
    void people_get_the_url_of_the_drive_and_peers_that_of_the_node() {
        try (TestNode node = TestNode.start(Map.of("url", OWN, "public-url", PUBLIC + "/"))) {
            TestClient admin = TestAccounts.administrator(node);
            TestClient ada = TestAccounts.invite(admin, "ada");
            ada.write(FILES + "ada/plan", "text");

            TestFiles.createLink(ada, "ada/plan");

            assertThat(ada.read("/api/drive/shares")).contains(PUBLIC + "/s/");
            assertThat(admin.ok("POST", "/api/admin/accounts", "Name", "ben").text("Url").orElseThrow())
                    .startsWith(PUBLIC + "/account/");
            assertThat(admin.ok("GET", "/api/admin/node").text("Url")).hasValue(OWN);
        }
    }
}

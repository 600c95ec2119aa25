package apidrive.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.config.JoinToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin page asks for a copy of the master key, and creates join tokens. */
class KeysPageIT {
    private static final String REMINDER = "Save the drive’s encryption key elsewhere";

    @TempDir
    private Path folder;

    @Test
    void asks_until_the_master_key_is_saved_and_adds_a_server() throws IOException {
        Path key = folder.resolve("data").resolve("master.key");
        try (TestNode node = TestNode.startDurable(Map.of("data", key.getParent().toString()));
                AdminBrowser browser = new AdminBrowser(folder)) {
            browser.signIn(node);
            browser.awaitText(REMINDER);
            assertThat(browser.text()).contains(key.toString()).doesNotContain(Files.readString(key).strip());
            assertThat(browser.layoutProblems(List.of("overview"), "master-key")).isEmpty();

            browser.click("I have saved it");
            browser.click("It is saved");
            browser.await("no reminder",
                    () -> browser.text().contains("Servers") && !browser.text().contains(REMINDER));

            browser.click("Add a server");
            browser.await("the warning", () -> browser.find("dialog[open]").getText().contains("cannot reach"));
            browser.screenshot("join-warning");
            browser.click("Create token");
            browser.await("the command", () -> browser.find("dialog[open]").getText().contains("It works once"));
            browser.screenshot("join-token");
            String command = browser.find("dialog input[readonly]").getDomProperty("value");
            assertThat(JoinToken.parse(command.substring(command.indexOf("serve --join ") + "serve --join ".length())))
                    .isPresent();
        }
    }
}

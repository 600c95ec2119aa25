package apidrive.api.dav;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import apidrive.DocumentedCommands;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The WebDAV test program litmus against a node. */
class LitmusIT {
    @Shared
    private static TestNode node;

    @Test
    void passes_all_of_litmus_without_a_warning(@TempDir Path logs) throws Exception {
        String password = appPassword(invite(administrator(node), "ada"));
        String out = DocumentedCommands.run(logs, "litmus -k " + node.uri("/dav/ada/") + " ada " + password);

        assertThat(out).doesNotContain("WARNING", "SKIPPED", "FAIL")
                .contains(" 16 passed", " 13 passed", " 30 passed", " 41 passed", " 4 passed");
    }
}

package apidrive.legacy.sos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import apidrive.DocumentedCommands;
import apidrive.app.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page on the SOS protocol. */
class SosCurlIT {
    @TempDir
    private Path folder;

    @Test
    void documented_commands_store_and_fetch_a_blob() throws Exception {
        try (TestNode node = TestNode.start()) {
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL,
                    DocumentedCommands.blocks("reference/sos.md").get(0)
                            .replace("https://drive.example.org", node.uri("").toString()));

            assertThat(out).isEqualTo("Hello\n");
        }
    }
}

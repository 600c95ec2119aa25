package apidrive.legacy.sos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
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
    void documented_commands_store_and_fetch_blobs() throws Exception {
        try (TestNode node = TestNode.start()) {
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "url=" + node.uri(""),
                    DocumentedCommands.blocks("sos.md").get(0));
            String id = Sha1.of("half of it: 50%\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(out).startsWith("{\"id\":\"" + id + "\",\"status\":\"OK\",\"size\":16}HTTP/1.1 200 OK\r\n")
                    .contains("\r\nX-Author: me\r\n", "\r\nContent-Type: text/plain\r\n", "\r\n\r\nhalf of it: 50%\n")
                    .endsWith("{\"id\":\"note1\",\"status\":\"OK\",\"size\":16}[\"" + id + "\",\"note1\"]half");
        }
    }
}

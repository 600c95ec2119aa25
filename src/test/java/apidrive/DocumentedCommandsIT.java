package apidrive;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the documented commands that no feature test covers. */
class DocumentedCommandsIT {
    @Shared
    private static TestNode shared;
    @TempDir
    private Path folder;

    @Test
    void the_first_file_of_the_readme_is_stored_and_read() throws Exception {
        try (TestNode node = TestNode.start(TestNetwork.closed(TestNode.NETWORK_KEY_FILE))) {
            String lines = DocumentedCommands.blocks(DocumentedCommands.README).get(1)
                    .replace("http://localhost:8080", node.uri("").toString());
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, lines);

            assertThat(out).contains("My first file");
        }
    }

    @Test
    void the_commands_for_files_and_folders_work() throws Exception {
        try (TestNode node = TestNode.start()) {
            TestClient mara = invite(administrator(node), "mara");
            String plan = "/api/drive/files/mara/plan.txt";
            mara.put(plan, "good").is(201);
            mara.signedOut().basic(mara.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name",
                    "Work laptop").text("Secret").orElseThrow()).put(plan, "damaged").is(200);
            Files.writeString(folder.resolve("password.txt"), PASSWORD);
            Files.writeString(Files.createDirectory(folder.resolve("photos")).resolve("beach.jpg"), "sand");
            List<String> blocks = DocumentedCommands.blocks("use/command-line.md");
            String lines = String.join("", blocks.subList(1, blocks.size()))  // the first installs the command
                    .replace("https://drive.example.org\n",
                            node.uri("") + " --user mara --password-file password.txt\n")
                    .replace("https://drive.example.org", node.uri("").toString());
            String out = DocumentedCommands.run(folder, "export HOME=$PWD; unset XDG_CONFIG_HOME XDG_STATE_HOME",
                    "PATH='" + Path.of("ops").toAbsolutePath() + "':$PATH", lines);

            assertThat(out).containsPattern(" 4 B +\\d+ \\w{3} \\d{4}, \\d\\d:\\d\\d  beach.jpg\n").contains("/s/");
            assertThat(folder.resolve(".config/apidrive/login.json")).exists();
            assertThat(folder.resolve("beach.jpg")).hasContent("sand");
            assertThat(mara.read(plan)).isEqualTo("good");
            assertThat(node.database().texts("SELECT path FROM directory.trash")).isEmpty();
        }
    }

    @Test
    void the_commands_of_the_api_page_work() throws Exception {
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true"))) {
            String token = credential(invite(administrator(node), "ada"), "token");
            byte[] film = random(3_000_000);
            Files.write(folder.resolve("film.mp4"), film);

            String out = run(node, String.join("", DocumentedCommands.blocks("reference/api.md"))
                    .replace("YOUR_TOKEN", token)
                    .replace("YOUR_ADMIN_TOKEN", createToken(adminSession(node), "token"))
                    + "drive -o back.mp4 $files/film.mp4");

            assertThat(out).contains("Hello\n", "\"Version\": 1", "Hello again\n",
                    "{\"Action\":\"write\",\"Path\":\"notes/later.txt\"}");
            assertThat(folder.resolve("shared.txt")).hasContent("Hello again");
            assertThat(folder.resolve("back.mp4")).hasBinaryContent(film);
            assertThat(node.database().texts("SELECT path FROM directory.trash")).containsExactly("archive/");
            assertThat(node.database().texts("SELECT name FROM directory.space")).contains("bob");
        }
    }

    @Test
    void the_commands_for_the_original_api_drive_work() throws Exception {
        assertThat(run(shared, DocumentedCommands.blocks("reference/original-api-drive.md").get(0)))
                .isEqualTo("{\"Id\":null,\"Data\":\"AQID\"}");
    }

    @Test
    void the_commands_of_the_hifadhi_page_work() throws Exception {
        try (TestNode node = TestNode.start(Map.of("INSTANCE_NAME", "Kalahari", "SHARD_KEY", "YOUR_KEY"))) {
            Files.writeString(folder.resolve("video.mp4"), "a private video");

            String out = run(node, DocumentedCommands.blocks("reference/hifadhi.md").get(1)
                    .replace("http://localhost:7110", node.uri("").toString()));

            assertThat(out).isEqualTo("Kalahari@video.mp4");
            assertThat(folder.resolve("copy.mp4")).hasContent("a private video");
        }
    }

    @Test
    void the_commands_of_the_cloudstrype_page_work() throws Exception {
        String token = credential(invite(administrator(shared), "grace"), "token");

        assertThat(run(shared, DocumentedCommands.blocks("reference/cloudstrype.md").get(0)
                .replace("YOUR_TOKEN", token))).isEqualTo("Hello\nHello\n");
    }

    @Test
    void the_commands_for_cloudstrype_accounts_work() throws Exception {
        invite(administrator(shared), "ada");

        assertThat(run(shared, String.join("", DocumentedCommands.blocks("reference/cloudstrype-accounts.md"))
                .replace("YOUR_PASSWORD", PASSWORD))).startsWith("ada\n").contains("\"client_id\":");
    }

    /** Runs commands against this node in place of the documentation's example address. */
    private String run(TestNode node, String commands) throws Exception {
        return DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL,
                commands.replace("https://drive.example.org", node.uri("").toString()));
    }
}

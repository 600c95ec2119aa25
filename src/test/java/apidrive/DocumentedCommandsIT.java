package apidrive;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the documented commands that no feature test covers. */
class DocumentedCommandsIT {
    @Shared
    private static TestNode shared;
    @TempDir
    private Path folder;

    @Test
    void the_readme_examples_work_before_and_after_the_first_account() throws Exception {
        try (TestNode node = TestNode.start(TestNetwork.closed(TestNode.NETWORK_KEY_FILE))) {
            String war = System.getProperty("apidrive-test.war");
            String open = DocumentedCommands.blocks(DocumentedCommands.README).get(1)
                    .replace("http://localhost:8080", node.uri("").toString()).replace("target/apidrive.war", war);
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, open);

            assertThat(out).contains("My first file");
            assertThat(folder.resolve("second.txt")).hasSameTextualContentAs(folder.resolve("first.txt"));

            TestClient admin = TestAccounts.administrator(node);
            TestAccounts.invite(admin, "ada");
            admin.ok("PUT", "/api/admin/policy", "PublicAccess", "none", "OlderProtocols", List.of());
            String login = node.uri("") + " --user ada --password-file - <<<'" + TestAccounts.PASSWORD + "'";
            String link = DocumentedCommands.run(folder, "export XDG_CONFIG_HOME=$PWD",
                    DocumentedCommands.blocks(DocumentedCommands.README).get(2).replace("$server", login)
                            .replace("target/apidrive.war", war));

            assertThat(TestClient.of(node).read(link.substring(link.indexOf("/s/")).lines().findFirst().orElseThrow()))
                    .isEqualTo("My first file\n");
        }
    }

    @Test
    void the_commands_for_files_and_folders_work() throws Exception {
        try (TestNode node = TestNode.start(Map.of("registration", "true"))) {
            byte[] account = "{\"Name\": \"ada\", \"Password\": \"correct horse battery\"}".getBytes(UTF_8);
            TestClient.of(node).post("/api/drive/registration", account, "Content-Type", "application/json");
            Files.writeString(Files.createDirectory(folder.resolve("photos")).resolve("cat.jpg"), "a cat");
            String lines = DocumentedCommands.blocks("command-line.md").get(0)
                    .replace("http://localhost:8080",
                            node.uri("") + " --user ada --password-file - <<<'correct horse battery'");
            String out = DocumentedCommands.run(folder, "export HOME=$PWD; unset XDG_CONFIG_HOME XDG_STATE_HOME",
                    "PATH='" + Path.of("ops").toAbsolutePath() + "':$PATH", lines);

            assertThat(out).containsPattern(" 5 B +\\d+ \\w{3} \\d{4}, \\d\\d:\\d\\d  cat.jpg\n$");
            assertThat(folder.resolve(".config/apidrive/login.json")).exists();
            assertThat(folder.resolve("restored/cat.jpg")).hasContent("a cat");
            assertThat(folder.resolve("cat.jpg")).hasContent("a cat");
            assertThat(node.database().texts("SELECT path FROM directory.trash")).containsExactly("backup/2026/");
        }
    }

    @Test
    void the_commands_for_accounts_and_sharing_work() throws Exception {
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true"))) {
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "url=" + node.uri(""),
                    "token=" + createToken(adminSession(node), "token"),
                    DocumentedCommands.blocks("accounts.md").get(0), DocumentedCommands.blocks("sharing.md").get(0));

            assertThat(out).contains("\"Quota\":5000000000,\"Used\":11", "\"Downloads\":1");
            assertThat(folder.resolve("diary.txt")).hasContent("Dear diary");
            assertThat(node.database().texts("SELECT path FROM apidrive_view.files")).contains("inbox/diary.txt");
        }
    }

    @Test
    void the_commands_for_cloudstrype_accounts_work() throws Exception {
        try (TestNode node = TestNode.start(Map.of("registration", "true"))) {
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "url=" + node.uri(""),
                    String.join("\n", DocumentedCommands.blocks("cloudstrype-accounts.md")));

            assertThat(out).contains("\"valid\":true", "\"allowed\":true", "logged out", "\"active\":true");
        }
    }

    @Test
    void the_commands_of_the_hifadhi_page_work() throws Exception {
        try (TestNode kalahari = TestNode.start(Map.of("INSTANCE_NAME", "Kalahari", "SHARD_KEY", "BasicPassword"));
                TestNode sahara = TestNode.start(Map.of("INSTANCE_NAME", "Sahara", "SHARD_KEY", "BasicPassword",
                        "GOSSIP_INSTANCE", kalahari.uri("").getAuthority(), "allow-private-peers", "true"))) {
            Files.writeString(folder.resolve("video.mp4"), "a public video");
            Files.writeString(folder.resolve("another_video.mp4"), "a private video");
            String lines = String.join("", DocumentedCommands.blocks("hifadhi.md"))
                    .replace("http://localhost:7110", kalahari.uri("").toString())
                    .replace("http://localhost:7510", sahara.uri("").toString());

            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, lines);

            assertThat(out).contains("Kalahari@video.mp4", "\"instance_name\": \"Sahara\"");
            assertThat(List.of("streamed.mp4", "downloaded.mp4", "from-sahara.mp4"))
                    .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("a public video"));
            assertThat(List.of("signed.mp4", "granted.mp4"))
                    .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("a private video"));
        }
    }

    @Test
    void the_commands_of_the_api_page_work() throws Exception {
        try (TestNode node = TestNode.start()) {
            String lines = DocumentedCommands.blocks("api.md").get(0)
                    .replaceFirst("(?m)^url=.*$", "url=" + node.uri(""));
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, lines);

            assertThat(out).contains("{\"Id\":\"039058c6-f2c0-8b49-ac53-3b0a4d14ef77\",", "\"Data\":\"AQID\"",
                    "Lease-Expires: ",
                    "\"Total\":327680", "\"Score\":", "\"PartitionBits\":10", "\"openapi\"", "apidrive_slots_used");
            assertThat(out.lines().filter(line -> line.matches("[0-9a-f]{8}: .*")).count()).as("of xxd")
                    .isGreaterThan(8);
            assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk"))
                    .as("three bytes, and a chunk").isEqualTo(2);
        }
    }

    @Test
    void the_commands_of_the_cloudstrype_page_work() throws Exception {
        String jwt = invite(administrator(shared), "ada").signedOut()
                .ok("POST", "/api/drive/jwt", "Name", "ada", "Password", PASSWORD).text("AccessToken")
                .orElseThrow();

        String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "url=" + shared.uri(""),
                "jwt=" + jwt, DocumentedCommands.blocks("cloudstrype.md").get(0));

        assertThat(out).startsWith("Hello, Cloudstrype\n<chunk_data>{")
                .contains("\"path\":\"/notes\"", "\"attrs\":{\"colour\":\"red\"}").endsWith("}]");
        assertThat(folder.resolve("copy.txt")).hasContent("Hello, Cloudstrype");
    }

    @Test
    void the_commands_of_the_files_page_work() throws Exception {
        try (TestNode node = TestNode.start()) {
            String lines = DocumentedCommands.blocks("files.md").get(0)
                    .replaceFirst("(?m)^url=.*$", "url=" + node.uri(""));
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, lines);

            assertThat(out).contains("apidrive-meta-colour: red", "\"Version\":2", "\"Path\":\"notes/copy.txt\"",
                    "\"Path\":\"notes/empty/copy.txt\"", "\"Path\":\"notes/2026/\"", "\"Path\":\"notes/stored.txt\"");
            assertThat(node.database().number("SELECT sum(files + in_trash) FROM apidrive_view.spaces")).isZero();
        }
    }

    @Test
    void the_commands_of_the_administration_page_work() throws Exception {
        Path key = Files.writeString(folder.resolve("key"),
                "a key that the nodes of this test share, and long enough");
        try (TestNetwork network = TestNetwork.start(4, TestNetwork.closed(key))) {
            TestNode node = network.node(0);
            TestClient web = TestClient.of(node);
            TestClient admin = adminSession(node);
            assertThat(web.post("/blob/note", "a note").status()).isEqualTo(200);
            assertThat(web.put("/api/drive/files/public/photos/one", "a photo").status()).isEqualTo(201);
            String root = storeObject(web, "an object".getBytes(UTF_8));
            String id = storeOnOtherNodes(node);
            network.stop(3);
            String server = dead(web);
            List<String> variables = List.of("url=" + node.uri(""), "root=" + root, "id=" + id, "server=" + server,
                    "blob=note");
            String lines = DocumentedCommands.blocks("administration.md").get(0)
                    .replaceFirst("token=\\.\\.\\.", "token=" + createToken(admin, "token"))
                    .replace("https://drive.example.org", network.node(1).uri("").toString());
            String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, String.join("\n", variables),
                    lines);

            assertThat(out).contains("\"Name\":\"expiry\"", "data:", "192.0.2.7", "\"Part\":\"files\"", "/admin/#");
            assertThat(web.get("/blob/note").status()).isEqualTo(404);
            // its chunks are deleted soon afterwards
            Awaitility.await().untilAsserted(() ->
                    assertThat(web.get("/api/drive/object/" + root).status()).isEqualTo(404));
            assertThat(node.database()
                    .number("SELECT count(*) FROM apidrive_view.blocks WHERE chunk = '" + id + "'")).isOne();
            assertThat(node.directory().texts("SELECT action FROM directory.audit ORDER BY number")).contains(
                    "run-job", "set-limit", "delete-object", "block-chunk", "release-now", "join-network", "set-state",
                    "forget-server", "delete-blob", "create-token", "create-link");
        }
    }

    /** Stores a chunk whose replicas are all on other nodes, and returns its id. */
    private static String storeOnOtherNodes(TestNode node) {
        for (int attempt = 0; attempt < 200; attempt++) {
            long fallbacks = TestNetwork.fallbackCopies(List.of(node));
            String id = TestClient.of(node).put("/api/drive/chunk?ack=all", "a chunk " + attempt).document()
                    .text("Id").orElseThrow();
            if (copies(node, id) == 0 && TestNetwork.fallbackCopies(List.of(node)) == fallbacks) {
                return id;
            }
        }
        throw new AssertionError("each chunk has a copy on this node");
    }

    private static long copies(TestNode node, String id) {
        return node.database().number("SELECT count(*) FROM apidrive.chunk WHERE id = ?::uuid", id);
    }

    /** The id of the one server that is dead by now. */
    private static String dead(TestClient web) {
        List<String> dead = new ArrayList<>();
        Awaitility.await().untilAsserted(() -> {
            dead.clear();
            for (Document server : web.get("/api/drive/servers?state=dead").documents()) {
                server.text("Id").ifPresent(dead::add);
            }
            assertThat(dead).hasSize(1);
        });
        return dead.get(0);
    }
}

package apidrive.legacy.dtfc;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import apidrive.DocumentedCommands;
import apidrive.app.TestNode;
import apidrive.testing.Programs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the dtfc protocol with curl and wget, and runs the commands of its page. */
class ToolsIT {
    private static final byte[] DATA = random(2_500_000);
    private static TestNode node;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void curl_uploads_downloads_and_resumes_a_file() throws Exception {
        String hash = store("Holiday Film.mp4");
        Files.createDirectory(folder.resolve("downloads"));
        run("curl", "-fsSOJ", "--output-dir", "downloads", url("/" + hash));
        assertThat(folder.resolve("downloads/holiday-film.mp4")).binaryContent().isEqualTo(DATA);

        Files.write(folder.resolve("half"), Arrays.copyOf(DATA, 1_234_567));
        run("curl", "-fsS", "-o", "half", "-C", "-", url("/dtfc/" + hash));
        assertThat(folder.resolve("half")).binaryContent().isEqualTo(DATA);
    }

    @Test
    void wget_resumes_a_download() throws Exception {
        String hash = store("film.mp4");
        Files.write(folder.resolve(hash), Arrays.copyOf(DATA, 1_234_567));
        run("wget", "-q", "-c", url("/" + hash));
        assertThat(folder.resolve(hash)).binaryContent().isEqualTo(DATA);
        run("wget", "-q", "--content-disposition", url("/dtfc/" + hash));
        assertThat(folder.resolve("film.mp4")).binaryContent().isEqualTo(DATA);
    }

    @Test
    void documented_commands_store_a_file_and_count_it_as_used() throws Exception {
        String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL,
                DocumentedCommands.blocks("reference/dtfc.md").get(0).replace("https://drive.example.org", url("")),
                "jq '{rows: [{doc: {}}, {doc: {dtfc: {\"note.txt\": .}}}]}' stub.json > docs-notes.json",
                "admin() { curl -sS -H 'Authorization: Bearer " + createToken(adminSession(node), "token")
                        + "' \"$@\"; }",
                DocumentedCommands.blocks("reference/dtfc.md").get(2));

        assertThat(out).startsWith("Hello\n{\"Tracked\":1,\"Untracked\":0,\"Removed\":0,");
        assertThat(folder.resolve("stub.json")).content().endsWith(
                "\"filename\":\"note.txt\",\"length\":6,"
                + "\"content_type\":\"text/plain; charset=utf-8\",\"stub\":true}");
    }

    /** Imports a folder of the original dtfc with the documented commands. */
    @Test
    void imports_a_dtfc_directory_with_names_and_tombstones() throws Exception {
        byte[] film = random(70_000);
        byte[] secret = "a secret".getBytes(StandardCharsets.UTF_8);
        writeDtfcFile(film, "first.mp4\nholiday-film.mp4\n");
        Files.createFile(writeDtfcFile(secret, "secret.txt\n").resolve("403"));
        Path gone = writeDtfcFile("gone".getBytes(StandardCharsets.UTF_8), "gone.txt\n");
        Files.delete(gone.resolve("data"));
        Files.createFile(gone.resolve("404"));
        DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "base='base directory'", "url=" + url(""),
                "token=" + createToken(adminSession(node), "token"),
                DocumentedCommands.blocks("reference/dtfc.md").get(1));

        run("curl", "-fsSOJ", url("/" + Sha512.of(film)));
        assertThat(folder.resolve("holiday-film.mp4")).binaryContent().isEqualTo(film);
        assertThat(run("curl", "-sS", url("/" + Sha512.of(secret)))).isEqualTo("403 Forbidden.\n");
        assertThat(node.database().texts("SELECT file_name FROM apidrive_view.objects WHERE sha512 = '"
                + Sha512.of(film) + "'")).as("as SQL shows it").contains("holiday-film.mp4");
    }

    /** Writes a file in the disk layout of dtfc, and returns its folder. */
    private Path writeDtfcFile(byte[] data, String names) throws IOException {
        Path layout = Files.createDirectories(
                folder.resolve("base directory/" + Sha512.of(data).replaceAll("(..)", "$1/")));
        Files.write(layout.resolve("data"), data);
        Files.writeString(layout.resolve("filename"), names);
        return layout;
    }

    private String store(String name) throws Exception {
        Files.write(folder.resolve("upload"), DATA);
        run("curl", "-fsS", "-T", "upload", url("/" + name.replace(" ", "%20")));
        return Sha512.of(DATA);
    }

    /** Runs a command that must succeed, and returns its output. */
    private String run(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("no_proxy", "*");
        Process process = Programs.start(builder);
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", String.join(" ", command), out).isZero();
        return out;
    }

    private static String url(String path) {
        return node.uri(path).toString();
    }
}

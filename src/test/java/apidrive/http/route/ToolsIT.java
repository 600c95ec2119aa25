package apidrive.http.route;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Programs;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses curl, wget and aria2 with every protocol. */
class ToolsIT {
    private static final byte[] DATA = random(20_000_003);
    private static final String OUT = "out.bin";
    @Shared
    private static TestNode node;
    private static String root;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        TestClient web = TestClient.of(node);
        root = storeObject(web, DATA);
        for (Reply stored : List.of(web.post("/upload", DATA), web.put("/film.bin", DATA))) {
            assertThat(stored.status()).isEqualTo(200);
        }
    }

    /** Returns the paths of the same file in each protocol. */
    static Stream<String> paths() throws Exception {
        return Stream.of("/api/drive/object/{root}", "/fetch/" + hash("SHA-1"), "/sos/blob/" + hash("SHA-1"),
                "/" + hash("SHA-512"),
                "/dtfc/" + hash("SHA-512"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/drive/object", "/sos/upload", "/up.bin", "/dtfc/up.bin"})
    void curl_uploads_a_file_intact(String path) throws Exception {
        byte[] data = random(3_000_000 + path.length());
        Files.write(folder.resolve("up.bin"), data);
        String out = path.endsWith(".bin") ? run("curl", "-fsS", "-T", "up.bin", url(path))
                : run("curl", "-fsS", "--data-binary", "@up.bin", url(path));
        String algorithm = path.contains("sos") ? "SHA-1" : "SHA-512";
        assertThat(out).contains(HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data)));
    }

    @ParameterizedTest
    @MethodSource("paths")
    void curl_downloads_and_resumes_after_being_killed(String path) throws Exception {
        run("curl", "-fsS", "-o", OUT, url(path));
        assertWhole();
        killMidway("curl", "-fsS", "-o", OUT, "--limit-rate", "2M", url(path));
        run("curl", "-fsS", "-o", OUT, "-C", "-", url(path));
        assertWhole();
    }

    @ParameterizedTest
    @MethodSource("paths")
    void wget_downloads_and_resumes_after_being_killed(String path) throws Exception {
        run("wget", "-q", "-O", OUT, url(path));
        assertWhole();
        killMidway("wget", "-q", "-O", OUT, "--limit-rate=2M", url(path));
        run("wget", "-q", "-c", "-O", OUT, url(path));
        assertWhole();
    }

    @ParameterizedTest
    @MethodSource("paths")
    void aria2_downloads_parallel_ranges_and_resumes_after_being_killed(String path) throws Exception {
        List<String> sixteen = List.of("aria2c", "-q", "--no-conf", "-x", "16", "-s", "16", "-k", "1M",
                "--auto-file-renaming=false",
                "--allow-overwrite=true", "--checksum=sha-512=" + hash("SHA-512"), "-o", OUT, url(path));
        run(sixteen.toArray(String[]::new));
        assertWhole();
        Files.delete(folder.resolve(OUT));
        List<String> slowly = new ArrayList<>(sixteen);
        slowly.addAll(1, List.of("--max-download-limit=2M", "--auto-save-interval=1", "--file-allocation=none"));
        Process process = launch(slowly.toArray(String[]::new));
        Path control = folder.resolve(OUT + ".aria2");
        Awaitility.await().until(() -> Files.exists(control));
        process.destroyForcibly().waitFor();
        assertThat(control).as("killed during the download").exists();
        List<String> resume = new ArrayList<>(sixteen);
        resume.add(1, "-c");
        run(resume.toArray(String[]::new));
        assertWhole();
        assertThat(control).doesNotExist();
    }

    private void assertWhole() {
        assertThat(folder.resolve(OUT)).binaryContent().isEqualTo(DATA);
    }

    /** Starts a download and kills it midway, leaving a partial file. */
    private void killMidway(String... command) throws Exception {
        Files.delete(folder.resolve(OUT));
        Process process = launch(command);
        Awaitility.await().pollInterval(20, TimeUnit.MILLISECONDS)
                .until(() -> Files.exists(folder.resolve(OUT)) && Files.size(folder.resolve(OUT)) > 1_000_000);
        process.destroyForcibly().waitFor();
        assertThat(folder.resolve(OUT)).as("killed in the middle")
                .satisfies(file -> assertThat(Files.size(file)).isLessThan(DATA.length));
        assertThat(Arrays.equals(Files.readAllBytes(folder.resolve(OUT)), DATA)).isFalse();
    }

    private Process launch(String... command) throws IOException {
        assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(bin -> Files.isExecutable(Path.of(bin, command[0]))),
                command[0] + " is not installed");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("no_proxy", "*");
        return Programs.start(builder);
    }

    /** Runs a command that must succeed, and returns its output. */
    private String run(String... command) throws IOException, InterruptedException {
        Process process = launch(command);
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", String.join(" ", command), out).isZero();
        return out;
    }

    private static String url(String path) {
        return node.uri(path.replace("{root}", root)).toString();
    }

    private static String hash(String algorithm) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(DATA));
    }
}

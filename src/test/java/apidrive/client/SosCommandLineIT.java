package apidrive.client;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that SOS operators know. The real nodes here form no network, like the blob servers of SOS. */
class SosCommandLineIT {
    private static final int CHUNKS = 5;
    private static final String COUNT = "SELECT count(*) FROM apidrive.chunk";

    @TempDir
    private Path folder;

    @Test
    void accepts_a_comma_separated_list_of_servers() throws Exception {
        try (TestNode one = TestNode.start(); TestNode two = TestNode.start(); TestNode three = TestNode.start()) {
            Path manifest = put(one.uri("") + "," + two.uri(""), 2);
            List.of(one, two).forEach(node -> assertThat(node.database().number(COUNT)).isEqualTo(CHUNKS));

            Cli.Run run = Cli.run("replicate", "--min-copies", 4, manifest, "--server",
                    three.uri("") + ",http://127.0.0.1:1");
            assertThat(run.code()).isEqualTo(4);
            assertThat(three.database().number(COUNT)).as("both were asked").isEqualTo(CHUNKS);
        }
    }

    @Test
    void verbose_lists_copies_and_help_lists_options() throws Exception {
        try (TestNode one = TestNode.start(); TestNode two = TestNode.start()) {
            Path manifest = put(one.uri("").toString(), 1);
            Cli.Run quiet = Cli.run("replicate", "--min-copies", 1, "--verbose", manifest);
            assertThat(quiet.err()).as("no output if no copy is missing").isEmpty();

            Cli.Run run = Cli.run("replicate", "--min-copies", 2, "-v", manifest, "--server", two.uri(""));
            assertThat(run.code()).as(run.err()).isZero();
            String[] lines = run.err().lines().filter(line -> line.startsWith("chunk ")).toArray(String[]::new);
            assertThat(lines).hasSize(CHUNKS);
            for (int order = 0; order < CHUNKS; order++) {
                assertThat(lines[order]).matches("chunk " + order + " \\([0-9a-f-]{36}\\) of file was on "
                        + one.uri("") + "; copied to " + two.uri(""));
            }
            assertThat(Cli.run("replicate", "--min-copies", 2, "-v", "-q", manifest).err()).isEmpty();
        }
        assertThat(Cli.run("replicate", "--help")).satisfies(help -> {
            assertThat(help.code()).isZero();
            assertThat(help.out()).contains("--min-copies=N", "-v, -verbose, --verbose", "--daemon=DURATION");
            assertThat(Cli.run("help", "replicate").out()).as("same as --help").isEqualTo(help.out());
        });
    }

    @Test
    void the_daemon_survives_failed_rounds_until_stopped() throws Exception {
        Map<String, String> uncached = Map.of("cache-bytes", "0");  // a cache would hide the deleted rows
        try (TestNode one = TestNode.start(uncached); TestNode two = TestNode.start(uncached)) {
            Path manifest = put(one.uri("") + "," + two.uri(""), 2);
            Path log = folder.resolve("log");
            Process daemon = Cli.process(log, "replicate", "--min-copies", 2, "--daemon", 1, manifest);
            try {
                for (int times = 0; times < 2; times++) {
                    lose(two);
                    await().untilAsserted(() -> assertThat(two.database().number(COUNT)).isEqualTo(CHUNKS));
                    int before = idleRounds(log);
                    await().untilAsserted(() -> assertThat(idleRounds(log)).isGreaterThan(before));
                }
                Path aside = Files.move(manifest, folder.resolve("aside"));
                await().untilAsserted(() -> assertThat(log).content().contains("there is no file"));
                Files.move(aside, manifest);
                lose(two);
                await().untilAsserted(() -> assertThat(two.database().number(COUNT)).isEqualTo(CHUNKS));
                assertThat(daemon.isAlive()).isTrue();
            } finally {
                daemon.destroy();
                assertThat(daemon.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)).as("SIGTERM ends it").isTrue();
            }
            assertThat(Cli.run("replicate", "--min-copies", 2, "--daemon", 0, manifest).code()).isEqualTo(2);
        }
    }

    @Test
    void replicate_without_options_mirrors_the_servers_of_sos_conf() throws Exception {
        Properties before = (Properties) System.getProperties().clone();
        try (TestNode one = TestNode.start(); TestNode two = TestNode.start()) {
            System.setProperty("HOME", folder.toString());
            TestClient.of(one).post("/blob/note", Cli.bytes(100_000, 1), "X-Author", "ada").is(200);
            TestClient.of(two).post("/blob/empty", "").is(200);
            assertThat(Cli.run("replicate", "--verbose").code()).as("no servers").isZero();

            Files.writeString(folder.resolve(".sos.conf"), "[a]\n-: " + one.uri("") + "\n[b]\n-: " + two.uri(""));
            assertThat(Cli.run("replicate", "--verbose").code()).isZero();
            assertThat(TestClient.of(two).status("GET", "/blob/note")).as("another group").isEqualTo(404);

            Files.writeString(folder.resolve(".sos.conf"), one.uri("/") + "\n" + two.uri("/sos"));
            Cli.Run run = Cli.run("replicate", "--verbose");
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.err()).contains("blob note", "blob empty");
            assertThat(TestClient.of(two).get("/blob/note").bytes()).isEqualTo(Cli.bytes(100_000, 1));
            assertThat(TestClient.of(two).get("/blob/note").header("X-Author")).isEqualTo("ada");
            assertThat(Cli.run("replicate", "-blob-server", one.uri("") + ",127.0.0.1:1").code()).isNotZero();
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void offers_version_help_flags_and_commands() {
        assertThat(Cli.run("version").out().lines()).singleElement()
                .satisfies(line -> assertThat(line).startsWith("apidrive "));
        for (String verbose : List.of("--verbose", "-v", "-verbose")) {  // the last is Go's spelling
            assertThat(Cli.run("version", verbose).out().lines()).hasSize(2).last().satisfies(line ->
                    assertThat(line).startsWith("Runs with Java " + Runtime.version() + " on "));
        }
        assertThat(Cli.run("help").out()).contains("replicate");
        assertThat(Cli.run("commands", "-l").out()).contains("replicate", "Copies chunks that have too few copies");
        assertThat(Cli.run("commands").out().lines()).isSorted()
                .contains("commands", "flags", "get", "help", "put", "replicate",
                "version");
        assertThat(Cli.run("flags").out().lines()).anyMatch(line -> line.startsWith("-h, --help\t"));
        assertThat(Cli.run("flags", "replicate").out().lines())
                .anyMatch(line -> line.startsWith("--min-copies=N\tHow many copies each"))
                .anyMatch(line -> line.matches("-v, .*verbose\tPrint on stderr .*"));
        assertThat(Cli.run("flags", "nonsense")).satisfies(run -> {
            assertThat(run.code()).isEqualTo(2);
            assertThat(run.err()).contains("there is no command 'nonsense'");
        });
        assertThat(Cli.run().code()).isEqualTo(2);
    }

    private Path put(String servers, int copies) throws Exception {
        Path file = Files.write(folder.resolve("file"), Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 1_000, 5));
        Cli.Run run = Cli.run("put", "--direct", file, "--server", servers, "--copies", copies, "--quiet");
        assertThat(run.code()).as(run.err()).isZero();
        return folder.resolve("file.apidrive");
    }

    /** Counts the rounds that found nothing to do. Any update of the manifest is complete before such a round. */
    private static int idleRounds(Path log) throws IOException {
        return Files.readString(log).split(" 0 had fewer than 2 copies", -1).length;
    }

    private static void lose(TestNode node) {
        node.database().execute("WITH gone AS (DELETE FROM apidrive.chunk) DELETE FROM apidrive.chunk_data");
    }
}

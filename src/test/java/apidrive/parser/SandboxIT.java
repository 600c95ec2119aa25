package apidrive.parser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

import apidrive.common.job.Threads;
import apidrive.parser.ParsersTest.Obedient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Debian's package bubblewrap. */
class SandboxIT {
    private static final FileSource ONE_BYTE = FileSource.of(new byte[1]);
    private static final Duration LONG = Duration.ofMinutes(5);

    private Parsers parsers = new Parsers();

    /** Prints a line when its parser process hangs, and has left a program behind. */
    public static final class StuckNode {
        public static void main(String[] arguments) throws IOException {
            Parsers parsers = new Parsers();
            run(parsers, "setsid tail -f /dev/null > /dev/null &");
            parsers.run(Obedient.class, "ask and hang", new FileSource(1, (from, to) -> {
                System.out.println("stuck");
                return new byte[1];
            }));
        }
    }

    @BeforeAll
    static void requireSandbox() {
        assumeTrue(Sandbox.failure().isEmpty(), () -> Sandbox.failure().orElseThrow());
    }

    @AfterEach
    void stop() {
        parsers.close();
    }

    @Test
    void a_decoder_reaches_neither_keys_nor_network_nor_node(@TempDir Path data) throws IOException {
        Path key = Files.writeString(data.resolve("master.key"), "secret");
        long node = ProcessHandle.current().pid();
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
             Parsers unconfined = UnconfinedParsers.create()) {
            for (String attempt : List.of("cat " + key, "touch " + data.resolve("planted"), "cat /etc/passwd",
                    "test -w " + Path.of("target/test-classes").toRealPath(), "kill -0 " + node,
                    "cat /proc/" + node + "/environ", "echo > /dev/tcp/127.0.0.1/" + port.getLocalPort())) {
                assertThat(succeeds(unconfined, attempt)).as("unconfined: " + attempt).isTrue();
                assertThat(succeeds(parsers, attempt)).as(attempt).isFalse();
            }
        }
    }

    @Test
    void a_decoder_of_root_has_no_privileges() throws IOException {
        assertThat(run(parsers, "grep CapEff /proc/self/status")).endsWith("0000000000000000");
        assertThat(succeeds(parsers, "test -w /proc/sys/kernel/core_pattern")).isFalse();
    }

    @Test
    void shows_only_programs_in_the_folders_of_the_system(@TempDir Path folder) throws IOException {
        assertThat(Sandbox.shows(Path.of("/bin/sh"))).isTrue();
        assertThat(Sandbox.shows(Files.createFile(folder.resolve("ffmpeg")))).isFalse();
    }

    @Test
    void a_process_outlives_the_thread_of_its_first_request() throws Exception {
        FutureTask<String> first = new FutureTask<>(() -> {
            run(parsers, "touch mark");
            return Path.of("/proc/thread-self").toRealPath().toString();
        });
        Threads.start("request", first);
        await().atMost(LONG).until(() -> Files.notExists(Path.of(first.get())));

        assertThat(succeeds(parsers, "test -e mark")).isTrue();
    }

    @Test
    void all_processes_end_when_their_node_is_killed() throws IOException {
        Process node = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), StuckNode.class.getName()).start();
        node.inputReader().readLine();
        List<ProcessHandle> processes = node.descendants().toList();

        node.destroyForcibly();

        assertThat(processes).isNotEmpty();
        await().atMost(LONG).until(() -> processes.stream().allMatch(one -> one.info().command().isEmpty()));
    }

    @Test
    void limits_memory_and_the_processor_time_of_each_file() throws IOException {
        parsers = new Parsers(new ParserLimits(Duration.ofSeconds(3), LONG, LONG, 1), true, 0);

        for (int file = 0; file < 5; file++) {
            parsers.run(Obedient.class, "compute for a second", ONE_BYTE);
        }

        assertThatThrownBy(() -> parsers.run(Obedient.class, "loop", ONE_BYTE)).isInstanceOf(UnreadableFile.class);
        assertThat(run(parsers, "ulimit -d")).containsOnlyDigits();
    }

    private static boolean succeeds(Parsers parsers, String command) throws UnreadableFile {
        return run(parsers, "(" + command + ") > /dev/null; echo $?").equals("0");
    }

    private static String run(Parsers parsers, String script) throws UnreadableFile {
        return new String(parsers.run(ShellTask.class, script, ONE_BYTE), UTF_8).strip();
    }
}

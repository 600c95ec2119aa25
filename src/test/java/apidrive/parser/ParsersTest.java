package apidrive.parser;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import java.util.zip.Deflater;

import apidrive.testing.LogRecorder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unconfined processes, whose ids and folders a test can see. {@link SandboxIT} has the confined ones. */
class ParsersTest {
    private static final FileSource ONE_BYTE = FileSource.of(new byte[1]);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(2);  // far more processor time than a start takes
    private static final long READ_BYTES = 4 << 20;

    private Parsers parsers = new Parsers(new ParserLimits(LONG, LONG, LONG, READ_BYTES), false, 0);

    /** Does what its argument says. */
    public static final class Obedient implements ParserTask {
        @Override
        public byte[] run(SeekableByteChannel file, String argument) throws IOException {
            Object result = switch (argument) {
                case "pid" -> ProcessHandle.current().pid();
                case "folder" -> System.getProperty("java.io.tmpdir");
                case "environment" -> String.join(" ", System.getenv().keySet());
                case "last byte" -> Channels.newInputStream(file.position(file.size() - 1)).read();
                case "read all" -> Channels.newInputStream(file).transferTo(OutputStream.nullOutputStream());
                case "refuse" -> throw new UnreadableFile("No\nthanks");
                case "heap size" -> Runtime.getRuntime().totalMemory();
                case "use 100 MiB" -> new byte[100 << 20].length;
                case "fill heap" -> new long[1 << 28];
                case "fill native memory" -> Stream.generate(Deflater::new).limit(8_000).toList().size();
                case "recurse" -> run(file, argument);
                case "loop" -> Stream.generate(Math::random).anyMatch(number -> number < 0);
                case "compute for a second" -> compute(Duration.ofSeconds(1));
                case "hang" -> new CompletableFuture<>().join();
                case "long result" -> "x".repeat(MAX_RESULT_BYTES + 1);
                case "unknown message" -> forge(99, 0);
                case "read outside" -> forge(Message.READ.ordinal(), -1);
                case "ask and hang" -> forge(Message.READ.ordinal(), 0) + run(file, "hang").length;
                default -> throw BUSY.because("a program is missing");
            };
            return result.toString().getBytes(UTF_8);
        }

        private static boolean compute(Duration time) {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long end = threads.getCurrentThreadCpuTime() + time.toNanos();
            return Stream.generate(threads::getCurrentThreadCpuTime).anyMatch(now -> now > end);
        }

        private static int forge(int message, long offset) throws IOException {
            new FileOutputStream(FileDescriptor.out).write(ByteBuffer.allocate(9).put((byte) message).putLong(offset)
                    .array());
            return message;
        }
    }

    /** Prints the folder of its parser process, and dies without any cleanup while that process hangs. */
    public static final class DyingNode {
        public static void main(String[] arguments) throws IOException {
            Parsers parsers = UnconfinedParsers.create();
            System.out.println(new String(parsers.run(Obedient.class, "folder", ONE_BYTE), UTF_8));
            parsers.run(Obedient.class, "ask and hang", new FileSource(1, (from, to) -> {
                Runtime.getRuntime().halt(0);
                return new byte[1];
            }));
        }
    }

    @AfterEach
    void stop() {
        parsers.close();
    }

    @Test
    void reuses_a_process_even_after_a_refusal() throws Exception {
        String pid = run("pid");

        assertThatThrownBy(() -> run("refuse")).isInstanceOf(UnreadableFile.class).hasMessage("No thanks");

        assertThat(run("pid")).isEqualTo(pid).isNotEqualTo(Long.toString(ProcessHandle.current().pid()));
    }

    @Test
    void a_small_machine_has_one_process_for_requests_and_jobs() throws Exception {
        try (LogRecorder log = new LogRecorder()) {
            parsers = new Parsers(ParserLimits.DEFAULT, false, -1);
            assertThat(log.lines()).anyMatch(line -> line.contains("share one process"));
        }
        Callable<String> request = () -> run("pid");
        Callable<String> job = () -> new String(parsers.runForJob(Obedient.class, "pid", ONE_BYTE), UTF_8);

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            assertThat(threads.invokeAll(List.of(request, job, request))).map(Future::resultNow)
                    .containsOnly(run("pid"));
        }
    }

    @Test
    void a_process_returns_the_memory_of_a_large_file() throws Exception {
        run("use 100 MiB");

        assertThat(Long.parseLong(run("heap size"))).isLessThan(50 << 20);
    }

    @Test
    void the_process_inherits_no_environment() throws Exception {
        assertThat(run("environment").split(" ")).doesNotContain("PATH", "HOME", "XDG_CONFIG_HOME");
    }

    @Test
    void sends_only_the_needed_blocks_and_limits_their_number() throws Exception {
        FileSource terabyte = new FileSource(1L << 40, (from, to) -> new byte[(int) (to - from)]);

        assertThat(parsers.run(Obedient.class, "last byte", terabyte)).asString().isEqualTo("0");
        assertThatThrownBy(() -> parsers.run(Obedient.class, "read all", terabyte)).isInstanceOf(UnreadableFile.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fill heap", "recurse", "long result", "unknown message", "read outside"})
    void blames_the_file_and_replaces_a_process_that_misbehaves(String misbehaviour) throws Exception {
        String pid = run("pid");

        assertThatThrownBy(() -> run(misbehaviour)).isInstanceOf(UnreadableFile.class);

        assertThat(isRunning(pid)).isFalse();
        assertThat(run("pid")).isNotEqualTo(pid);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void limits_the_memory_of_native_code() {
        assertThatThrownBy(() -> run("fill native memory")).isInstanceOf(UnreadableFile.class);
    }

    @Test
    void too_much_processor_time_is_the_fault_of_the_file() {
        parsers = new Parsers(new ParserLimits(SHORT, LONG, LONG, READ_BYTES), false, 0);

        assertThatThrownBy(() -> run("loop")).isInstanceOf(UnreadableFile.class);
    }

    @Test
    void too_much_real_time_is_a_temporary_failure() {
        parsers = new Parsers(new ParserLimits(LONG, SHORT, LONG, READ_BYTES), false, 0);

        assertThatThrownBy(() -> run("hang")).matches(BUSY::matches);
    }

    @Test
    void failures_of_a_store_or_a_program_are_temporary() {
        FileSource lost = new FileSource(1, (from, to) -> {
            throw STORE_UNAVAILABLE.because("it is switched off");
        });

        assertThatThrownBy(() -> parsers.run(Obedient.class, "read all", lost)).matches(STORE_UNAVAILABLE::matches);
        assertThatThrownBy(() -> run("missing program")).matches(BUSY::matches);
    }

    @Test
    void a_shutdown_is_a_temporary_failure_and_leaves_no_folder() throws Exception {
        Path folder = Path.of(run("folder"));
        FileSource stopping = new FileSource(1, (from, to) -> {
            parsers.close();
            return new byte[1];
        });

        assertThatThrownBy(() -> parsers.run(Obedient.class, "read all", stopping)).matches(BUSY::matches);
        await().atMost(LONG).until(() -> Files.notExists(folder));
    }

    @Test
    void an_idle_process_ends() throws Exception {
        parsers = new Parsers(new ParserLimits(LONG, LONG, Duration.ZERO, READ_BYTES), false, 0);
        String pid = run("pid");

        await().atMost(LONG).until(() -> !isRunning(pid));

        assertThat(run("pid")).isNotEqualTo(pid);
    }

    @Test
    void a_busy_process_ends_when_its_node_dies() throws Exception {
        Process node = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), DyingNode.class.getName()).start();
        Path folder = Path.of(node.inputReader().readLine());

        await().atMost(LONG).until(() -> Files.notExists(folder));
    }

    @Test
    void a_request_does_not_wait_for_a_job() throws Exception {
        FileSource requestMeanwhile = new FileSource(1, (from, to) -> {
            assertThatCode(() -> run("pid")).doesNotThrowAnyException();
            return new byte[1];
        });

        assertThat(parsers.runForJob(Obedient.class, "read all", requestMeanwhile)).asString().isEqualTo("1");
    }

    private String run(String argument) throws UnreadableFile {
        return new String(parsers.run(Obedient.class, argument, ONE_BYTE), UTF_8);
    }

    private static boolean isRunning(String pid) {
        return ProcessHandle.of(Long.parseLong(pid)).isPresent();
    }
}

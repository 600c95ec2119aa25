package apidrive.common.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;

import apidrive.testing.Programs;
import org.junit.jupiter.api.Test;

/** Watches the collections of another JVM, because this one is never idle. */
class IdleMemoryTest {
    /** Java logs one as {@code Pause Full (System.gc()) 203M->1M(8M)}; the last number is the size of the heap. */
    private static final Pattern RELEASE = Pattern.compile("System\\.gc.*\\((\\d+)M\\)");

    /** Twice fills 200 MiB, drops them, and then rests for five steps. */
    static final class Server {
        static void main() {
            IdleMemory job = new IdleMemory();
            for (int burst = 0; burst < 2; burst++) {
                work();
                for (int step = 0; step < 5; step++) {
                    job.step(Instant.EPOCH);
                }
            }
        }

        private static void work() {
            Reference.reachabilityFence(new byte[200 << 20]);
        }
    }

    @Test
    void the_heap_shrinks_once_after_each_burst_of_work() throws Exception {
        Process server = Programs.start(new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseG1GC", "-Xmx512m",
                "-Xlog:gc", "-cp", System.getProperty("java.class.path"), Server.class.getName()));
        String log = new String(server.getInputStream().readAllBytes(), UTF_8);

        assertThat(server.waitFor()).isZero();
        assertThat(RELEASE.matcher(log).results().map(release -> Integer.parseInt(release.group(1)))).as(log)
                .hasSize(2).allMatch(heapMib -> heapMib < 50);
    }
}

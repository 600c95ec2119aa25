package apidrive.chunk;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

class OffHeapBudgetTest {
    @Test
    void a_buffer_counts_until_it_is_garbage_collected() {
        OffHeapBudget budget = new OffHeapBudget(1_000);
        Optional<ByteBuffer> taken = budget.allocate(600);
        ByteBuffer sent = taken.orElseThrow().asReadOnlyBuffer().slice(100, 10);
        taken = Optional.empty();
        System.gc();
        assertThat(budget.allocate(600)).as("while a slice is in use: " + sent).isEmpty();
        assertThat(budget.allocate(400)).isPresent();
        assertThat(sent.isReadOnly()).isTrue();

        sent = null;
        await().until(() -> {
            System.gc();
            return budget.allocate(600).isPresent();
        });
    }

    @Test
    void stops_allocating_at_the_direct_memory_limit() throws Exception {
        Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:MaxDirectMemorySize=1m", "-cp", System.getProperty("java.class.path"), Small.class.getName())
                .inheritIO().start();
        assertThat(java.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(java.exitValue()).isZero();
    }

    /** Exits with 0 if a buffer above the JVM's limit is refused, and so is the next small one. */
    static final class Small {
        public static void main(String[] arguments) {
            OffHeapBudget budget = new OffHeapBudget(10 << 20);
            boolean within = budget.allocate(1 << 10).isPresent();
            boolean over = budget.allocate(2 << 20).isPresent();
            boolean after = budget.allocate(1 << 10).isPresent();
            System.exit(within && !over && !after ? 0 : 1);
        }
    }
}

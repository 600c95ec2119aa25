package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainMemoryTest {
    private static final long QUARTER_OF_1_GIB = 256L << 20;
    private static final long QUARTER_OF_64_GIB = 16L << 30;

    @Test
    void a_large_machine_gets_the_heap_for_an_office() {
        assertThat(MainMemory.options(_ -> false, QUARTER_OF_64_GIB, 16))
                .contains("-Xmx2048m", "-XX:+UseG1GC", "-XX:MaxNewSize=256m");
    }

    @Test
    void a_small_machine_keeps_its_quarter_and_gets_the_serial_collector() {
        assertThat(MainMemory.options(_ -> false, QUARTER_OF_1_GIB, 4)).contains("-XX:+UseSerialGC")
                .noneMatch(option -> option.startsWith("-Xmx"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MaxHeapSize", "MaxRAMPercentage"})
    void the_operators_heap_stays(String given) {
        assertThat(MainMemory.options(given::equals, QUARTER_OF_64_GIB, 2)).contains("-XX:MaxNewSize=96m")
                .noneMatch(option -> option.startsWith("-Xmx"));
    }

    /** The JVM of the tests is started with a collector, as a restarted one is. */
    @Test
    void a_tuned_jvm_is_left_alone() {
        assertThat(MainMemory.options()).isEmpty();
    }
}

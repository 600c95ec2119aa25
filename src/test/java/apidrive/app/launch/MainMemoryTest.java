package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainMemoryTest {
    private static final long QUARTER_OF_1_GIB = 256L << 20;
    private static final long QUARTER_OF_64_GIB = 16L << 30;

    @Test
    void a_large_machine_gets_the_heap_for_an_office() {
        assertThat(MainMemory.options(List.of("-Dname=value"), QUARTER_OF_64_GIB, 16))
                .contains("-Xmx2048m", "-XX:+UseG1GC", "-XX:MaxNewSize=256m");
    }

    @Test
    void a_small_machine_keeps_its_quarter_and_gets_the_serial_collector() {
        assertThat(MainMemory.options(List.of(), QUARTER_OF_1_GIB, 4)).contains("-XX:+UseSerialGC")
                .noneMatch(option -> option.startsWith("-Xmx"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx16g", "-XX:MaxHeapSize=16g", "-XX:MaxRAMPercentage=25"})
    void the_operators_heap_stays(String given) {
        assertThat(MainMemory.options(List.of(given), QUARTER_OF_64_GIB, 2)).contains("-XX:MaxNewSize=96m")
                .noneMatch(option -> option.startsWith("-Xmx"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseZGC", "-XX:-UseG1GC", "-Xms4g", "-XX:InitialHeapSize=4g", "-Xmn1g",
        "-XX:NewRatio=3", "-agentlib:jdwp=transport=dt_socket", "-Dcom.sun.management.jmxremote.port=9010"})
    void a_tuned_or_watched_jvm_is_left_alone(String given) {
        assertThat(MainMemory.options(List.of(given), QUARTER_OF_64_GIB, 2)).isEmpty();
    }

    @Test
    void the_second_jvm_does_not_restart() {
        List<String> added = MainMemory.options(List.of(), QUARTER_OF_64_GIB, 2);

        assertThat(MainMemory.options(added, QUARTER_OF_64_GIB, 2)).isEmpty();
    }
}

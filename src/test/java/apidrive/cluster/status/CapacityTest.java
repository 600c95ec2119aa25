package apidrive.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import apidrive.chunk.Slots;
import apidrive.common.wire.Chunk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTest {
    @ParameterizedTest
    @CsvSource({"0, 2, 0", "30, 2, 30", "30 0, 2, 30", "30 30 30, 2, 30", "30 30 30 30, 2, 40", "30 900, 2, 30",
        "30 900, 1, 465", "30 30 900, 2, 30", "30 30 30 900, 2, 45", "30 900 900, 2, 610", "30 900 900, 8, 30"})
    void counts_only_the_slots_that_a_quorum_can_use(String nodes, int ack, long chunks) {
        List<Slots> empty = Stream.of(nodes.split(" ")).map(total -> new Slots(Long.parseLong(total), 0)).toList();
        long bytes = chunks * Chunk.MAX_BYTES;

        assertThat(Capacity.of(empty, 3, ack)).isEqualTo(new Capacity(bytes, bytes));
    }

    @Test
    void nothing_is_free_when_too_few_nodes_have_room() {
        Slots full = new Slots(30, 30);
        Slots empty = new Slots(30, 0);

        assertThat(Capacity.of(List.of(full, full, empty), 3, 2).free()).isZero();
        assertThat(Capacity.of(List.of(full, empty, empty), 3, 2).free()).isPositive();
    }
}

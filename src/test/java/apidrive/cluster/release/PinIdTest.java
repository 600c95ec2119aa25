package apidrive.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class PinIdTest {
    private static final NodeId OWNER = NodeId.of(new byte[32]);

    @Test
    void pins_are_unique_and_identify_their_owner() {
        Set<UUID> created = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            UUID pin = PinId.create(OWNER);
            assertThat(pin.version()).isEqualTo(8);
            assertThat(pin.variant()).isEqualTo(2);
            assertThat(PinId.isOwnedBy(pin, OWNER)).isTrue();
            created.add(pin);
        }
        assertThat(created).hasSize(10_000);
        assertThat(PinId.isOwnedBy(UUID.randomUUID(), OWNER)).isFalse();
    }

    @Test
    void the_pins_of_later_seconds_sort_later() {
        assertThat(IntStream.range(0, 1 << 16).mapToObj(second -> at(second).toString()).toList()).isSorted();
    }

    @Test
    void any_clock_gives_a_valid_pin_with_46_random_bits() {
        for (long second : new long[] {Instant.MIN.getEpochSecond(), -1, 1 << 16, Instant.MAX.getEpochSecond()}) {
            UUID first = at(second);
            long changedBits = IntStream.range(0, 100).mapToLong(_ -> at(second).getLeastSignificantBits())
                    .reduce(0, (changed, bits) -> changed | (bits ^ first.getLeastSignificantBits()));

            assertThat(first.variant()).isEqualTo(2);
            assertThat(Long.bitCount(changedBits)).isEqualTo(46);
        }
    }

    private static UUID at(long second) {
        return PinId.create(OWNER, Instant.ofEpochSecond(second));
    }
}

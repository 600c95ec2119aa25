package apidrive.directory.features.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

import org.junit.jupiter.api.Test;

class StoreUsageTest {
    @Test
    void tolerates_only_a_hundredth_of_the_free_room() {
        assertThat(usage(2_000, 1_000).isCloseTo(usage(2_010, 1_000))).isTrue();
        assertThat(usage(2_000, 1_000).isCloseTo(usage(2_011, 1_000))).isFalse();
        assertThat(usage(2_000, 2_000).isCloseTo(usage(2_001, 2_000))).isFalse();
        assertThat(usage(2_000, 1_000).isCloseTo(usage(2_000, 1_001))).isFalse();
    }

    private static StoreUsage usage(long capacity, long used) {
        return new StoreUsage(Optional.of(capacity), used);
    }
}

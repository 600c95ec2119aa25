package apidrive.common.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.batch.FairQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GateLimitsTest {
    private static final long MIB = 1 << 20;
    private static final long CACHE = 64 * MIB;

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 8", "16, 8", "128, 200"})
    void all_places_and_all_other_memory_together_fit_the_heap(int processors, int connections) {
        for (long heap = 1_024 * MIB; heap <= 65_536 * MIB; heap += 16 * MIB) {
            GateLimits limits = new GateLimits(heap, CACHE, processors, connections);

            assertThat(bytesOfPlaces(limits) + limits.waitingBytes() + limits.connectionBytes() + limits.zipBytes()
                    + CACHE + GateLimits.NODE_BYTES).as("%s", limits).isLessThanOrEqualTo(heap);
        }
    }

    @Test
    void all_places_their_queues_and_the_cache_fit_a_small_heap() {
        for (long heap = 256 * MIB; heap < 1_024 * MIB; heap += 16 * MIB) {
            GateLimits limits = new GateLimits(heap, CACHE, 64, 8);

            assertThat(bytesOfPlaces(limits) + limits.waitingBytes() + CACHE).as("%s", limits).isLessThan(heap);
        }
    }

    @Test
    void with_two_gibibytes_an_office_watches_a_video_beside_100_other_transfers() {
        GateLimits limits = new GateLimits(2_048 * MIB, CACHE, 4, 8);
        FairQueue transfers = new FairQueue(limits.places(RequestClass.TRANSFER), limits.queueLength());

        IntStream.range(0, 300).forEach(number -> transfers.enter(number < 100 ? "account " + number : "office"));

        assertThat(transfers.waiting()).isZero();
    }

    @Test
    void heavy_requests_leave_half_of_the_connections_to_others() {
        assertThat(new GateLimits(65_536 * MIB, CACHE, 64, 8).places(RequestClass.HEAVY)).isEqualTo(4);
        assertThat(new GateLimits(65_536 * MIB, CACHE, 8, 200).places(RequestClass.HEAVY)).isEqualTo(16);
    }

    private static long bytesOfPlaces(GateLimits limits) {
        return Stream.of(RequestClass.values()).mapToLong(type -> (long) limits.places(type) * type.heapBytes()).sum();
    }
}

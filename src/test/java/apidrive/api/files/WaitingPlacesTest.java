package apidrive.api.files;

import static apidrive.common.problem.Problem.BUSY;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import apidrive.common.batch.FixedClient;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class WaitingPlacesTest {
    private final WaitingPlaces places = new WaitingPlaces(16);

    @Test
    void greedy_addresses_leave_one_place_for_each_of_the_next() {
        assertThat(IntStream.range(0, 9).map(address -> acquireAll("address " + address)))
                .containsExactly(13, 4, 2, 1, 1, 1, 1, 1, 0);
    }

    private int acquireAll(String address) {
        for (int count = 0; true; count++) {
            try {
                places.acquire(Optional.of(new FixedClient(address, "credential " + count, Duration.ZERO, Set.of())));
            } catch (ProblemException e) {
                assertThat(e.problem()).isEqualTo(BUSY);
                return count;
            }
        }
    }
}

package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;

class ReservationTest {
    @Test
    void counts_the_bytes_until_the_balance_includes_them() throws IOException {
        List<String> steps = new ArrayList<>();
        Reservation reserved = new Reservation(Optional.of(new Reservation.Counter() {
            @Override
            public void add(long bytes) {
                steps.add("add " + bytes);
            }

            @Override
            public void subtract(long bytes) {
                steps.add("subtract " + bytes);
            }

            @Override
            public void refresh() {
                steps.add("refresh");
            }
        }));
        reserved.count(new ByteArrayInputStream(new byte[3])).readAllBytes();

        reserved.settle();

        assertThat(steps).containsExactly("add 3", "refresh", "subtract 3");
    }
}

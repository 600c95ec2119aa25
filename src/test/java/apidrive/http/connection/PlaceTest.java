package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.common.gate.GateLimits;
import apidrive.common.gate.RequestClass;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class PlaceTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final GateLimits limits = new GateLimits(256 << 20, 0, 2, 10);
    private final Gate gate = new Gate(limits, new SimpleMeterRegistry());

    @Test
    void slow_light_requests_make_room_for_the_next() {
        List<Place> slow = fill(RequestClass.LIGHT);
        Place next = enter(RequestClass.LIGHT, "bystander");

        slow.forEach(place -> place.becomeTransferIfSlow(0));
        slow.forEach(place -> place.becomeTransferIfSlow(SECOND - 1));
        assertThat(next.isHeld()).isFalse();
        slow.forEach(place -> place.becomeTransferIfSlow(SECOND));

        assertThat(next.isHeld()).isTrue();
        assertThat(slow).allMatch(place -> place.isIn(RequestClass.TRANSFER) && place.isHeld());
    }

    @Test
    void a_slow_request_keeps_its_place_until_a_transfer_ends() {
        List<Place> transfers = fill(RequestClass.TRANSFER);
        Place slow = enter(RequestClass.LIGHT, "slow");

        slow.becomeTransferIfSlow(0);
        slow.becomeTransferIfSlow(SECOND);
        assertThat(slow.isIn(RequestClass.LIGHT) && slow.isHeld()).isTrue();
        transfers.get(0).leave();
        slow.becomeTransferIfSlow(2 * SECOND);

        assertThat(slow.isIn(RequestClass.TRANSFER) && slow.isHeld()).isTrue();
    }

    private List<Place> fill(RequestClass type) {
        return IntStream.range(0, limits.places(type)).mapToObj(client -> enter(type, "client " + client)).toList();
    }

    private Place enter(RequestClass type, String client) {
        Place place = new Place(gate, new Sender(client, Optional.empty()), null, Duration.ofMinutes(1));
        place.enter(type);
        return place;
    }
}

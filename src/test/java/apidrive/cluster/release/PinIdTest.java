package apidrive.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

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
}

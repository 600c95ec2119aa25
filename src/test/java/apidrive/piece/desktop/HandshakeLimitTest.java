package apidrive.piece.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.stream.IntStream;

import com.google.common.net.InetAddresses;
import org.junit.jupiter.api.Test;

class HandshakeLimitTest {
    private final HandshakeLimit limit = new HandshakeLimit();

    @Test
    void only_an_address_whose_handshake_has_failed_must_wait_for_the_next() {
        InetAddress failing = InetAddresses.forString("127.0.0.2");

        limit.noteFailure(failing);

        assertThat(beginsTwentyAtOnce(failing)).isFalse();
        assertThat(beginsTwentyAtOnce(InetAddresses.forString("127.0.0.3"))).isTrue();
        assertThat(limit.awaitTls(failing, Duration.ofMinutes(1))).isTrue();
    }

    private boolean beginsTwentyAtOnce(InetAddress address) {
        return IntStream.range(0, 20).allMatch(_ -> limit.awaitTls(address, Duration.ZERO));
    }
}

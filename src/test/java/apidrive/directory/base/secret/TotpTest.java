package apidrive.directory.base.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;

import org.junit.jupiter.api.Test;

/** The key and the codes are from RFC 6238, appendix B. */
class TotpTest {
    private static final Totp APP = new Totp("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
    private static final Instant NOW = Instant.ofEpochSecond(1_111_111_109);

    @Test
    void gives_the_codes_of_the_rfc() {
        assertThat(APP.code(NOW)).isEqualTo("081804");
        assertThat(APP.code(Instant.ofEpochSecond(20_000_000_000L))).isEqualTo("353130");
    }

    @Test
    void accepts_a_clock_that_is_one_step_off() {
        assertThat(APP.stepOf("081804", NOW.plusSeconds(30))).hasValue(37_037_036);
        assertThat(APP.stepOf("081804", NOW.minusSeconds(30))).isPresent();
        assertThat(APP.stepOf("081804", NOW.plusSeconds(60))).isEmpty();
        assertThat(APP.stepOf("081804", NOW.minusSeconds(60))).isEmpty();
    }
}

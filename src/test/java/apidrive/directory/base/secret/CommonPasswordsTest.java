package apidrive.directory.base.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class CommonPasswordsTest {
    @Test
    @MaxProcessorTime(seconds = 30)
    void a_huge_name_does_not_hold_up_the_check() {
        List<String> known = List.of("aΣ" + "1".repeat(500_000) + "Σ", "kwyjibozlotnik");

        assertThat(CommonPasswords.includes("kwyjibozlotnik", known)).isTrue();
    }
}

package apidrive.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

class ZipSelectionsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final ZipSelections selections = new ZipSelections();

    @Test
    void an_address_that_floods_loses_only_its_own_oldest_selections() {
        String adas = selections.add("ada", new byte[1 << 20], NOON);
        List<String> flood =
                Stream.generate(() -> selections.add("mallory", new byte[1 << 19], NOON)).limit(40).toList();

        assertThat(selections.find(adas, NOON)).isPresent();
        assertThat(selections.find(flood.get(0), NOON)).isEmpty();
        assertThat(selections.find(flood.get(39), NOON)).isPresent();
    }

    @Test
    void a_selection_expires_after_its_lifetime() {
        String id = selections.add("ada", new byte[1], NOON);

        assertThat(selections.find(id, NOON.plus(ZipSelections.LIFETIME))).isPresent();
        assertThat(selections.find(id, NOON.plus(ZipSelections.LIFETIME).plusSeconds(1))).isEmpty();
    }
}

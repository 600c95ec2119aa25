package apidrive.directory.files.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;

import org.junit.jupiter.api.Test;

class SizeOverTimeTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final SizeOverTime sizes = new SizeOverTime();

    @Test
    void a_replacement_at_one_moment_is_no_peak() {
        sizes.add(NOON.plusSeconds(1), 3);
        sizes.add(NOON, 4);
        sizes.add(NOON.plusSeconds(1), -4);

        assertThat(sizes.peak()).isEqualTo(new SizeOverTime.Peak(4, Optional.of(NOON.plusSeconds(1))));
    }

    @Test
    void finds_the_peak_among_more_moments_than_it_keeps() {
        int files = 2 * SizeOverTime.MAX_MOMENTS;
        Instant deleted = NOON.plusSeconds(files + 60);
        for (int file = 0; file < files; file++) {
            sizes.add(NOON.plusSeconds(file), 1);
            sizes.add(deleted, -1);
        }

        assertThat(sizes.peak().bytes()).isEqualTo(files);
        assertThat(sizes.peak().until().orElseThrow()).isBetween(deleted, deleted.plusSeconds(60));
    }
}

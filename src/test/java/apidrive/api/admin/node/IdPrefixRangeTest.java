package apidrive.api.admin.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdPrefixRangeTest {
    @Test
    void contains_exactly_the_ids_with_the_prefix() {
        IdPrefixRange range = IdPrefixRange.of("4D31-").orElseThrow();

        assertThat(range.after().toString()).isEqualTo("4d30ffff-ffff-ffff-ffff-ffffffffffff");
        assertThat(range.last().toString()).isEqualTo("4d31ffff-ffff-ffff-ffff-ffffffffffff");
    }

    @Test
    void a_complete_id_matches_only_itself() {
        IdPrefixRange range = IdPrefixRange.of("{80000000-0000-8000-8000-000000000000}").orElseThrow();

        assertThat(range.after().toString()).isEqualTo("80000000-0000-8000-7fff-ffffffffffff");
        assertThat(range.last().toString()).isEqualTo("80000000-0000-8000-8000-000000000000");
    }

    @Test
    void an_empty_prefix_matches_all_ids() {
        IdPrefixRange range = IdPrefixRange.of(" ").orElseThrow();

        assertThat(range.after().toString()).isEqualTo("00000000-0000-0000-0000-000000000000");
        assertThat(range.last().toString()).isEqualTo("ffffffff-ffff-ffff-ffff-ffffffffffff");
    }

    @Test
    void rejects_text_that_is_not_an_id_prefix() {
        assertThat(IdPrefixRange.of("4x")).isEmpty();
        assertThat(IdPrefixRange.of("0".repeat(33))).isEmpty();
    }
}

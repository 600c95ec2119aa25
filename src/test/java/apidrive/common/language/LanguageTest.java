package apidrive.common.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

class LanguageTest {
    private static final String DAYS = "{days, plural, one {# day} other {# days}}";
    private static final Language GERMAN = Language.of("de").orElseThrow();

    @Test
    void chooses_the_plural_form_and_formats_the_number() {
        assertThat(GERMAN.translate(DAYS, Map.of("days", 1))).isEqualTo("1 Tag");
        assertThat(GERMAN.translate(DAYS, Map.of("days", 1_200))).isEqualTo("1.200 Tage");
        assertThat(Language.ENGLISH.translate(DAYS, Map.of("days", 1_200))).isEqualTo("1,200 days");
    }

    @Test
    void a_message_without_a_translation_stays_english() {
        assertThat(GERMAN.translate("Hello, {name}.", Map.of("name", "Mara"))).isEqualTo("Hello, Mara.");
    }

    @Test
    void a_value_is_never_read_as_a_placeholder() {
        assertThat(GERMAN.translate("{one} {other}", Map.of("one", "{other} $1 \\", "other", "#")))
                .isEqualTo("{other} $1 \\ #");
    }

    @Test
    void only_the_code_of_a_catalogue_names_a_language() {
        assertThat(Language.all()).extracting(Language::code).contains("de", "en", "fr");
        assertThat(Language.of("zu")).isEmpty();
        assertThat(Language.of("../../api/node/openapi")).isEmpty();
    }
}

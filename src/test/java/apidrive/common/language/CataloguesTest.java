package apidrive.common.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.wire.Format;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The catalogues agree with the code. {@link #RENEW} adds new messages to them, and removes the unused ones. */
class CataloguesTest {
    private static final String WRITE = "apidrive-test.write";
    private static final String RENEW = "mvn test -Dtest=CataloguesTest -D" + WRITE + "=true";
    private static final Path FOLDER = Path.of("src/main/resources/apidrive/common/language");
    private static final Pattern CONTEXT = Pattern.compile("^[a-z ]+\\|");
    private static final Pattern PLURAL = Pattern.compile("\\{(\\w+), plural, one \\{((?:[^{}]|\\{\\w+})*)}"
            + "(?: (?:two|few|many) \\{(?:[^{}]|\\{\\w+})*})* other \\{((?:[^{}]|\\{\\w+})*)}}");
    private static final Pattern PLACEHOLDER_OR_TAG = Pattern.compile("\\{\\w+}|</?\\w+>|[{}]");

    private static SourceMessages source;

    @BeforeAll
    static void readSource() throws IOException {
        source = new SourceMessages();
        if (Boolean.getBoolean(WRITE)) {
            for (Language language : Language.all()) {
                Map<String, Object> known = read(language.code());
                write(language.code(), message -> language.equals(Language.ENGLISH) ? english(message)
                        : (String) known.getOrDefault(message, ""));
            }
        }
    }

    @Test
    void each_message_is_a_literal() {
        assertThat(source.withComputedMessage).isEmpty();
    }

    @Test
    void the_english_catalogue_has_the_messages_of_the_code() throws IOException {
        assertThat(read("en")).as("renew it with: " + RENEW).isEqualTo(
                source.messages.stream().collect(Collectors.toMap(message -> message, CataloguesTest::english)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"de", "fr"})
    void the_shipped_languages_are_complete(String code) throws IOException {
        Map<String, Object> catalogue = read(code);

        assertThat(source.messages).filteredOn(message -> catalogue.getOrDefault(message, "").equals(""))
                .as("not translated").isEmpty();
        assertThat(catalogue.keySet()).as("remove unused messages with: " + RENEW).isSubsetOf(source.messages);
    }

    @Test
    void a_translation_has_the_placeholders_and_tags_of_its_message() {
        assertThat(source.messages).allSatisfy(message -> assertThat(placeholders(message)).doesNotContain("{", "}"));
        for (Language language : Language.all()) {
            language.translations().forEach((message, text) ->
                    assertThat(placeholders(text)).as(text).isEqualTo(placeholders(message)));
        }
    }

    @Test
    void no_message_has_a_word_that_only_operators_know() {
        assertThat(source.messages).allSatisfy(message ->
                assertThat(UnknownWords.in(message.replaceAll("\\{\\w+", ""))).as(message).isEmpty());
    }

    @Test
    void no_message_names_the_product_instead_of_the_drive() {
        assertThat(source.messages).noneMatch(message -> message.contains("API Drive"));
    }

    /** Also returns each brace that is not part of a placeholder or of a plural. */
    private static Set<String> placeholders(String text) {
        return PLACEHOLDER_OR_TAG.matcher(PLURAL.matcher(text).replaceAll("{$1} $2 $3")).results()
                .map(MatchResult::group).collect(Collectors.toSet());
    }

    private static String english(String message) {
        return CONTEXT.matcher(message).replaceFirst("");
    }

    private static Map<String, Object> read(String code) throws IOException {
        return Format.parseJson(Files.readString(FOLDER.resolve(code + ".json"))).members();
    }

    /** Writes one message a line, with the indentation that Weblate uses. */
    private static void write(String code, UnaryOperator<String> translation) throws IOException {
        Files.writeString(FOLDER.resolve(code + ".json"), source.messages.stream()
                .map(message -> "    " + quoted(message) + ": " + quoted(translation.apply(message)))
                .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
    }

    private static String quoted(String text) {
        String array = Format.toJson(List.of(text));
        return array.substring(1, array.length() - 1);
    }
}

package apidrive.directory.files.index.words;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.testing.MaxProcessorTime;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PostgreSQL must propose each text that has a passage. */
class PassageTest {
    private static final TestDatabase DATABASE = TestDatabase.empty();

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Two Invoices, one RE\u0301SUME\u0301 | résumé invoice | Two [Invoices], one [RE\u0301SUME\u0301]
            Two invoices                  | "invoice"       |
            the annual   report           | "annual report" | the [annual report]
            the report, annual            | "annual report" |
            see INV-2026/42 now           | inv-2026-42     | see [INV-2026/42] now
            don’t stop                    | don't           | [don’t] stop
            Ver\u00adtrag                 | vertrag         | [Ver\u00adtrag]
            今年的财务报告很好            | 财务报告        | 今年的[财务报告]很好
            今年的财务报告很好            | 好 年           | 今[年]的财务报告很[好]
            财务和务报和报告              | 财务报告        |
            使用Java编程                  | 用java编        | 使[用Java编]程
            ｶﾞｲﾄﾞです                       | ガイド          | [ｶﾞｲﾄﾞ]です
            サーバー2台とユーザーID       | サーバー id     | [サーバー]2台とユーザー[ID]
            ฉันรักภาษาไทย                   | ภาษา            | ฉันรัก[ภาษา]ไทย
            हिन्दी भाषा                      | भाषा             | हिन्दी [भाषा]
            """)
    void marks_the_words_of_the_query(String text, String query, String expected) {
        assertThat(passage(text, query)).isEqualTo(Optional.ofNullable(expected));
        assertThat(isProposed(text, query)).isEqualTo(expected != null);
    }

    @Test
    @MaxProcessorTime(seconds = 20)
    void many_spellings_of_a_word_take_no_longer_than_one() {
        String spellings = Stream.of("oOöÖòÒóÓôÔ".split(""))
                .flatMap(letter -> Stream.of(".,;:!+=#".split("")).map(letter::concat)).collect(joining(" "));

        assertThat(Passage.find("o ".repeat(2_000_000) + "zebra", Terms.parse(spellings + " zebra"))).isPresent();
    }

    @Test
    void shows_the_place_where_the_words_are_together() {
        String filler = "and so on ".repeat(20_000);
        String text = "apple " + filler + "pear and apple " + filler;

        assertThat(passage(text, "apple pear").orElseThrow()).startsWith("…").endsWith("…")
                .contains("on [pear] and [apple] and").hasSizeLessThan(240);
        assertThat(isProposed(text, "\"pear and apple\"")).isTrue();
    }

    @Test
    void postgresql_accepts_the_words_of_any_text() {
        IntStream.rangeClosed(0, 4).forEach(part -> assertThat(isProposed("needle " + IntStream
                .range(1 + part * 40_000, 1 + (part + 1) * 40_000).mapToObj(Character::toString)
                .collect(Collectors.joining(" ")), "needle")).isTrue());
        String numbers = IntStream.range(0, 200_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));

        assertThat(List.of(numbers, "ﷺ".repeat(1_000), "a" + "\u0301\u0316".repeat(400_000)))
                .allMatch(text -> isProposed("needle " + text, "needle"));
    }

    private static Optional<String> passage(String text, String query) {
        return Passage.find(text, Terms.parse(query)).map(found -> found.parts().stream()
                .map(part -> part.isMatch() ? "[" + part.text() + "]" : part.text()).collect(Collectors.joining()));
    }

    private static boolean isProposed(String text, String query) {
        Terms terms = Terms.parse(query);
        String tsquery = terms.allWordsQuery() + terms.phrasesQuery().map(" & (%s)"::formatted).orElse("");
        return new Database(DATABASE.superuser()).first("SELECT ?::tsvector @@ ?::tsquery", row -> row.getBoolean(1),
                Lexemes.vector(text), tsquery).orElseThrow();
    }
}

package apidrive.parser.text;

import static apidrive.parser.text.TestDocuments.pdf;
import static apidrive.parser.text.TextFormat.HTML;
import static apidrive.parser.text.TextFormat.PDF;
import static apidrive.parser.text.TextFormat.PLAIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.Random;

import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain text, HTML and PDF. */
class TextTaskTest extends TextFixture {
    @ParameterizedTest
    @CsvSource({"README, application/octet-stream, PLAIN", "Main.JAVA, application/octet-stream, PLAIN",
        "list.csv, application/vnd.ms-excel, PLAIN", "page, Text/HTML; charset=utf-8, HTML",
        "plan.docx, application/zip, OFFICE", "scan, application/pdf, PDF", "cat.jpg, image/jpeg,",
        "3fa9c1, application/octet-stream,"})
    void the_format_follows_the_name_and_then_the_type(String name, String type, TextFormat format) {
        assertThat(TextFormat.of(name, type)).isEqualTo(Optional.ofNullable(format));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
    void recognizes_the_encoding_of_plain_text(String charset) throws IOException {
        assertThat(textOf(PLAIN, "Résumé\t5 €\r\n  next".getBytes(charset))).isEqualTo("Résumé\t5 €\n  next");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows-1252 | Grüße
            windows-1252 | proclamâmes
            windows-1252 | São João não é
            windows-1250 | Faktura za usługi, płatność w ciągu 14 dni
            ISO-8859-2   | Zażółć gęślą jaźń, proszę o płatność
            windows-1251 | Счёт за электричество, январь
            KOI8-R       | Счёт за электричество, январь
            ISO-8859-7   | Λογαριασμός ρεύματος για τον Ιανουάριο
            Shift_JIS    | 電気料金の請求書です。
            GBK          | 这是一月份的电费账单。
            UTF-16BE     | Plain words only
            """)
    void guesses_older_encodings_also_after_a_long_plain_beginning(String charset, String line) throws IOException {
        String late = "id;name\n".repeat(20_000) + line;

        assertThat(textOf(PLAIN, line.getBytes(charset))).isEqualTo(line);
        assertThat(textOf(PLAIN, late.getBytes(charset)).lines().toList().getLast()).isEqualTo(line);
    }

    @Test
    void drops_the_byte_order_mark_and_control_characters() throws IOException {
        String line = "a".repeat(200);

        assertThat(textOf(PLAIN, ("\uFEFF" + line + "\0\u001b").getBytes(UTF_8))).isEqualTo(line);
        assertThat(textOf(PLAIN, new byte[0])).isEmpty();
    }

    @Test
    void cuts_a_long_text_between_two_characters() throws IOException {
        ExtractedText cut = extract(PLAIN, ("a" + "😀".repeat(ExtractedText.MAX_LENGTH)).getBytes(UTF_8));

        assertThat(cut.text()).hasSize(ExtractedText.MAX_LENGTH - 1).endsWith("😀");
        assertThat(cut.isComplete()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, binary", "HTML, binary", "PDF, damaged", "OFFICE, damaged"})
    void refuses_random_bytes_in_each_format(TextFormat format, String reason) {
        byte[] noise = new byte[10_000];
        new Random(1).nextBytes(noise);

        assertRefused(format, noise, reason);
    }

    @Test
    void reads_what_a_web_page_shows() throws IOException {
        String page = """
                <title>Menu</title><style>p { color: red }</style><script>let a = '<p>no';</script><!-- no -->
                <p>Caf&eacute;   <b>cr</b>&#232;me<br>tea
                <table><tr><td>a<td>b<tr><td>c<td>d</table><pre>x  = 1</pre>""";

        assertThat(textOf(HTML, page.getBytes(UTF_8))).isEqualTo("Menu\n\nCafé crème\ntea\n\na\tb\nc\td\n\nx  = 1");
    }

    @Test
    void obeys_the_charset_that_a_web_page_declares() throws IOException {
        assertThat(textOf(HTML, "<meta charset=koi8-r>Привет".getBytes("KOI8-R"))).isEqualTo("Привет");
        assertThat(textOf(HTML, "<p>Grüße".getBytes("windows-1252"))).isEqualTo("Grüße");
    }

    @Test
    void reads_a_web_page_of_any_depth() throws IOException {
        assertThat(textOf(HTML, ("<div>".repeat(50_000) + "deep").getBytes(UTF_8))).isEqualTo("deep");
    }

    @Test
    void reads_the_pages_of_a_pdf_in_order() throws IOException {
        assertThat(textOf(PDF, pdf("", "First page", "Résumé"))).isEqualTo("First page\n\nRésumé");
    }

    @Test
    void says_why_a_pdf_has_no_text() throws IOException {
        assertRefused(PDF, pdf("secret", "Hidden"), "password");
        assertRefused(PDF, pdf("", " "), "scan");
    }

    @Thorough
    @Test
    void refuses_a_pdf_bomb_and_reads_the_next_file() throws IOException {
        assertRefused(PDF, TestDocuments.pdfBomb(), "too much");

        assertThat(textOf(PLAIN, "next".getBytes(UTF_8))).isEqualTo("next");
    }
}

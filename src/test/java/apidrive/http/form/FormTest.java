package apidrive.http.form;

import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class FormTest {
    private static final String MULTIPART = "multipart/form-data; boundary=edge";
    private static final String FIELD = "--edge\r\nContent-Disposition: form-data; name=\"mode\"\r\n\r\nprivate\r\n";
    private static final String END = "--edge--\r\n";

    @Test
    void reads_fields_after_the_file_when_it_ends() throws IOException {
        Form form = read(MULTIPART, file("gr\u00c3\u00bcn.eml", "Subject: x\r\n\r\ny") + FIELD + END);

        assertThat(form.file().orElseThrow().fileName()).contains("grün.eml");
        assertThat(bytes(form)).isEqualTo("Subject: x\r\n\r\ny");
        assertThat(form.text("mode")).contains("private");
    }

    @Test
    void a_part_without_a_header_is_the_file() throws IOException {
        for (String data : List.of("hello", " indented", "\tx\r\n\r\ny", "\r\nx", "a: b\r\n\r\nc", "")) {
            for (String before : List.of("", FIELD)) {
                assertThat(bytes(read(MULTIPART, before + "--edge\r\n\r\n" + data + "\r\n" + END))).isEqualTo(data);
            }
        }
    }

    @Test
    void skips_empty_parts_without_a_name_before_and_after_the_file() throws IOException {
        for (String header : List.of("", "Content-Disposition: form-data\r\n",
                "Content-Disposition: form-data; name=\"\"\r\n")) {
            String empty = "--edge\r\n" + header + "\r\n\r\n";
            String body = empty + FIELD + empty + file("a", "bytes").replace("upload", "file") + empty + END;

            assertThat(bytes(read(MULTIPART, body))).isEqualTo("bytes");
            assertThat(bytes(Form.readUpToPartNamedFile(MULTIPART,
                    new ByteArrayInputStream(body.getBytes(ISO_8859_1))))).as("S3").isEqualTo("bytes");
        }
    }

    @Test
    void an_empty_field_without_a_name_is_not_a_file() throws IOException {
        assertThat(read(MULTIPART, FIELD.replace("mode", "").replace("private", "") + END).file()).isEmpty();
    }

    @Test
    void keeps_every_byte_of_a_file() throws IOException {
        for (String end : List.of("", "\r", "\n", "\r\n", "\r\n--edg", "\0")) {
            for (int size = 0; size < 9_000; size += size % 4_096 < 3_900 ? 100 : 1) {
                String data = new String(random(size), ISO_8859_1) + end;
                assertThat(bytes(read(MULTIPART, file("a", data) + END))).isEqualTo(data);
            }
        }
    }

    @Test
    void refuses_a_body_that_ends_early_at_any_byte() {
        String body = FIELD + file("a", "bytes") + FIELD + END.strip();
        for (int length = 0; length < body.length(); length++) {
            String half = body.substring(0, length);
            assertThatThrownBy(() -> bytes(read(MULTIPART, half)), "%s", half).isInstanceOf(ProblemException.class);
        }
    }

    @Test
    void refuses_two_files_and_too_many_or_too_large_fields() {
        String file = file("a".repeat(8_000), "1");
        for (String parts : List.of(file, FIELD.repeat(101), FIELD.replace("private", "x".repeat(40_000)).repeat(2))) {
            assertThatThrownBy(() -> bytes(read(MULTIPART, parts + file + END))).isInstanceOf(ProblemException.class);
        }
    }

    @Test
    void text_before_and_after_the_parts_is_ignored_up_to_a_limit() throws IOException {
        String parts = file("a", "1") + END;
        String text = "This is a MIME message.\r\n";

        assertThat(bytes(read(MULTIPART, text + parts + "\r\n" + text))).isEqualTo("1");
        for (String body : List.of(text.repeat(3_000) + parts, parts + "\r\n" + text.repeat(3_000))) {
            assertThatThrownBy(() -> bytes(read(MULTIPART, body))).isInstanceOf(ProblemException.class);
        }
    }

    @Test
    void the_names_of_fields_count_towards_their_size() {
        assertThatThrownBy(() -> read(MULTIPART, FIELD.replace("mode", "x".repeat(8_000)).repeat(9) + END))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void reads_the_variant_of_cloudstrype() throws IOException {
        for (String newline : List.of("\n", "\r\n")) {
            Form form = read("multipart/form-data; boundary=\"--b\"",
                    "--b\nContent-Disposition: name=durability\n\nraid1(2)\n\n--b\n".replace("\n", newline) + "\r\nx");

            assertThat(form.text("durability")).contains("raid1(2)");
            assertThat(bytes(form)).isEqualTo("\r\nx");
        }
    }

    @Test
    @MaxProcessorTime(seconds = 10)
    void form_feeds_in_the_variant_are_no_line_breaks_and_cost_little() throws IOException {
        String body = "B\nContent-Disposition:" + "name=a\f\f".repeat(170) + "\f".repeat(2_700);

        for (int round = 0; round < 20; round++) {
            assertThat(read("multipart/form-data; boundary=B", body).text("a")).isEmpty();
        }
    }

    @Test
    void refuses_thousands_of_tiny_fields_or_values() throws IOException {
        assertThat(read("application/json", "{\"a\": 3, \"b\": [" + "{},".repeat(1_000) + "0]}").text("a"))
                .contains("3");
        assertThatThrownBy(() -> read("application/json", "{\"b\": [" + "{},".repeat(1_100) + "0]}"))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> read("application/x-www-form-urlencoded", "a&".repeat(1_100)))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    @MaxProcessorTime(seconds = 10)
    void headers_that_are_slow_to_convert_to_lower_case_cost_little() throws IOException {
        String slow = new String(("aΣ" + "1".repeat(8_000) + "Σ").getBytes(UTF_8), ISO_8859_1);
        String part = FIELD.replaceFirst("\n",
                "\nContent-Type: " + slow + "\r\nContent-Transfer-Encoding: " + slow + "\r\n");

        for (int round = 0; round < 33; round++) {
            assertThat(read(MULTIPART, part.repeat(3) + END).text("mode")).contains("private");
        }
    }

    @Test
    void the_headers_of_all_parts_have_one_limit() {
        String part = FIELD.replaceFirst("\n", "\nContent-Type: text/plain" + ";a=b".repeat(1_000) + "\r\n");

        assertThatThrownBy(() -> read(MULTIPART, part.repeat(20) + END)).hasMessageContaining("headers in a form");
    }

    @Test
    void reads_json_and_url_encoded_fields() throws IOException {
        assertThat(read("application/json", "{\"a\": 3}").text("a")).contains("3");
        assertThat(read("application/x-www-form-urlencoded", "b&a=x+%C3%BC").text("a")).contains("x ü");
    }

    @Test
    void a_damaged_form_is_read_or_refused_as_a_problem() {
        String body = FIELD + file("a", "bytes") + END;
        for (String damage : List.of("", ":", ";", " ", "\"", "\r", "\n", "\n ", "\0", "\u00ff")) {
            for (int at = 0; at < body.length(); at++) {
                String damaged = body.substring(0, at) + damage + body.substring(at + 1);
                assertThat(Stream.ofNullable(catchThrowable(() -> read(MULTIPART, damaged)))).as("%s", damaged)
                        .allMatch(ProblemException.class::isInstance);
            }
        }
    }

    private static String file(String name, String data) {
        return "--edge\r\nContent-Disposition: form-data; name=\"upload\"; filename=\"" + name
                + "\"\r\nContent-Type: message/rfc822\r\n\r\n" + data + "\r\n";
    }

    private static Form read(String type, String body) throws IOException {
        return Form.read(type, new ByteArrayInputStream(body.getBytes(ISO_8859_1)));
    }

    private static String bytes(Form form) throws IOException {
        return new String(form.file().orElseThrow().bytes().readAllBytes(), ISO_8859_1);
    }
}

package apidrive.api.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.Random;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.wire.Disposition;
import apidrive.http.download.ContentHeaders;
import apidrive.object.resumable.UploadMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing and formatting the file names and media types of objects. */
class NamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "plain.txt   | inline; filename=\"plain.txt\"",
        "two words   | inline; filename=\"two words\"",
        "naïve.txt   | inline; filename=\"na_ve.txt\"; filename*=UTF-8''na%C3%AFve.txt",
        "100%.txt    | inline; filename=\"100_.txt\"; filename*=UTF-8''100%25.txt",
        "a\"b\\c     | inline; filename=\"a_b_c\"; filename*=UTF-8''a%22b%5Cc",
        "€ rates     | inline; filename=\"_ rates\"; filename*=UTF-8''%E2%82%AC%20rates"})
    void writes_names_in_ascii_and_if_needed_in_utf_8(String name, String field) {
        assertThat(Disposition.of(false, Optional.of(name))).isEqualTo(field);
    }

    @Test
    void any_name_round_trips_as_printable_ascii() {
        Random random = new Random(3);
        for (int i = 0; i < 5_000; i++) {
            String name = random.ints(1 + random.nextInt(20), 0x20, 0x2FF).filter(c -> !Character.isISOControl(c))
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    + "\uD83D\uDE00";
            String field = Disposition.of(true, Optional.of(name));

            assertThat(field).matches("[ -~]+");
            assertThat(Disposition.fileName(field)).contains(name);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "attachment; filename=a.txt                        | a.txt",
        "attachment; filename=\"a b;c.txt\"                | a b;c.txt",
        "attachment; FileName=\"a\\\"b\"                   | a\"b",
        "form-data; name=x; filename=\"a.txt\"             | a.txt",
        "attachment; filename=\"x\"; filename*=utf-8'en'%e2%82%ac.txt | €.txt",
        "attachment; filename*=UTF-8''a%20b; filename=\"x\" | a b"})
    void parses_every_form_of_the_file_name(String field, String name) {
        assertThat(Disposition.fileName(field)).contains(name);
    }

    @Test
    void accepts_a_missing_name_and_other_charsets() {
        assertThat(Disposition.fileName("attachment")).isEmpty();
        assertThat(Disposition.of(true, Optional.empty())).isEqualTo("attachment");
        assertThat(Disposition.fileName("attachment; filename*=iso-8859-1''%e4")).contains("ä");
        assertThat(Disposition.fileName("attachment; filename*=koi8-r''%e4; filename=d")).contains("d");
    }

    @Test
    void uses_the_last_path_segment_and_refuses_invalid_names() {
        assertThat(Label.of(null, "C:\\photos\\a.jpg").fileName()).contains("a.jpg");
        assertThat(Label.of(null, "../../etc/passwd").fileName()).contains("passwd");
        assertThat(Label.of(null, " ").fileName()).isEmpty();
        for (String wrong : new String[] {"..", "a/", "a\r\nSet-Cookie: x", "é".repeat(128)}) {
            assertThatThrownBy(() -> Label.of(null, wrong)).as(wrong).isInstanceOf(ProblemException.class);
        }
    }

    @Test
    void keeps_the_declared_type_and_defaults_to_octet_stream() {
        assertThat(Label.of(" text/plain; charset=\"utf-8\" ", null).mediaType())
                .isEqualTo("text/plain; charset=\"utf-8\"");
        assertThat(Label.of("application/x-www-form-urlencoded", null)).isEqualTo(Label.NONE);
        assertThat(Label.of(null, null)).isEqualTo(Label.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "text/", "text/html\r\nX: y", "a/b;c", "a b/c", "text/html; a=\"b"})
    void drops_the_invalid_parts_of_media_types(String type) {
        assertThat(Label.of(type, null).mediaType()).isEqualTo(type.contains(";") ? type.split(";")[0] : Label.OCTETS);
    }

    @ParameterizedTest
    @CsvSource({"image/png,true", "video/mp4,true", "audio/ogg,true", "text/plain,true", "application/pdf,true",
            "text/html,false",
        "image/svg+xml,false", "application/xhtml+xml,false", "text/xml,false", "text/javascript,false",
        "application/octet-stream,false"})
    void shows_only_safe_media_types_inline(String type, boolean isShown) {
        assertThat(ContentHeaders.isSafeInline(type)).isEqualTo(isShown);
    }

    @Test
    void reads_name_and_type_from_common_tus_metadata() {
        assertThat(UploadMetadata.label("filename d29ybGQucG5n,filetype aW1hZ2UvcG5n,is_confidential"))
                .isEqualTo(Label.of("image/png", "world.png"));
        assertThat(UploadMetadata.label("name d29ybGQucG5n, type aW1hZ2UvcG5n"))
                .isEqualTo(Label.of("image/png", "world.png"));
        assertThat(UploadMetadata.label(null)).isEqualTo(Label.NONE);
        assertThatThrownBy(() -> UploadMetadata.label("filename !")).isInstanceOf(ProblemException.class);
    }
}

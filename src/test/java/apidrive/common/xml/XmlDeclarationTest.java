package apidrive.common.xml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlDeclarationTest {
    private static final String NEWER = "<?xml version='1.1'?><a/>";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE"})
    void accepts_what_clients_send(Charset charset) {
        assertThat(List.of("<a/>", "\n<a/>", "\uFEFF<a/>", XmlElement.DECLARATION + "<a/>",
                "\uFEFF<?xml version = '1.0' encoding='utf-16'\nstandalone='yes' ?><a/>"))
                .allMatch(text -> XmlDeclaration.isSupported(text.getBytes(charset)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE", "IBM037"})
    void refuses_what_is_slow_to_parse(Charset charset) {
        assertThat(List.of(NEWER, "\uFEFF" + NEWER, "<?xml" + " ".repeat(300) + "version='1.1'?><a/>",
                "<?xml version='1.0' encoding='?>" + "ß".repeat(300) + "'?><a/>"))
                .noneMatch(text -> XmlDeclaration.isSupported(text.getBytes(charset)));
    }

    @Test
    void the_parser_for_s3_applies_it() {
        assertThatThrownBy(() -> XmlElement.parse(NEWER.getBytes(UTF_8), "a")).isInstanceOf(MalformedXml.class);
    }
}

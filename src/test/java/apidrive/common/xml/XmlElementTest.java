package apidrive.common.xml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlElementTest {
    @Test
    void reads_exact_texts_and_elements_with_a_prefix() {
        XmlElement root = parse("\uFEFF<?xml version='1.0'?><s:a xmlns:s='b'>\n<s:k> &lt;<![CDATA[&]]><!-- -->ä </s:k>"
                + "<e/>\n</s:a>");

        assertThat(root.text("k")).contains(" <&ä ");
        assertThat(root.text("e")).contains("");
        assertThat(root.text("missing")).isEmpty();
    }

    @Test
    void reads_what_it_has_written() {
        String text = "<&>\"'\r\n]]>😀";

        assertThat(parse(XmlElement.of("a").add("k", text + "\1").toXml()).text("k")).contains(text + "\uFFFD");
    }

    @Test
    void refuses_documents_that_are_broken_or_would_be_expensive() {
        String namespaces =
                IntStream.range(0, 100).mapToObj(n -> " xmlns:a" + n + "='b'").collect(Collectors.joining());

        assertThat(List.of("", "<a>", "<a/><a/>", "<b/>", "<!DOCTYPE a><a/>", "<a>&b;</a>", "<a" + namespaces + "/>",
                "<a>".repeat(17) + "</a>".repeat(17), "<a>" + "<b/>".repeat(100_000) + "</a>", "<!DOCTYPE a [\1]><a/>",
                "<a>" + ("<b><![CDATA[" + "&".repeat(1_000) + "]]></b>").repeat(1_000) + "</a>"))
                .allSatisfy(xml -> assertThatThrownBy(() -> parse(xml)).isInstanceOf(MalformedXml.class));
        assertThatThrownBy(() -> XmlElement.parse("<a>ä</a>".getBytes(ISO_8859_1), "a"))
                .isInstanceOf(MalformedXml.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<name%d/>", "<b name%d=''/>", "<?name%d?>", "one long text, %d, "})
    void refuses_thousands_of_different_names_and_a_long_text(String piece) {
        String xml = IntStream.range(0, 2_000).mapToObj(piece::formatted).collect(Collectors.joining());

        assertThatThrownBy(() -> parse("<a>" + xml + "</a>")).isInstanceOf(MalformedXml.class);
        assertThatThrownBy(() -> parse(xml + "<a/>")).isInstanceOf(MalformedXml.class);
    }

    @Test
    void refuses_repeated_and_unknown_children() {
        XmlElement root = parse("<a><b/><b/></a>");

        assertThatThrownBy(() -> root.text("b")).isInstanceOf(MalformedXml.class);
        assertThatThrownBy(() -> root.requireOnly("c")).isInstanceOf(MalformedXml.class);
    }

    private static XmlElement parse(String xml) {
        return XmlElement.parse(xml.getBytes(UTF_8), "a");
    }
}

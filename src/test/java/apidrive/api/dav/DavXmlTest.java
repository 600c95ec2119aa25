package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class DavXmlTest {
    /** The directory holds dead properties under these names, so they must never change. */
    @Test
    void an_expanded_name_has_braces_only_with_a_namespace() {
        byte[] body = "<D:prop xmlns:D='DAV:'><D:a/><b xmlns='urn:z'/><c/><d xmlns=''/></D:prop>".getBytes(UTF_8);

        assertThat(Xml.children(new Xml().read(body, "DAV:", "prop").orElseThrow())).map(Xml::name)
                .containsExactly("{DAV:}a", "{urn:z}b", "c", "d");
    }

    @Test
    void refuses_an_element_with_the_name_xmlns() {
        byte[] body = "<prop xmlns='DAV:'><xmlns/></prop>".getBytes(UTF_8);

        assertThatThrownBy(() -> new Xml().read(body, "DAV:", "prop")).matches(MALFORMED::matches);
    }
}

package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.UUID;

import org.junit.jupiter.api.Test;

class DavXmlTest {
    @Test
    void a_listing_keeps_no_names_from_the_properties_of_earlier_files() {
        Xml xml = new Xml();
        Reference<String> name = new WeakReference<>(xml.fromStored("<a" + UUID.randomUUID() + "/>").getTagName());
        xml.fromStored("<next/>");
        xml.fromStored("<last/>");

        System.gc();

        assertThat(name.get()).isNull();
        Reference.reachabilityFence(xml);
    }

    @Test
    void refuses_an_element_with_the_name_xmlns() {
        byte[] body = "<prop xmlns='DAV:'><xmlns/></prop>".getBytes(UTF_8);

        assertThatThrownBy(() -> new Xml().read(body, "DAV:", "prop")).matches(MALFORMED::matches);
    }
}

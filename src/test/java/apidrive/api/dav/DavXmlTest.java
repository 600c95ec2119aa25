package apidrive.api.dav;

import static org.assertj.core.api.Assertions.assertThat;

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
}

package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.gaul.s3proxy.S3ProxyException;
import org.junit.jupiter.api.Test;

class S3XmlTest {
    @Test
    void refuses_many_namespaces_which_would_take_quadratic_time() {
        String namespaces = IntStream.range(0, 100).mapToObj(n -> " xmlns:a" + n + "='b'").collect(joining());
        byte[] parts = ("<a" + namespaces + "><Part><PartNumber>1</PartNumber></Part></a>").getBytes(UTF_8);

        assertThatThrownBy(() -> ListedPart.parse(parts)).isInstanceOf(S3ProxyException.class);
    }

    @Test
    void refuses_deep_nesting_and_long_namespaces() {
        String namespaces = IntStream.range(0, 20).mapToObj(n -> "<b xmlns:c='" + n + "c".repeat(900) + "'/>")
                .collect(joining("", "<a>", "</a>"));
        for (String document : List.of("<a xmlns:b='c'>".repeat(900) + "</a>".repeat(900), namespaces)) {
            assertThatThrownBy(() -> Xml.requireFewNames(document.getBytes(UTF_8)))
                    .isInstanceOf(S3ProxyException.class);
        }
    }

    @Test
    void reads_elements_with_a_prefix() {
        assertThat(Tagging.ofXml(("<s:Tagging xmlns:s='" + Xml.NAMESPACE + "'><s:TagSet><s:Tag><s:Key>a</s:Key>"
                + "<s:Value>b</s:Value></s:Tag></s:TagSet></s:Tagging>").getBytes(UTF_8))).isEqualTo(Map.of("a", "b"));
    }
}

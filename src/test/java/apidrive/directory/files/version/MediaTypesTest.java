package apidrive.directory.files.version;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;

import apidrive.common.tree.Label;
import apidrive.testing.MaxProcessorTime;
import org.apache.tika.utils.XMLReaderUtils;
import org.junit.jupiter.api.Test;

class MediaTypesTest {
    @Test
    void reads_only_the_end_of_a_long_name() {
        String dots = ".".repeat(10_000_000);  // a search through all of them would take days

        assertThat(MediaTypes.ofName(dots + "!")).isEqualTo(Label.OCTETS);
        assertThat(MediaTypes.ofName(dots + "a.png")).isEqualTo("image/png");
    }

    @Test
    @MaxProcessorTime(seconds = 30)
    void takes_little_time_for_a_large_dtd() {
        String attributes = IntStream.range(0, 5_000).mapToObj(number -> " a" + number + " ID ''").collect(joining());
        byte[] xml = ("<?xml version='1.0'?><!DOCTYPE a [<!ENTITY % p \"<!ATTLIST a" + attributes + ">\">"
                + "%p;".repeat(19) + "]><a/>").getBytes(UTF_8);

        for (int i = 0; i < 30; i++) {
            assertThat(MediaTypes.ofBytes(xml)).isEqualTo("text/plain");
        }
    }

    @Test
    void keeps_no_parser_with_the_names_of_a_document() {
        assertThat(MediaTypes.ofBytes("<?xml version='1.0'?><a b=''/>".getBytes(UTF_8))).isEqualTo("text/plain");
        assertThat(XMLReaderUtils.getPoolSize()).isZero();
    }
}

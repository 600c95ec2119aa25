package apidrive.api.sync.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import apidrive.api.dav.Xml;
import apidrive.testing.Reply;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Reads a multi-status answer as both phone apps do: by literal prefixes, and from the first {@code propstat}. */
final class PhoneListing {
    /** Android throws if one of these is present, but no number. */
    private static final List<String> NUMBERS = List.of("d:getcontentlength", "d:quota-used-bytes",
            "d:quota-available-bytes", "oc:fileid", "oc:size", "oc:favorite", "oc:comments-unread",
            "nc:creation_time", "nc:upload_time", "nc:trashbin-deletion-time");
    /** Android throws if one of these is present, but empty. */
    private static final List<String> TEXTS = List.of("d:getetag", "d:getlastmodified", "oc:owner-id",
            "oc:owner-display-name", "nc:is-encrypted", "nc:has-preview", "nc:trashbin-filename",
            "nc:trashbin-original-location");

    private PhoneListing() {
    }

    /** Returns empty elements for names that are separated by white space. */
    static String prop(String names) {
        return Stream.of(names.strip().split("\\s+")).map(name -> "<" + name + "/>")
                .collect(Collectors.joining("", "<d:prop>", "</d:prop>"));
    }

    /** Returns the properties of each response, with its {@code d:href}. A folder has the type {@code DIR}. */
    static List<Map<String, String>> read(Reply reply) {
        try {
            Element root = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(reply.is(207).bytes())).getDocumentElement();
            assertThat(root.getTagName()).isEqualTo("d:multistatus");
            return Xml.children(root).stream().map(PhoneListing::response).toList();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new AssertionError(reply.text(), e);
        }
    }

    private static Map<String, String> response(Element response) {
        assertThat(first(response, "d:status").getTextContent()).contains("200");
        Map<String, String> found = new HashMap<>(Map.of("d:href", first(response, "d:href").getTextContent()));
        Xml.children(first(response, "d:prop")).forEach(one -> found.put(one.getTagName(), one.getTextContent()));
        if (first(response, "d:collection") != null) {
            found.put("d:getcontenttype", "DIR");
        }
        assertThat(found.get("d:href")).as("iOS puts the host before it").startsWith("/remote.php/dav/");
        NUMBERS.forEach(name -> assertThat(found.getOrDefault(name, "0")).as(name).matches("-?\\d+"));
        Optional.ofNullable(found.get("oc:id")).ifPresent(id ->
                assertThat(id).matches(found.get("d:href").contains("/trashbin/") ? "\\d+" : "\\d{8,}oc\\w+"));
        TEXTS.forEach(name -> assertThat(found.getOrDefault(name, "none")).as(name).isNotEmpty());
        return found;
    }

    private static Element first(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }
}

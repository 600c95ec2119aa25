package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.StringReader;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import com.google.common.xml.XmlEscapers;

/** Reads and writes the small XML documents that do not pass through S3Proxy. */
final class Xml {
    static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    /** Some clients need exactly three decimals. */
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);
    static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";

    private static final int MAX_CHILDREN = 32;  // more than any element of S3 has

    private Xml() {
    }

    /** Returns a reader whose {@code nextTag} fails on a DTD. */
    static XMLStreamReader reader(byte[] document) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        return factory.createXMLStreamReader(new StringReader(new String(document, UTF_8)));
    }

    /** Reads the current element to its end; returns the texts of its children by their names. */
    static Map<String, String> children(XMLStreamReader xml) throws XMLStreamException {
        Map<String, String> children = new HashMap<>();
        while (xml.nextTag() == START_ELEMENT) {
            children.put(xml.getLocalName(), xml.getElementText());
            if (children.size() > MAX_CHILDREN) {
                throw new XMLStreamException("an element has too many children");
            }
        }
        return children;
    }

    /** Returns a root element in S3's namespace. */
    static String root(String name, String... elements) {
        return "<%1$s xmlns=\"%2$s\">%3$s</%1$s>".formatted(name, NAMESPACE, String.join("", elements));
    }

    /** Returns an element with the escaped text of {@code value}. */
    static String element(String name, Object value) {
        return "<" + name + ">" + XmlEscapers.xmlContentEscaper().escape(value.toString()) + "</" + name + ">";
    }
}

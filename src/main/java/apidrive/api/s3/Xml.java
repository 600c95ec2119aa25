package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import com.google.common.xml.XmlEscapers;

/** Reads and writes the small XML documents that do not pass through S3Proxy. */
final class Xml {
    static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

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
        }
        return children;
    }

    /** Returns a root element in S3's namespace. */
    static String root(String name, String... elements) {
        return "<%1$s xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">%2$s</%1$s>".formatted(name,
                String.join("", elements));
    }

    /** Returns an element with the escaped text of {@code value}. */
    static String element(String name, Object value) {
        return "<" + name + ">" + XmlEscapers.xmlContentEscaper().escape(value.toString()) + "</" + name + ">";
    }
}

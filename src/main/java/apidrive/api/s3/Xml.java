package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.stream.XMLStreamConstants.DTD;
import static javax.xml.stream.XMLStreamConstants.ENTITY_REFERENCE;
import static javax.xml.stream.XMLStreamConstants.PROCESSING_INSTRUCTION;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.StringReader;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import com.google.common.xml.XmlEscapers;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;

/** Reads and writes the small XML documents that do not pass through S3Proxy. */
final class Xml {
    static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    /** Some clients need exactly three decimals. */
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);
    static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";

    private static final int MAX_CHILDREN = 32;  // more than any element of S3 has; also the limit on attributes
    private static final int MAX_DEPTH = 16;
    private static final int MAX_NAME_CHARACTERS = 8_192;  // all different names of one document together

    private Xml() {
    }

    /**
     * Returns a reader whose {@code nextTag} fails on a DTD. It reads namespaces as plain attributes, because the
     * JDK's parser does not limit their number, and needs quadratic time for them.
     */
    static XMLStreamReader reader(byte[] document) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty("jdk.xml.elementAttributeLimit", MAX_CHILDREN);
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        return factory.createXMLStreamReader(new StringReader(new String(document, UTF_8)));
    }

    /** Returns the name of the current element, without its prefix. */
    static String name(XMLStreamReader xml) {
        return xml.getLocalName().substring(xml.getLocalName().indexOf(':') + 1);
    }

    /** Reads the current element to its end; returns the texts of its children by their names. */
    static Map<String, String> children(XMLStreamReader xml) throws XMLStreamException {
        Map<String, String> children = new HashMap<>();
        while (xml.nextTag() == START_ELEMENT) {
            children.put(name(xml), xml.getElementText());
            if (children.size() > MAX_CHILDREN) {
                throw new XMLStreamException("an element has too many children");
            }
        }
        return children;
    }

    /**
     * Throws MalformedXML unless the different names of a document are few and short. S3Proxy's parser keeps the names
     * and namespaces of hundreds of documents, so a client could fill the heap with them.
     */
    static void requireFewNames(byte[] document) {
        try {
            if (document.length > MAX_NAME_CHARACTERS && !hasFewNames(reader(document))) {
                throw new S3ProxyException(S3ErrorCode.MALFORMED_X_M_L);
            }
        } catch (XMLStreamException e) {
            throw new S3ProxyException(S3ErrorCode.MALFORMED_X_M_L);
        }
    }

    private static boolean hasFewNames(XMLStreamReader xml) throws XMLStreamException {
        String encoding = xml.getCharacterEncodingScheme();
        if (encoding != null && !encoding.equalsIgnoreCase(UTF_8.name())) {  // S3Proxy would read other names
            return false;
        }
        Set<String> known = new HashSet<>();
        int characters = 0;
        while (xml.hasNext() && characters <= MAX_NAME_CHARACTERS) {
            int event = xml.next();
            if (event == DTD || event == PROCESSING_INSTRUCTION || event == ENTITY_REFERENCE) {
                return false;
            }
            for (String name : event == START_ELEMENT ? names(xml) : List.<String>of()) {
                characters += known.add(name) ? name.length() : 0;
            }
        }
        return characters <= MAX_NAME_CHARACTERS;
    }

    /** Returns the name of the current element, and its attributes. Their values may be namespaces. */
    private static List<String> names(XMLStreamReader xml) {
        List<String> names = new ArrayList<>(List.of(xml.getLocalName()));
        IntStream.range(0, xml.getAttributeCount()).forEach(i -> names.add(
                xml.getAttributePrefix(i) + ":" + xml.getAttributeLocalName(i) + "=" + xml.getAttributeValue(i)));
        return names;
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

package apidrive.piece.cloud;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;

import apidrive.common.xml.MalformedXml;
import apidrive.common.xml.NameCount;
import apidrive.common.xml.XmlDeclaration;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * The texts of an XML answer, by the names of their elements. Namespaces are ignored, because S3 servers disagree
 * about them. No tree is built, because a hostile server could fill the heap with one.
 */
record Xml(Map<String, List<String>> textsByName) {
    private static final int MAX_ELEMENTS = 250_000;  // a WebDAV listing has up to ten for each piece
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_DEPTH = 32;
    private static final int MAX_TEXT = 16 << 10;  // characters

    /** Returns empty unless the body is XML whose root has this name. */
    static Optional<Xml> parse(byte[] body, String root) {
        if (!XmlDeclaration.isSupported(body)) {
            return Optional.empty();
        }
        return body.length > CloudHttp.MAX_SHORT_ANSWER_BYTES ? readAlone(body, root) : read(body, root);
    }

    /** The parser buffers a whole comment or attribute, in six times its bytes. */
    private static synchronized Optional<Xml> readAlone(byte[] body, String root) {
        return read(body, root);
    }

    private static Optional<Xml> read(byte[] body, String root) {
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultInstance();  // namespaces count as attributes
            // Without a DOCTYPE there are no entities, which could read files, call URLs or fill the heap.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            TextCollector collector = new TextCollector(root);
            SAXParser parser = factory.newSAXParser();
            parser.setProperty("jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES);
            parser.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
            parser.parse(new ByteArrayInputStream(body), collector);
            return Optional.of(new Xml(collector.texts));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("Java's XML library lacks a feature", e);
        } catch (SAXException | IOException | MalformedXml _) {
            return Optional.empty();
        }
    }

    /** Returns the texts of all elements with this name that are not empty. */
    List<String> texts(String name) {
        return textsByName.getOrDefault(name, List.of());
    }

    /** Returns the first of {@link #texts}. */
    Optional<String> text(String name) {
        return texts(name).stream().findFirst();
    }

    private static final class TextCollector extends DefaultHandler {
        private final String root;
        private final Map<String, List<String>> texts = new HashMap<>();
        private final StringBuilder text = new StringBuilder();
        private final NameCount names = new NameCount();
        private int elements;

        TextCollector(String root) {
            this.root = root;
        }

        @Override
        public void startElement(String namespace, String name, String qualified, Attributes attributes)
                throws SAXException {
            elements++;
            if (elements == 1 && !withoutPrefix(qualified).equals(root) || elements > MAX_ELEMENTS) {
                throw new SAXException("another root, or too many elements");
            }
            names.add(qualified);
            for (int i = 0; i < attributes.getLength(); i++) {
                names.add(attributes.getQName(i));
            }
            text.setLength(0);
        }

        @Override
        public void processingInstruction(String target, String data) {
            names.add(target);
        }

        @Override
        public void characters(char[] characters, int start, int length) throws SAXException {
            if (text.length() + length > MAX_TEXT) {
                throw new SAXException("a text is too long");
            }
            text.append(characters, start, length);
        }

        @Override
        public void endElement(String namespace, String name, String qualified) {
            String value = text.toString().strip();
            if (!value.isEmpty()) {
                texts.computeIfAbsent(withoutPrefix(qualified), _ -> new ArrayList<>()).add(value);
            }
            text.setLength(0);
        }

        private static String withoutPrefix(String name) {
            return name.substring(name.indexOf(':') + 1);
        }
    }
}

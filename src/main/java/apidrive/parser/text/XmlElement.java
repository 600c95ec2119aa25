package apidrive.parser.text;

import java.io.InputStream;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import com.google.common.primitives.Ints;

/**
 * An element of XML that is read as a stream. Its attributes must be read before its content, and its content at most
 * once; content that is not read is skipped. Names are without namespace, because each office format has several.
 */
final class XmlElement {
    private static final int MAX_DEPTH = 200;  // of elements; visitors recurse
    private static final int NO_LIMIT = 0;

    private final XMLStreamReader reader;
    private final String name;
    private boolean isRead;

    interface Visitor {
        void visit(XmlElement element) throws XMLStreamException;
    }

    private XmlElement(XMLStreamReader reader) {
        this.reader = reader;
        this.name = reader.getLocalName();
    }

    /** Returns the root element. Ignores any DTD, so a reference to an entity fails. */
    static XmlElement root(InputStream xml) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        // These limits also count each &amp;, and newer JDKs set them low. Without a DTD, no entity can grow.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", NO_LIMIT);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", NO_LIMIT);
        XMLStreamReader reader = factory.createXMLStreamReader(xml);
        while (!reader.isStartElement()) {
            reader.next();
        }
        return new XmlElement(reader);
    }

    String name() {
        return name;
    }

    /** Returns the value of an attribute; an empty text if it is missing. */
    String attribute(String attribute) {
        return Objects.requireNonNullElse(reader.getAttributeValue(null, attribute), "");
    }

    int number(String attribute, int fallback) {
        return Objects.requireNonNullElse(Ints.tryParse(attribute(attribute)), fallback);
    }

    /** Returns the attribute {@code r:id}, which refers to another part; an empty text if it is missing. */
    String relationshipId() {
        return IntStream.range(0, reader.getAttributeCount())
                .filter(i -> reader.getAttributeName(i).toString().endsWith("/relationships}id"))
                .mapToObj(reader::getAttributeValue).findFirst().orElse("");
    }

    /** Passes on the child elements and the text between them, in order. */
    void readContent(Visitor children, Consumer<String> text) throws XMLStreamException {
        isRead = true;
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                XmlElement child = new XmlElement(reader);
                children.visit(child);
                child.skipUnlessRead();
            } else if (reader.isCharacters()) {
                text.accept(reader.getText());
            }
        }
    }

    void readChildren(Visitor children) throws XMLStreamException {
        readContent(children, _ -> { });
    }

    /** Visits the elements with this name at any depth. */
    void readAll(String wanted, Visitor visitor) throws XMLStreamException {
        readChildren(child -> {
            if (child.name.equals(wanted)) {
                visitor.visit(child);
            } else {
                child.readAll(wanted, visitor);
            }
        });
    }

    /** Passes on the element's own text, in pieces. */
    void readText(Consumer<String> text) throws XMLStreamException {
        readContent(_ -> { }, text);
    }

    private void skipUnlessRead() throws XMLStreamException {
        if (!isRead) {
            readChildren(_ -> { });
        }
    }
}

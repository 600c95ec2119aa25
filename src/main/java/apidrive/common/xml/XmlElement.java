package apidrive.common.xml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.stream.XMLStreamConstants.END_ELEMENT;
import static javax.xml.stream.XMLStreamConstants.PROCESSING_INSTRUCTION;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import com.google.common.base.CharMatcher;

/**
 * An element of an XML document, which has either a text or children. Namespaces are not read, and of the attributes
 * only {@code nil}. Methods that read throw {@link MalformedXml}. Not thread-safe.
 */
public final class XmlElement {
    public static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    public static final String MEDIA_TYPE = "application/xml";

    /** Some clients need exactly three decimals. */
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);
    /** S3's longest document lists 10,000 parts. A key has 1,024 characters, and callers may split a short text. */
    private static final Limits USUAL = new Limits(100_000, 16 << 10);
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_DEPTH = 16;
    /** An answer can repeat the texts of a request, so they count with the length that they have when written. */
    private static final int MAX_TEXT_LENGTH = 3 << 20;
    private static final CharMatcher ESCAPED = CharMatcher.anyOf("&<>\r");
    private static final int ESCAPE_LENGTH = 4;  // the most that escaping adds to a character

    /** The most elements in a document, and the most characters in the text of one element. */
    public record Limits(int elements, int textLength) {
    }

    private final String name;
    private boolean isNil;
    private String attributes = "";
    private String text = "";
    private List<XmlElement> children = List.of();  // allocated with the first child, because most elements have none

    private XmlElement(String name) {
        this.name = name;
    }

    /** Returns a new, empty element. */
    public static XmlElement of(String name) {
        return new XmlElement(name);
    }

    /** Reads a document of XML 1.0 in UTF-8 whose root has this name. A DTD is an error. */
    public static XmlElement parse(byte[] document, String rootName) {
        XmlElement root = parse(document, USUAL);
        if (!root.name.equals(rootName)) {
            throw new MalformedXml("The root of the document must be " + rootName + ".");
        }
        return root;
    }

    /** Reads a document of XML 1.0 in UTF-8, and returns its root. A DTD is an error. */
    public static XmlElement parse(byte[] document, Limits limits) {
        try {
            if (!XmlDeclaration.isSupported(document)) {
                throw new XMLStreamException("the document is not XML 1.0");
            }
            String xml = UTF_8.newDecoder().decode(ByteBuffer.wrap(document)).toString();
            return read(reader(xml.startsWith("\uFEFF") ? xml.substring(1) : xml), limits);
        } catch (XMLStreamException | CharacterCodingException _) {
            throw new MalformedXml("The body must be a well-formed XML document in UTF-8.");
        }
    }

    /** Whether XML 1.0 cannot carry this UTF-16 code unit (§2.2). */
    public static boolean isInvalid(int character) {
        return character < ' ' ? "\t\n\r".indexOf(character) < 0 : character >= 0xFFFE;
    }

    public String name() {
        return name;
    }

    /** The exact text, with its whitespace; empty if the element has children. */
    public String text() {
        return text;
    }

    /** Whether the element that was read says that it has no value, as with {@code xsi:nil="true"}. */
    public boolean isNil() {
        return isNil;
    }

    public List<XmlElement> children() {
        return List.copyOf(children);
    }

    public List<XmlElement> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }

    /** Returns the child with this name. Throws if there are several. */
    public Optional<XmlElement> child(String childName) {
        List<XmlElement> found = children(childName);
        if (found.size() > 1) {
            throw new MalformedXml(name + " has more than one " + childName + ".");
        }
        return found.stream().findFirst();
    }

    /** Returns the child with this name. Throws unless there is exactly one. */
    public XmlElement requireChild(String childName) {
        return child(childName).orElseThrow(() -> new MalformedXml(name + " needs " + childName + "."));
    }

    /** Returns the text of the child with this name. Throws if there are several. */
    public Optional<String> text(String childName) {
        return child(childName).map(XmlElement::text);
    }

    /** Returns this element. Throws if a child has another name, so that a misspelt setting is never ignored. */
    public XmlElement requireOnly(String... childNames) {
        for (XmlElement child : children) {
            if (!List.of(childNames).contains(child.name)) {
                throw new MalformedXml(name + " cannot have " + child.name + " here.");
            }
        }
        return this;
    }

    /** Sets the text. An {@link Instant} is written in ISO 8601, any other value with {@code toString}. */
    public XmlElement withText(Object value) {
        text = value instanceof Instant time ? TIME.format(time) : value.toString();
        return this;
    }

    /** Adds an attribute. {@code value} is a constant, which needs no escaping. */
    public XmlElement withAttribute(String attributeName, String value) {
        attributes += " " + attributeName + "=\"" + value + "\"";
        return this;
    }

    /** Adds a child at the end, and returns this element. */
    public XmlElement add(XmlElement child) {
        if (children.isEmpty()) {
            children = new ArrayList<>();
        }
        children.add(child);
        return this;
    }

    /** Adds a child {@linkplain #withText with a text}, and returns this element. */
    public XmlElement add(String childName, Object value) {
        return add(of(childName).withText(value));
    }

    /** Adds a child {@linkplain #withText with a text} if there is a value, and returns this element. */
    public XmlElement add(String childName, Optional<?> value) {
        return value.map(present -> add(of(childName).withText(present))).orElse(this);
    }

    /** Adds children at the end, and returns this element. */
    public XmlElement addAll(Stream<XmlElement> more) {
        more.forEach(this::add);
        return this;
    }

    /** Returns valid XML without a declaration. Each {@linkplain #isInvalid invalid} character becomes U+FFFD. */
    public String toXml() {
        return write(new StringBuilder(), _ -> "\uFFFD").toString();
    }

    /** Returns {@link #toXml} as a whole document in UTF-8. */
    public byte[] toDocument() {
        return (DECLARATION + toXml()).getBytes(UTF_8);
    }

    /** Returns XML as Amazon writes it: an invalid character becomes a reference such as {@code &#1;}. */
    public String toXmlWithReferences() {
        return write(new StringBuilder(), invalid -> "&#" + invalid + ";").toString();
    }

    private StringBuilder write(StringBuilder xml, IntFunction<String> ofInvalid) {
        xml.append('<').append(name).append(attributes).append('>');
        int written = 0;
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            String escaped = switch (character) {
                case '&' -> "&amp;";
                case '<' -> "&lt;";
                case '>' -> "&gt;";
                case '\r' -> "&#13;";  // a parser would read it as a line feed
                default -> isInvalid(character) ? ofInvalid.apply(character) : null;
            };
            if (escaped != null) {
                xml.append(text, written, at).append(escaped);
                written = at + 1;
            }
        }
        xml.append(text.substring(written));
        children.forEach(child -> child.write(xml, ofInvalid));
        return xml.append("</").append(name).append('>');
    }

    /** Reads namespaces as plain attributes: the JDK's parser does not limit them, and needs quadratic time. */
    private static XMLStreamReader reader(String xml) throws XMLStreamException {
        if (xml.contains("<!DOCTYPE")) {  // skipping an invalid DTD, the parser prints or throws an unchecked error
            throw new XMLStreamException("the document has a DTD");
        }
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty("jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES);
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        return factory.createXMLStreamReader(new StringReader(xml));
    }

    private static XmlElement read(XMLStreamReader xml, Limits limits) throws XMLStreamException {
        XmlElement document = of("");
        Deque<XmlElement> open = new ArrayDeque<>(List.of(document));
        StringBuilder text = new StringBuilder();
        int count = 0;
        int textLength = 0;
        NameCount names = new NameCount();
        for (; xml.hasNext(); xml.next()) {
            countNames(xml, names);
            if (xml.getEventType() == START_ELEMENT) {
                if (++count > limits.elements()) {
                    throw new MalformedXml("A document has at most " + limits.elements() + " elements.");
                }
                XmlElement child = of(xml.getLocalName().substring(xml.getLocalName().indexOf(':') + 1));
                child.isNil = hasNil(xml);
                open.element().add(child);
                open.push(child);
                text.setLength(0);
            } else if (xml.getEventType() == END_ELEMENT) {
                XmlElement closed = open.pop();
                closed.text = closed.children.isEmpty() ? requireShort(closed.name, text, limits) : "";
            } else if (xml.isCharacters()) {
                String more = xml.getText();
                textLength += more.length() + ESCAPE_LENGTH * ESCAPED.countIn(more);
                if (textLength > MAX_TEXT_LENGTH) {
                    throw new MalformedXml("The texts of the document are too long.");
                }
                text.append(more);
            }
        }
        return document.children.get(0);
    }

    private static void countNames(XMLStreamReader xml, NameCount names) {
        if (xml.getEventType() == PROCESSING_INSTRUCTION) {
            names.add(xml.getPITarget());
        } else if (xml.getEventType() == START_ELEMENT) {
            names.add(xml.getLocalName());
            for (int i = 0; i < xml.getAttributeCount(); i++) {
                names.add(xml.getAttributePrefix(i) + ":" + xml.getAttributeLocalName(i));
            }
        }
    }

    private static boolean hasNil(XMLStreamReader xml) {
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            if (xml.getAttributeLocalName(i).equals("nil")) {
                return List.of("true", "1").contains(xml.getAttributeValue(i).strip());
            }
        }
        return false;
    }

    private static String requireShort(String name, StringBuilder text, Limits limits) {
        if (text.length() > limits.textLength()) {
            throw new MalformedXml("The text of " + name + " is too long.");
        }
        return text.toString();
    }
}

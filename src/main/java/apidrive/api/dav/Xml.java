package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.XMLConstants.XMLNS_ATTRIBUTE_NS_URI;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;

import apidrive.common.sql.PageLimit;
import apidrive.common.xml.XmlDeclaration;
import apidrive.common.xml.XmlElement;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.UploadRequest;
import com.google.common.base.Suppliers;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the XML of one request. Names without a namespace are those of {@code DAV:}. Not thread-safe. */
public final class Xml {
    static final String MEDIA_TYPE = "application/xml" + Answer.CHARSET;
    static final String DAV = "DAV:";
    private static final int MAX_BYTES = 64 * 1024;
    private static final int MAX_DEPTH = 32;  // checking and writing elements is recursive
    private static final int MAX_ELEMENTS = 500;  // a listing repeats the requested names for each file
    private static final int MAX_ATTRIBUTES = 1_000;  // parsed, each takes 300 bytes until the request ends
    private static final int MAX_NAMESPACE_BYTES = 64 * 1024;  // written, each property declares its own again
    private static final Pattern NOT_IN_URI = Pattern.compile("[\\s{}|^]");  // parsers join names with these

    private final DocumentBuilder parser;
    private final Supplier<Transformer> writer = Suppliers.memoize(Xml::newWriter);

    public Xml() {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            // Without a DOCTYPE there are no entities, which could read files, call URLs or fill the heap.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
            // Otherwise each entity in a text takes a node, and a body 33 times its size.
            factory.setFeature("http://apache.org/xml/features/dom/defer-node-expansion", false);
            factory.setCoalescing(true);
            factory.setIgnoringComments(true);
            parser = factory.newDocumentBuilder();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("Java's XML library lacks a feature", e);
        }
        parser.setErrorHandler(new DefaultHandler());  // otherwise the parser prints each error
    }

    /** Returns the body's root element; empty if there is no body. Throws MALFORMED and TOO_LARGE. */
    public Optional<Element> read(HttpServletRequest http, String root) throws IOException {
        return read(body(http), DAV, root);
    }

    /** Returns the bytes of the body, not yet parsed. Throws MALFORMED and TOO_LARGE. */
    public static byte[] body(HttpServletRequest http) throws IOException {
        UploadRequest.requireUnencoded(http);
        return Bodies.read(http.getInputStream(), Bodies.contentLength(http), MAX_BYTES);
    }

    /** Returns the root element of a {@link #body}; empty if that is empty. Throws MALFORMED and TOO_LARGE. */
    public Optional<Element> read(byte[] bytes, String namespace, String root) {
        if (bytes.length == 0) {
            return Optional.empty();
        }
        if (!XmlDeclaration.isSupported(bytes)) {  // XML 1.1 also has characters that would make listings invalid
            throw MALFORMED.because("the body is not XML 1.0 in UTF-8 or UTF-16");
        }
        Document body = parse(bytes);
        String wanted = "{" + namespace + "}" + root;
        if (!name(body.getDocumentElement()).equals(wanted)) {
            throw MALFORMED.because("the body must be XML 1.0 with the root " + wanted);
        }
        if (body.getElementsByTagName("*").getLength() > MAX_ELEMENTS
                || attributes(body.getDocumentElement()) > MAX_ATTRIBUTES) {
            throw TOO_LARGE.because("the body has more than " + MAX_ELEMENTS + " elements, or more than "
                    + MAX_ATTRIBUTES + " attributes");
        }
        if (namespaceBytes(body.getDocumentElement()) > MAX_NAMESPACE_BYTES) {
            throw TOO_LARGE.because("the namespaces of the properties are too long; send fewer at a time");
        }
        refuseUnsafeNodes(body);
        return Optional.of(body.getDocumentElement());
    }

    /**
     * Returns the text of a client's element, which declares the namespaces that it uses. Later answers contain this
     * text as it is. Throws MALFORMED if it would make them invalid.
     */
    String toStored(Element element) {
        StringWriter text = new StringWriter();
        try {
            writer.get().transform(new DOMSource(element), new StreamResult(text));
        } catch (TransformerException e) {
            throw MALFORMED.because("an element cannot be written as XML", e);
        }
        parse(text.toString().getBytes(UTF_8));
        return text.toString();
    }

    /** Returns an answer whose root element contains {@code xml}, in which {@code DAV:} has the prefix {@code d}. */
    static Answer answer(int status, String root, String xml) {
        String document = "<d:" + root + " xmlns:d=\"" + DAV + "\">" + xml + "</d:" + root + ">";
        return Answer.of(status).body(MEDIA_TYPE, (XmlElement.DECLARATION + document).getBytes(UTF_8));
    }

    /** Returns the expanded name, {@code {namespace}name}; only the name if the element has no namespace. */
    static String name(Element element) {
        String namespace = element.getNamespaceURI();
        return (namespace == null ? "" : "{" + namespace + "}") + element.getLocalName();
    }

    /** Whether the element has this local name in {@code DAV:}. */
    public static boolean is(Element element, String name) {
        return DAV.equals(element.getNamespaceURI()) && name.equals(element.getLocalName());
    }

    /** Returns the first child with this local name in {@code DAV:}. */
    public static Optional<Element> child(Element parent, String name) {
        return children(parent).stream().filter(child -> is(child, name)).findFirst();
    }

    /** Returns the child elements, in their order. */
    public static List<Element> children(Element parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(Element.class::isInstance).map(Element.class::cast).toList();
    }

    private static Transformer newWriter() {
        try {
            Transformer writer = TransformerFactory.newDefaultInstance().newTransformer();
            writer.setOutputProperty(OutputKeys.METHOD, "xml");  // even for a property with the name html
            writer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            return writer;
        } catch (TransformerException e) {
            throw new IllegalStateException("Java's XML library cannot write", e);
        }
    }

    private Document parse(byte[] bytes) {
        try {
            return parser.parse(new ByteArrayInputStream(bytes));
        } catch (SAXException | IOException e) {
            throw MALFORMED.because("the body is not XML, has a DOCTYPE, or has more than " + MAX_DEPTH + " levels",
                    e);
        }
    }

    private static int attributes(Element element) {
        return element.getAttributes().getLength() + children(element).stream().mapToInt(Xml::attributes).sum();
    }

    /** Adds up the namespace of each element and attribute. */
    private static int namespaceBytes(Element element) {
        return withAttributes(element)
                .map(Node::getNamespaceURI).filter(Objects::nonNull).mapToInt(PageLimit::bytes).sum()
                + children(element).stream().mapToInt(Xml::namespaceBytes).sum();
    }

    /** The parser accepts these, but they would make later listings invalid for other parsers, such as Expat. */
    private static void refuseInvalidName(Node node) {
        String namespace = XMLNS_ATTRIBUTE_NS_URI.equals(node.getNamespaceURI()) ? node.getNodeValue() : "";
        if (node.getNodeName().startsWith(":") || NOT_IN_URI.matcher(namespace).find()) {
            throw MALFORMED.because("the body has a name that begins with a colon, or a namespace that is not a URI");
        }
    }

    /** A processing instruction could turn off the writer's escaping, and so add any XML to a listing. */
    private static void refuseUnsafeNodes(Node parent) {
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.PROCESSING_INSTRUCTION_NODE) {
                throw MALFORMED.because("the body contains a processing instruction");
            }
            if (child.getNodeName().equals("xmlns")) {  // a client that reads it into a DOM could fail
                throw MALFORMED.because("an element cannot have the name xmlns");
            }
            if (child instanceof Element element) {
                withAttributes(element).forEach(Xml::refuseInvalidName);
            }
            refuseUnsafeNodes(child);
        }
    }

    private static Stream<Node> withAttributes(Element element) {
        NamedNodeMap all = element.getAttributes();
        return Stream.concat(Stream.of(element), IntStream.range(0, all.getLength()).mapToObj(all::item));
    }
}

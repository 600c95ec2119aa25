package apidrive.store.cloud;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an XML answer. Namespaces are ignored, because S3 servers disagree about them. Not thread-safe. */
record Xml(Element element) {
    private static final int MAX_DEPTH = 32;  // reading the text of an element is recursive

    /** Returns the root element; empty unless the body is XML whose root has this name. */
    static Optional<Xml> parse(byte[] body, String root) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            // Without a DOCTYPE there are no entities, which could read files, call URLs or fill the heap.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());  // otherwise the parser prints each error
            return Optional.of(parser.parse(new ByteArrayInputStream(body)).getDocumentElement())
                    .filter(element -> root.equals(element.getLocalName())).map(Xml::new);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("Java's XML library lacks a feature", e);
        } catch (SAXException | IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the texts of all descendants with this name. */
    List<String> texts(String name) {
        NodeList found = element.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> found.item(index).getTextContent().strip())
                .toList();
    }

    /** Returns the text of the first descendant with this name that is not empty. */
    Optional<String> text(String name) {
        return texts(name).stream().filter(text -> !text.isEmpty()).findFirst();
    }
}

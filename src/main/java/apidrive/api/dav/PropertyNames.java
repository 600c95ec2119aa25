package apidrive.api.dav;

import static javax.xml.XMLConstants.XML_NS_URI;

import java.util.Map;

import apidrive.common.xml.XmlElement;
import com.google.common.xml.XmlEscapers;
import org.w3c.dom.Element;

/**
 * Names properties by texts, whatever prefixes a client has chosen. A name is {@code d:getetag} in a namespace with
 * one of the {@link #PREFIXES}, and otherwise the {@linkplain Xml#name expanded name}, such as {@code {urn:z}note}.
 */
public final class PropertyNames {
    /** The prefixes that answers use. The sync apps look for them literally; the iOS app expects {@code x1}. */
    public static final Map<String, String> PREFIXES = Map.of(Xml.DAV, "d", "http://owncloud.org/ns", "oc",
            "http://nextcloud.org/ns", "nc", "http://open-collaboration-services.org/ns", "x1",
            XML_NS_URI, "xml");  // XML allows no other way to write this namespace

    private PropertyNames() {
    }

    /** Returns the name of an element of a request. */
    public static String of(Element element) {
        return ofExpanded(Xml.name(element));
    }

    /** Whether a name is in a namespace with one of the {@link #PREFIXES}. */
    public static boolean isPrefixed(String name) {
        return !isExpanded(name) && name.contains(":");
    }

    /** Returns the name for an {@linkplain Xml#name expanded name}, under which a dead property is stored. */
    static String ofExpanded(String expanded) {
        String prefix = isExpanded(expanded) ? PREFIXES.get(namespace(expanded)) : null;
        return prefix == null ? expanded : prefix + ":" + localName(expanded);
    }

    /** Returns a new element with this name, for an answer that declares the {@link #PREFIXES}. */
    static XmlElement element(String name) {
        return isExpanded(name) ? XmlElement.of(localName(name)).withAttribute("xmlns", escapedNamespace(name))
                : XmlElement.of(name);
    }

    /** Returns the XML of an empty element with this name, for an answer that declares the {@link #PREFIXES}. */
    static String emptyElement(String name) {
        return isExpanded(name) ? "<" + localName(name) + " xmlns=\"" + escapedNamespace(name) + "\"/>"
                : "<" + name + "/>";
    }

    private static boolean isExpanded(String name) {
        return name.startsWith("{");
    }

    private static String namespace(String expanded) {
        return expanded.substring(1, expanded.lastIndexOf('}'));
    }

    private static String escapedNamespace(String expanded) {
        return XmlEscapers.xmlAttributeEscaper().escape(namespace(expanded));
    }

    private static String localName(String expanded) {
        return expanded.substring(expanded.lastIndexOf('}') + 1);
    }
}

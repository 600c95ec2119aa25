package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.dav.Xml;
import apidrive.common.xml.XmlElement;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import com.google.common.xml.XmlEscapers;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/**
 * Writes the properties that a request has asked for (RFC 4918 §13). The apps look for the literal prefixes, and some
 * read only the first {@code propstat}.
 */
public final class Multistatus {
    /** The prefix of each namespace in which this server has properties. The iOS app expects {@code x1}. */
    public static final Map<String, String> PREFIXES = Map.of("DAV:", "d", "http://owncloud.org/ns", "oc",
            "http://nextcloud.org/ns", "nc", "http://open-collaboration-services.org/ns", "x1");
    /**
     * The desktop app refuses a listing unless this header contains "application/xml; charset=utf-8". Tomcat removes
     * the space before a charset, but not from a quoted value.
     */
    private static final String MEDIA_TYPE = "application/xml; x=\"application/xml; charset=utf-8\"";
    private static final String START = XmlElement.DECLARATION + PREFIXES.entrySet().stream()
            .map(item -> " xmlns:" + item.getValue() + "=\"" + item.getKey() + "\"").sorted()
            .collect(Collectors.joining("", "<d:multistatus", ">"));
    private static final String END = "</d:multistatus>\n";
    /** What a request without names gets. */
    private static final List<Name> USUAL = Stream.of("d:resourcetype", "d:getlastmodified", "d:getetag",
                    "d:getcontentlength", "d:getcontenttype", "oc:id", "oc:fileid", "oc:permissions", "oc:size")
            .map(name -> new Name(name, true, "")).toList();

    /** Receives the text of each {@link #response}. */
    @FunctionalInterface
    public interface Output {
        void add(String response) throws IOException;
    }

    /** Writes all responses of an answer. */
    @FunctionalInterface
    public interface Responses {
        void writeTo(Output output) throws IOException;
    }

    /**
     * @param text    the prefixed name; {@code {namespace}name} if the namespace has no prefix
     * @param missing the element that says that the property is missing
     */
    private record Name(String text, boolean hasPrefix, String missing) {
        static Name of(Element element) {
            String namespace = Objects.requireNonNullElse(element.getNamespaceURI(), "");
            String prefix = PREFIXES.get(namespace);
            String text = name(element);
            return new Name(text, prefix != null, prefix != null ? "<" + text + "/>" : "<%s xmlns=\"%s\"/>"
                    .formatted(element.getLocalName(), XmlEscapers.xmlAttributeEscaper().escape(namespace)));
        }
    }

    private final List<Name> wanted;

    /** {@code prop} is the element with the names of the wanted properties; without it, the usual ones are written. */
    public Multistatus(Optional<Element> prop) {
        this.wanted = prop.map(names -> Xml.children(names).stream().map(Name::of).distinct().toList()).orElse(USUAL);
    }

    /** Returns the name of an element with one of the {@link #PREFIXES}, or else as {@code {namespace}name}. */
    static String name(Element element) {
        String prefix = PREFIXES.get(Objects.requireNonNullElse(element.getNamespaceURI(), ""));
        return prefix == null ? Xml.name(element) : prefix + ":" + element.getLocalName();
    }

    /** Reads the body of a PROPFIND. Throws MALFORMED and TOO_LARGE. */
    public static Multistatus ofPropfind(HttpServletRequest http) throws IOException {
        return new Multistatus(new Xml().read(http, "propfind").flatMap(body -> Xml.child(body, "prop")));
    }

    /** Whether a PROPFIND also asks for what a folder contains. Throws FORBIDDEN unless Depth is 0 or 1. */
    public static boolean wantsChildren(HttpServletRequest http) {
        String depth = Objects.requireNonNullElse(http.getHeader("Depth"), "1");
        if (!depth.matches("[01]")) {
            throw FORBIDDEN.because("Depth must be 0 or 1");
        }
        return depth.equals("1");
    }

    /** Returns an answer with one response. */
    public static Answer answer(String response) {
        return Answer.of(207).body(MEDIA_TYPE, (START + response + END).getBytes(UTF_8));
    }

    /** Returns a streamed answer. If {@code responses} fails, the XML has no end, and the connection is closed. */
    public static Answer answer(HttpServletRequest http, Responses responses) {
        return Answer.of(207).with("Content-Type", MEDIA_TYPE)
                .body(out -> AbortedResponseFilter.guard(http, "listing for a sync app", () -> {
                    out.write(START.getBytes(UTF_8));
                    responses.writeTo(response -> out.write(response.getBytes(UTF_8)));
                    out.write(END.getBytes(UTF_8));
                }));
    }

    /** Returns the response for a folder that has no other properties. */
    public String folder(String href) {
        return response(href, name -> name.equals("d:resourcetype") ? Optional.of(XmlElement.of("d:collection"))
                : Optional.empty());
    }

    /** Returns the response for a URL. {@code values} returns a value like {@link PropertySource.Property}. */
    public String response(String href, Function<String, Optional<?>> values) {
        return response(href, values, Map.of());
    }

    /**
     * Returns the response for a URL, with the dead properties that clients have set. Those in our namespaces are left
     * out: apps obey them, so one member of a group could send the others' downloads to another server.
     */
    String response(String href, Function<String, Optional<?>> values, Map<String, String> dead) {
        StringBuilder found = new StringBuilder();
        StringBuilder missing = new StringBuilder();
        for (Name name : wanted) {
            Optional<String> xml = !name.hasPrefix() ? Optional.ofNullable(dead.get(name.text()))
                    : values.apply(name.text()).map(value -> element(name.text(), value).toXml());
            xml.ifPresentOrElse(found::append, () -> missing.append(name.missing()));
        }
        return "<d:response>" + XmlElement.of("d:href").withText(href).toXml() + propstat(found, "200 OK")
                + (missing.isEmpty() ? "" : propstat(missing, "404 Not Found")) + "</d:response>";
    }

    private static String propstat(CharSequence properties, String status) {
        return "<d:propstat><d:prop>" + properties + "</d:prop><d:status>HTTP/1.1 " + status
                + "</d:status></d:propstat>";
    }

    private static XmlElement element(String name, Object value) {
        if (value instanceof List<?> children) {
            return XmlElement.of(name).addAll(children.stream().map(XmlElement.class::cast));
        }
        return value instanceof XmlElement child ? XmlElement.of(name).add(child)
                : XmlElement.of(name).withText(value);
    }
}

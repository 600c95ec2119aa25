package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.xml.XmlElement;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/**
 * Knows which properties a request asks for, and writes the answer (RFC 4918 §9.1, §13). It keeps only their
 * {@link PropertyNames}, so the body need not stay in memory while the client reads. Thread-safe.
 */
public final class Multistatus {
    private static final String START = XmlElement.DECLARATION + PropertyNames.PREFIXES.entrySet().stream()
            .filter(item -> !item.getValue().equals("xml"))  // every document has this prefix
            .map(item -> " xmlns:" + item.getValue() + "=\"" + item.getKey() + "\"").sorted()
            .collect(Collectors.joining("", "<d:multistatus", ">"));
    private static final String END = "</d:multistatus>\n";
    private static final Map<Integer, String> REASONS =
            Map.of(200, "OK", 403, "Forbidden", 404, "Not Found", 424, "Failed Dependency");
    /** What {@code allprop} and {@code propname} return, unless the caller has its own list. */
    private static final List<String> USUAL = List.of("d:resourcetype", "d:getlastmodified", "d:getetag",
            "d:getcontentlength", "d:getcontenttype", "oc:id", "oc:fileid", "oc:permissions", "oc:size");

    /** A value that is already the XML of the property's whole element. It is written without escaping. */
    public record Verbatim(String xml) {
    }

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

    /** The three forms of a PROPFIND (RFC 4918 §14.20). */
    private enum Form { PROP, ALLPROP, PROPNAME }

    private final Form form;
    private final List<String> named;

    private Multistatus(Form form, Optional<Element> names) {
        this.form = form;
        this.named = names.map(Xml::children).orElse(List.of()).stream().map(PropertyNames::of).distinct().toList();
    }

    /** Asks for the properties that the element {@code prop} names; without it, for {@code allprop}. */
    public static Multistatus of(Optional<Element> prop) {
        return new Multistatus(prop.isPresent() ? Form.PROP : Form.ALLPROP, prop);
    }

    /** Reads the body of a PROPFIND; an empty body means {@code allprop}. Throws MALFORMED and TOO_LARGE. */
    public static Multistatus ofPropfind(HttpServletRequest http) throws IOException {
        return new Xml().read(http, "propfind").map(Multistatus::ofPropfind).orElse(of(Optional.empty()));
    }

    private static Multistatus ofPropfind(Element body) {
        if (Stream.of("prop", "allprop", "propname").filter(name -> Xml.child(body, name).isPresent()).count() != 1) {
            throw MALFORMED.because("propfind needs exactly one of prop, allprop and propname");
        }
        Optional<Element> prop = Xml.child(body, "prop");
        Form withoutProp = Xml.child(body, "propname").isPresent() ? Form.PROPNAME : Form.ALLPROP;
        return prop.isPresent() ? of(prop) : new Multistatus(withoutProp, Xml.child(body, "include"));
    }

    /** Returns an answer with one response. */
    public static Answer answer(String response) {
        return Answer.of(207).body(Xml.MEDIA_TYPE, (START + response + END).getBytes(UTF_8));
    }

    /** Returns a streamed answer. If {@code responses} fails, the XML has no end, and the connection is closed. */
    public static Answer answer(HttpServletRequest http, Responses responses) {
        return Answer.of(207).with("Content-Type", Xml.MEDIA_TYPE)
                .body(out -> AbortedResponseFilter.guard(http, "WebDAV listing", () -> {
                    out.write(START.getBytes(UTF_8));
                    responses.writeTo(response -> out.write(response.getBytes(UTF_8)));
                    out.write(END.getBytes(UTF_8));
                }));
    }

    /** Answers a PROPPATCH (RFC 4918 §9.2.1), given the names of its properties by status: 200, 403 or 424. */
    public static Answer patched(String href, Map<Integer, List<String>> names) {
        StringBuilder propstats = new StringBuilder();
        new TreeMap<>(names).forEach((status, some) -> propstats.append(
                propstat(some.stream().map(PropertyNames::emptyElement).collect(Collectors.joining()), status)));
        return answer(responseOf(href, propstats.toString()));
    }

    /** Returns the value of {@code d:resourcetype} (RFC 4918 §15.9). */
    public static Verbatim resourceType(boolean isFolder) {
        return new Verbatim(isFolder ? "<d:resourcetype><d:collection/></d:resourcetype>" : "<d:resourcetype/>");
    }

    /** Returns the response for a folder that has no other properties. */
    public String folder(String href) {
        return response(href, name -> Optional.of(resourceType(true)).filter(_ -> name.equals("d:resourcetype")));
    }

    /**
     * Returns the response for a URL.
     *
     * @param values returns the value for a name: an {@link XmlElement}, a list of these, a {@link Verbatim}, or a
     *               text; empty if there is no such property
     */
    public String response(String href, Function<String, Optional<?>> values) {
        return response(href, USUAL, values);
    }

    /** Returns the response for a URL, where {@code all} has the names for {@code allprop} and {@code propname}. */
    String response(String href, Collection<String> all, Function<String, Optional<?>> values) {
        StringBuilder found = new StringBuilder();
        StringBuilder missing = new StringBuilder();
        List<String> names = form == Form.PROP ? named
                : Stream.concat(all.stream(), named.stream()).distinct().toList();
        for (String name : names) {
            Optional<?> value = values.apply(name);
            if (value.isPresent()) {
                found.append(form == Form.PROPNAME ? PropertyNames.emptyElement(name) : property(name, value.get()));
            } else if (form == Form.PROP || named.contains(name)) {
                missing.append(PropertyNames.emptyElement(name));
            }
        }
        // Some clients read only the first propstat, so that of 200 comes first, even if it is empty.
        return responseOf(href, propstat(found, 200) + (missing.isEmpty() ? "" : propstat(missing, 404)));
    }

    private static String responseOf(String href, String propstats) {
        return "<d:response>" + XmlElement.of("d:href").withText(href).toXml() + propstats + "</d:response>";
    }

    private static String propstat(CharSequence properties, int status) {
        return "<d:propstat><d:prop>" + properties + "</d:prop><d:status>HTTP/1.1 " + status + " "
                + REASONS.get(status) + "</d:status></d:propstat>";
    }

    private static String property(String name, Object value) {
        if (value instanceof Verbatim verbatim) {
            return verbatim.xml();
        }
        XmlElement element = PropertyNames.element(name);
        if (value instanceof List<?> children) {
            return element.addAll(children.stream().map(XmlElement.class::cast)).toXml();
        }
        return (value instanceof XmlElement child ? element.add(child) : element.withText(value)).toXml();
    }
}

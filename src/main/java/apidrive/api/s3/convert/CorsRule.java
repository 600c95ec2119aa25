package apidrive.api.s3.convert;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.S3Request;
import apidrive.common.text.LowerCase;
import apidrive.common.xml.XmlElement;

/**
 * A CORS rule of a bucket ("CORSRule" in the Amazon S3 API Reference). An origin or a header may have one {@code *},
 * which stands for any text.
 *
 * @param headers the headers that a page may send
 * @param exposed the headers that a page may read
 */
public record CorsRule(Optional<String> id, List<String> origins, List<String> methods, List<String> headers,
        List<String> exposed, Optional<Integer> maxAgeSeconds) {
    private static final String ROOT = "CORSConfiguration";
    private static final int MAX_BYTES = 64 << 10;  // as at Amazon
    private static final int MAX_RULES = 100;
    private static final int MAX_EXPOSED_LENGTH = 2_048;  // all must fit into the 32 KiB of a response's headers
    private static final Pattern METHOD = Pattern.compile("GET|HEAD|PUT|POST|DELETE");
    private static final Pattern WITH_WILDCARD = Pattern.compile("[!-~&&[^*]]*+\\*?[!-~&&[^*]]*+");
    private static final Pattern HEADER_NAME = Pattern.compile("[\\w*.-]+");

    /** Reads a {@code CORSConfiguration}. Throws MalformedXML and InvalidRequest. */
    public static List<CorsRule> parse(byte[] document) {
        List<XmlElement> rules = XmlElement.parse(document, ROOT).requireOnly("CORSRule").children("CORSRule");
        if (rules.isEmpty() || rules.size() > MAX_RULES) {
            throw S3Error.MALFORMED_XML.because("A bucket has 1 to " + MAX_RULES + " CORS rules.");
        }
        return rules.stream().map(CorsRule::of).toList();
    }

    /** Returns the document for {@link #parse}. Throws InvalidRequest if it is too large. */
    public static XmlElement document(List<CorsRule> rules) {
        XmlElement root = S3Xml.root(ROOT).addAll(rules.stream().map(CorsRule::toXml));
        if (root.toXml().length() > MAX_BYTES) {
            throw S3Error.INVALID_REQUEST.because("The CORS rules of a bucket have at most " + MAX_BYTES + " bytes.");
        }
        return root;
    }

    /** Whether a page of this origin may send a request with this method and these headers. */
    public boolean allows(String origin, String method, List<String> sentHeaders) {
        return methods.contains(method) && matcher(origins).test(origin)
                && sentHeaders.stream().allMatch(matcher(headers));
    }

    /** Prepares the patterns only once, because thousands of them can meet a hundred headers. */
    private static Predicate<String> matcher(List<String> patterns) {
        List<String[]> split = patterns.stream().map(pattern -> LowerCase.of(pattern).split("\\*", -1)).toList();
        return text -> {
            String sent = LowerCase.of(text);
            return split.stream().anyMatch(ends -> ends.length == 1 ? sent.equals(ends[0]) : sent.startsWith(ends[0])
                    && sent.endsWith(ends[1]) && sent.length() >= ends[0].length() + ends[1].length());
        };
    }

    private static CorsRule of(XmlElement xml) {
        xml.requireOnly("ID", "AllowedOrigin", "AllowedMethod", "AllowedHeader", "ExposeHeader", "MaxAgeSeconds");
        CorsRule rule = new CorsRule(xml.text("ID"), texts(xml, "AllowedOrigin", WITH_WILDCARD),
                texts(xml, "AllowedMethod", METHOD), texts(xml, "AllowedHeader", WITH_WILDCARD),
                texts(xml, "ExposeHeader", HEADER_NAME),
                xml.text("MaxAgeSeconds").map(text -> S3Request.number("MaxAgeSeconds", text.strip())));
        if (rule.origins.isEmpty() || rule.methods.isEmpty()) {
            throw S3Error.MALFORMED_XML.because("A CORS rule needs an AllowedOrigin and an AllowedMethod.");
        }
        if (String.join(", ", rule.exposed).length() > MAX_EXPOSED_LENGTH) {
            throw S3Error.INVALID_REQUEST.because("A CORS rule exposes too many headers.");
        }
        return rule;
    }

    private static List<String> texts(XmlElement rule, String name, Pattern valid) {
        List<String> texts = rule.children(name).stream().map(child -> child.text().strip()).distinct().toList();
        texts.stream().filter(text -> text.isEmpty() || !valid.matcher(text).matches()).findFirst().ifPresent(text -> {
            throw S3Error.INVALID_REQUEST.because(name + " cannot be '" + text + "'.");
        });
        return texts;
    }

    private XmlElement toXml() {
        XmlElement xml = XmlElement.of("CORSRule").add("ID", id);
        origins.forEach(origin -> xml.add("AllowedOrigin", origin));
        methods.forEach(method -> xml.add("AllowedMethod", method));
        headers.forEach(header -> xml.add("AllowedHeader", header));
        exposed.forEach(header -> xml.add("ExposeHeader", header));
        return xml.add("MaxAgeSeconds", maxAgeSeconds);
    }
}

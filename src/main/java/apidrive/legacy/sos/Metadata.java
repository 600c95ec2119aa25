package apidrive.legacy.sos;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.tree.Label;
import apidrive.common.wire.HeaderText;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The metadata of a blob: header fields of the upload that begin with {@code X-}, and that each download returns. SOS
 * keeps all of them. This node ignores fields that proxies add, and fields that browsers or web servers obey.
 */
final class Metadata {
    /** The header field with the media type of the blob. */
    static final String MIME_TYPE = "X-Mime-Type";
    /** The size limit for all names and values together. They must fit into the headers of an answer. */
    static final int MAX_BYTES = 4_096;
    /** A field name in lower case. */
    private static final Pattern NAME = Pattern.compile("x-[!#$%&'*+.^_`|~0-9a-z-]+");

    /** Fields that proxies and load balancers add, such as the address of the client, and credentials. */
    private static final List<String> PROXY_HEADERS = List.of("x-forwarded", "x-forwarded-", "x-original-",
            "x-real-ip", "x-client-ip", "x-cluster-client-ip", "x-true-client-ip", "x-remote-", "x-proxyuser-",
            "x-proxy-", "x-nginx-proxy", "x-varnish", "x-via", "x-scheme", "x-url-scheme", "x-ssl-", "x-request-id",
            "x-request-start", "x-correlation-id", "x-trace-id", "x-b3-", "x-cloud-trace-context", "x-amzn-",
            "x-amz-cf-", "x-azure-", "x-arr-", "x-appengine-", "x-goog-", "x-envoy-", "x-auth-", "x-api-key",
            "x-csrf-token", "x-xsrf-token");
    /** Fields that browsers obey. This node sets them itself. */
    private static final List<String> BROWSER_HEADERS = List.of("x-content-type-options", "x-content-security-policy",
            "x-content-security-policy-", "x-frame-options", "x-xss-protection", "x-webkit-", "x-ua-compatible",
            "x-dns-prefetch-control", "x-download-options", "x-permitted-cross-domain-policies");
    /** Fields that could make a reverse proxy serve one of its own files, or delay the response. */
    private static final List<String> SERVER_HEADERS = List.of("x-accel-", "x-sendfile", "x-sendfile-", "x-lighttpd-",
            "x-litespeed-", "x-reproxy-");
    private static final List<List<String>> IGNORED = List.of(PROXY_HEADERS, BROWSER_HEADERS, SERVER_HEADERS);

    private Metadata() {
    }

    /**
     * Returns the metadata in the header of a request, by canonical names. If a field is repeated, its first value
     * counts. Throws TOO_LARGE.
     */
    static Map<String, String> of(HttpServletRequest request) {
        Map<String, String> metadata = new TreeMap<>();
        int bytes = 0;
        for (String name : Collections.list(request.getHeaderNames())) {
            String value = HeaderText.decode(request.getHeader(name));
            if (isMetadata(name) && metadata.putIfAbsent(canonical(name), value) == null) {
                bytes += (name + value).getBytes(StandardCharsets.UTF_8).length;
            }
        }
        if (bytes > MAX_BYTES) {
            throw TOO_LARGE.because("the fields that begin with X- have more than " + MAX_BYTES + " bytes");
        }
        return metadata;
    }

    /** Returns the metadata as headers. Each UTF-8 byte of a value becomes one ISO 8859-1 character. */
    static Map<String, String> fields(Map<String, String> metadata) {
        Map<String, String> fields = new LinkedHashMap<>();
        metadata.forEach((name, value) -> {
            if (isMetadata(name)) {
                fields.put(name, new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
            }
        });
        return fields;
    }

    /** Returns the media type of the blob; {@link Label#NONE} if the client sent none, or an invalid one. */
    static Label label(Map<String, String> metadata) {
        return Label.of(metadata.get(MIME_TYPE), null);
    }

    /**
     * Whether the field belongs to the metadata. In the lists, a name that ends in a hyphen stands for all names that
     * begin with it.
     */
    static boolean isMetadata(String name) {
        String lower = LowerCase.of(name);
        return NAME.matcher(lower).matches() && IGNORED.stream().flatMap(List::stream)
                .noneMatch(ignored -> ignored.endsWith("-") ? lower.startsWith(ignored) : lower.equals(ignored));
    }

    /** Writes each word of the name with a capital letter, as SOS does. */
    static String canonical(String name) {
        StringBuilder canonical = new StringBuilder(LowerCase.of(name));
        for (int i = 0; i < canonical.length(); i++) {
            if (i == 0 || canonical.charAt(i - 1) == '-') {
                canonical.setCharAt(i, Character.toUpperCase(canonical.charAt(i)));
            }
        }
        return canonical.toString();
    }
}

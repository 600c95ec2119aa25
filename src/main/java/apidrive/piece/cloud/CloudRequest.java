package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.common.net.Hosts;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** An HTTP request to a cloud. {@link #toString()} hides the URL, header fields and body, which may be secret. */
public record CloudRequest(String method, URI url, Map<String, String> headers, byte[] body) {
    static final String BYTES_TYPE = "application/octet-stream";
    private static final int MAX_PORT = 65_535;

    static CloudRequest of(String method, String url) {
        return new CloudRequest(method, URI.create(url), Map.of(), new byte[0]);
    }

    /** Reads a URL from an untrusted source; empty unless it is http or https, with a valid host and no user. */
    public static Optional<URI> parseUrl(String text) {
        try {
            return Optional.of(new URI(text)).filter(_ -> text.startsWith("https://") || text.startsWith("http://"))
                    .filter(url -> Hosts.isCanonical(url) && url.getRawUserInfo() == null)
                    .filter(url -> url.getPort() <= MAX_PORT);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Percent-encodes a value for a query or a form. */
    static String encode(String value) {
        return URLEncoder.encode(value, UTF_8).replace("+", "%20");
    }

    /** Writes a query or a form. */
    static String encode(Map<String, String> parameters) {
        return parameters.entrySet().stream().map(one -> one.getKey() + "=" + encode(one.getValue()))
                .collect(Collectors.joining("&"));
    }

    CloudRequest with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new CloudRequest(method, url, all, body);
    }

    CloudRequest withBody(String type, byte[] bytes) {
        return new CloudRequest(method, url, headers, bytes).with("Content-Type", type);
    }

    CloudRequest withJson(Document document) {
        return withBody(Format.JSON_TYPE, Format.JSON.write(document));
    }

    @Override
    public String toString() {
        return method + " " + url.getHost();
    }
}

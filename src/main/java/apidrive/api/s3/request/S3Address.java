package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.RequestPath;
import apidrive.http.auth.Forwarded;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The parts of a request that its signature covers, but that forwarding changes.
 *
 * @param prefix  the start of the path that the client sent: any context path, and any {@code /s3}
 * @param path    the rest of that path, still encoded
 * @param bucket  the bucket in the host name; empty for path style
 * @param headers the client's values of {@link #HOP_HEADERS}
 */
public record S3Address(String prefix, String path, Optional<String> bucket, Map<String, String> headers) {
    static final Set<String> HOP_HEADERS =
            Set.of("connection", "content-length", "date", "expect", "host", "origin", "te", "transfer-encoding");
    private static final String HEADER = "Apidrive-S3-Address";
    private static final String PREFIX = "/s3";

    /** {@code domain} is the setting APIDRIVE_S3_DOMAIN. */
    public static S3Address of(HttpServletRequest request, Optional<String> domain) {
        String uri = request.getRequestURI();
        if (Forwarded.of(request).isPresent()) {
            return decode(request.getHeader(HEADER), uri);
        }
        Optional<String> bucket = domain.flatMap(name -> bucketOfHost(request, name));
        int start = request.getContextPath().length();
        if (bucket.isEmpty() && RequestPath.isIn(uri.substring(start), Set.of(PREFIX))) {
            start += PREFIX.length();  // no bucket has so short a name
        }
        return new S3Address(uri.substring(0, start), uri.substring(start), bucket, hopHeaders(request::getHeader));
    }

    private static Optional<String> bucketOfHost(HttpServletRequest request, String domain) {
        return Optional.of(request.getServerName().toLowerCase(Locale.ROOT))
                .filter(host -> host.endsWith("." + domain))
                .map(host -> host.substring(0, host.length() - domain.length() - 1));
    }

    /** Returns {@code /bucket/key}, still encoded. */
    String resource() {
        return bucket.map("/"::concat).orElse("") + (path.isEmpty() ? "/" : path);
    }

    /** Returns the URL that the client used, without its query. */
    public String url(boolean isSecure) {
        return (isSecure ? "https://" : "http://") + headers.get("host") + prefix + path;
    }

    /** Returns the header that carries this address to the directory node. */
    public Map<String, String> encode() {
        Document fields = new Document().with("prefix", prefix).with("path-length", path.length())
                .with("bucket", bucket.orElse(null));
        headers.forEach(fields::with);
        return Map.of(HEADER, Base64.getEncoder().encodeToString(Format.JSON.write(fields)));
    }

    private static S3Address decode(String header, String uri) {
        if (header == null) {
            throw MALFORMED.because("this request was not forwarded as an S3 request");
        }
        Document fields = Format.JSON.readDocument(Base64.getDecoder().decode(header));
        String path = uri.substring(uri.length() - (int) fields.number("path-length").orElseThrow());
        return new S3Address(fields.text("prefix").orElseThrow(), path, fields.text("bucket"),
                hopHeaders(name -> fields.text(name).orElse(null)));
    }

    private static Map<String, String> hopHeaders(UnaryOperator<String> values) {
        return HOP_HEADERS.stream().filter(name -> values.apply(name) != null)
                .collect(Collectors.toMap(name -> name, values));
    }
}

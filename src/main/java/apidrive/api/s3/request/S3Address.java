package apidrive.api.s3.request;

import java.util.Optional;
import java.util.Set;

import apidrive.common.text.LowerCase;
import apidrive.http.RequestPath;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Where a request was sent, as its signature covers it.
 *
 * @param prefix  the start of the path that the client sent: any context path, and any {@code /s3}
 * @param path    the rest of that path, still encoded
 * @param bucket  the bucket in the host name; empty for path style
 * @param host    the value of the header Host
 */
public record S3Address(String prefix, String path, Optional<String> bucket, String host) {
    private static final String PREFIX = "/s3";

    /** {@code domain} is the setting APIDRIVE_S3_DOMAIN. */
    public static S3Address of(HttpServletRequest request, Optional<String> domain) {
        String uri = request.getRequestURI();
        Optional<String> bucket = domain.flatMap(name -> bucketOfHost(request, name));
        int start = request.getContextPath().length();
        if (bucket.isEmpty() && RequestPath.isIn(uri.substring(start), Set.of(PREFIX))) {
            start += PREFIX.length();  // no bucket has so short a name
        }
        return new S3Address(uri.substring(0, start), uri.substring(start), bucket, request.getHeader("Host"));
    }

    private static Optional<String> bucketOfHost(HttpServletRequest request, String domain) {
        return Optional.of(LowerCase.of(request.getServerName()))
                .filter(host -> host.endsWith("." + domain))
                .map(host -> host.substring(0, host.length() - domain.length() - 1));
    }

    /** Returns {@code /bucket/key}, still encoded. */
    String resource() {
        return bucket.map("/"::concat).orElse("") + (path.isEmpty() ? "/" : path);
    }

    /** Returns the URL at which a request without a signature gets the same object. */
    public String url(boolean isSecure) {
        String base = bucket.isPresent() || prefix.endsWith(PREFIX) ? prefix : prefix + PREFIX;
        return (isSecure ? "https://" : "http://") + host + base + path;
    }
}

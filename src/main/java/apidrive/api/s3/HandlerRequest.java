package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.SignatureV4;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.gaul.s3proxy.checksum.FlexChecksum;

/** The request that S3Proxy sees: in path style, and without the headers that other classes act on. */
final class HandlerRequest extends HttpServletRequestWrapper {
    private static final Set<String> HIDDEN = Set.of(SignatureV4.PAYLOAD_HEADER, "authorization", "cookie",
            "x-amz-acl", "x-amz-decoded-content-length");
    /** S3Proxy would refuse these conditions of writes. The directory checks them in the write's transaction. */
    private static final Set<String> CONDITIONS =
            Set.of("if-match", "if-none-match", "x-amz-if-match-size", "x-amz-if-match-last-modified-time");

    private final S3Request request;
    private final Map<String, String> headers;
    private final Map<String, String> parameters;

    HandlerRequest(HttpServletRequest http, S3Request request) {
        super(http);
        this.request = request;
        this.parameters = new HashMap<>(request.parameters());
        parameters.keySet().retainAll(Features.parameters(request));
        parameters.replaceAll((name, value) ->
                name.startsWith("response-") ? RequestHead.headerValue(name, value) : value);
        this.headers = new HashMap<>(request.headers());
        headers.keySet().removeAll(HIDDEN);
        if (!AuthHeaders.isSafe(http)) {
            headers.keySet().removeAll(CONDITIONS);
        }
        if (request.isUpload()) {
            Stream.of(FlexChecksum.values()).map(FlexChecksum::header).forEach(headers::remove);
            // Without a length, S3Proxy would read the body into memory.
            headers.put("content-length", Long.toString(request.body().length().orElse(0)));
        }
    }

    @Override
    public String getMethod() {
        return request.method();
    }

    /** A slash follows each bucket, because S3Proxy answers {@code /healthz} itself. */
    @Override
    public String getRequestURI() {
        return request.bucket().isEmpty() && request.key().isEmpty() ? "/"
                : "/" + URLEncoder.encode(request.bucket(), UTF_8) + "/" + URLEncoder.encode(request.key(), UTF_8);
    }

    @Override
    public String getParameter(String name) {
        return parameters.get(name);
    }

    @Override
    public Enumeration<String> getParameterNames() {
        return Collections.enumeration(parameters.keySet());
    }

    @Override
    public String getHeader(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
        return Collections.enumeration(Stream.ofNullable(getHeader(name)).toList());
    }

    @Override
    public Enumeration<String> getHeaderNames() {
        return Collections.enumeration(headers.keySet());
    }

    /** An invalid date is ignored (RFC 9110 §13.1.3). */
    @Override
    public long getDateHeader(String name) {
        return Optional.ofNullable(getHeader(name)).flatMap(RequestHead::date).map(Instant::toEpochMilli).orElse(-1L);
    }

    @Override
    public String getContentType() {
        return getHeader("content-type");
    }
}

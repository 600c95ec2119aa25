package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.http.FileUrl;
import apidrive.http.form.Form;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The request line and headers of an S3 request, as the client sent them.
 *
 * @param headers    by their names in lower case; each character of a value is one byte
 * @param parameters the query, decoded; of a repeated parameter, the last value
 * @param query      the query as it was sent
 */
public record RequestHead(String method, S3Address address, Map<String, String> headers,
        Map<String, String> parameters, String query) {
    static final String AMZ = "x-amz-";
    static final String SESSION_TOKEN = "x-amz-security-token";
    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");  // RFC 9110 §5.6.2
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\t]]");
    /** The JavaScript SDK puts the checksum of an empty body into every presigned PUT. */
    private static final Map.Entry<String, String> EMPTY_CHECKSUM = Map.entry("x-amz-checksum-crc32", "AAAAAA==");

    public static RequestHead of(HttpServletRequest request, S3Address address) {
        Map<String, String> headers = new HashMap<>();
        for (String name : Collections.list(request.getHeaderNames())) {
            headers.put(LowerCase.of(name), String.join(",", Collections.list(request.getHeaders(name))));
        }
        String query = Objects.requireNonNullElse(request.getQueryString(), "");
        Map<String, String> parameters = new HashMap<>();
        Form.pairs(query).forEach(pair -> parameters.put(pair.getKey(), withoutNul(pair.getValue())));
        return new RequestHead(request.getMethod(), address, headers, parameters, query);
    }

    /** Converts a parameter or a field of a form to the value of a header. */
    public static String headerValue(String name, String text) {
        if (!NAME.matcher(name).matches() || CONTROL.matcher(text).find()) {
            throw MALFORMED.because("the name or value of " + name + " is not valid in a header");
        }
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** Parses an HTTP date. Some clients write UTC for GMT; the name of the day is ignored. */
    public static Optional<Instant> date(String text) {
        try {
            String date = text.substring(text.indexOf(',') + 1).strip().replace("UTC", "GMT");
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    public String bucket() {
        return FileUrl.decoded(address.resource().split("/", 3)[1]);
    }

    public String key() {
        String[] parts = address.resource().split("/", 3);
        return parts.length < 3 ? "" : FileUrl.decoded(parts[2]);
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Returns the session token of a temporary key, from the headers or from the query of either version. */
    public Optional<String> sessionToken() {
        return header(SESSION_TOKEN).or(() -> Optional.ofNullable(parameters.get("X-Amz-Security-Token")))
                .or(() -> Optional.ofNullable(parameters.get(SESSION_TOKEN))).filter(token -> !token.isEmpty());
    }

    /** Returns the headers, including the {@code x-amz-} headers that a presigned URL has in its query. */
    public SortedMap<String, String> allHeaders() {
        SortedMap<String, String> all = new TreeMap<>(headers);
        parameters.forEach((sentName, value) -> {
            String name = LowerCase.of(sentName);
            if (name.startsWith(AMZ) && !EMPTY_CHECKSUM.equals(Map.entry(name, value))) {
                all.put(name, headerValue(name, value));
            }
        });
        return all;
    }

    /** Returns what the client may have sent instead: Jetty changes the case of the charset of common media types. */
    Optional<RequestHead> withOtherCaseOfCharset() {
        String[] type = header("content-type").orElse("").split("charset=", 2);
        if (type.length < 2) {
            return Optional.empty();
        }
        String lower = LowerCase.of(type[1]);
        Map<String, String> other = new HashMap<>(headers);
        other.put("content-type",
                type[0] + "charset=" + (type[1].equals(lower) ? UpperCase.of(lower) : lower));
        return Optional.of(new RequestHead(method, address, other, parameters, query));
    }

    private static String withoutNul(String value) {
        if (value.indexOf('\0') >= 0) {
            throw MALFORMED.because("the query contains U+0000");
        }
        return value;
    }
}

package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.directory.base.path.FilePath;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Reads and writes the path of a file in a URL. It decodes the URL itself, because Tomcat and Jetty remove empty
 * segments and everything after a semicolon.
 */
public final class FileUrl {
    public static final String PATH = "/api/drive/files";
    private static final int HEX = 16;

    private FileUrl() {
    }

    /** Returns the request's path below {@code route}; its first segment is the space. Throws MALFORMED. */
    public static FilePath path(HttpServletRequest request, String route) {
        String prefix = request.getContextPath() + route + "/";
        String uri = request.getRequestURI();
        if (!uri.startsWith(prefix)) {
            throw MALFORMED.because("write " + prefix + " without percent-encoding");
        }
        return parse(uri.substring(prefix.length()));
    }

    /** Reads {@code space/path}, which is percent-encoded. Throws MALFORMED. */
    public static FilePath parse(String encoded) {
        return parseDecoded(decoded(encoded));
    }

    /** Reads {@code space/path}. Throws MALFORMED. */
    public static FilePath parseDecoded(String path) {
        int slash = path.indexOf('/');
        return slash < 0 ? FilePath.parse(path, "")
                : FilePath.parse(path.substring(0, slash), path.substring(slash + 1));
    }

    /** The URL of a file or folder, without scheme and host. */
    public static String of(HttpServletRequest request, FilePath path) {
        return request.getContextPath() + PATH + "/" + encoded(path.space()) + "/"
                + path.keys().stream().map(FileUrl::encoded).collect(Collectors.joining());
    }

    /** Returns the parameters of the query, decoded. The value of a parameter without {@code =} is empty. */
    public static Map<String, String> query(HttpServletRequest request) {
        Map<String, String> parameters = new HashMap<>();
        String query = request.getQueryString();
        Arrays.stream(query == null ? new String[0] : query.split("&")).filter(pair -> !pair.isEmpty())
                .forEach(pair -> {
            String[] parts = pair.replace('+', ' ').split("=", 2);
            String value = parts.length < 2 ? "" : decoded(parts[1]);
            String earlier = parameters.put(decoded(parts[0]), value);
            if (earlier != null && !earlier.equals(value) && !AuthHeaders.isSafe(request)) {
                throw MALFORMED.because("the query has two values for '" + parts[0] + "'");
            }
        });
        return parameters;
    }

    /** Percent-encodes a path, except its slashes. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20").replace("%2F", "/");
    }

    /** Percent-decodes (RFC 3986 §2.1). Throws MALFORMED if the result is not UTF-8. */
    public static String decoded(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        byte[] sent = text.getBytes(UTF_8);
        for (int at = 0; at < sent.length; at++) {
            if (sent[at] != '%') {
                bytes.write(sent[at]);
                continue;
            }
            int high = at + 2 < sent.length ? Character.digit(sent[at + 1], HEX) : -1;
            int low = high < 0 ? -1 : Character.digit(sent[at + 2], HEX);
            if (low < 0) {
                throw MALFORMED.because("a percent sign is not followed by two hexadecimal digits");
            }
            bytes.write(high * HEX + low);
            at += 2;
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
        } catch (CharacterCodingException e) {
            throw MALFORMED.because("the URL is not UTF-8", e);
        }
    }
}

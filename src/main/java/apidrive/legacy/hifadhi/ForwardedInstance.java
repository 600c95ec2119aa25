package apidrive.legacy.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;

import apidrive.common.config.HifadhiConfig;
import apidrive.http.RequestPath;
import apidrive.http.auth.Forwarded;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The header with the address and instance name of a node that forwards a Hifadhi request. With it, the directory node
 * answers on behalf of that instance.
 */
final class ForwardedInstance {
    private static final String HEADER = "Apidrive-Instance";  // INSTANCE@ADDRESS, percent-encoded

    private ForwardedInstance() {
    }

    /** Returns the instance of the node that forwarded the request. */
    static Optional<String> instance(HttpServletRequest request) {
        return header(request).map(parts -> parts[0]).filter(HifadhiConfig::isInstanceName);
    }

    /** Returns the part of the client's URL between the scheme and {@code path}. */
    static String address(HttpServletRequest request, String path) {
        String whole = RequestPath.of(request);
        return header(request).map(parts -> parts[1]).orElseGet(() -> request.getHeader("Host")
                + request.getContextPath() + whole.substring(0, whole.length() - path.length()));
    }

    /** Returns the header to send. Without an {@code instance}, the directory node uses its own. */
    static Map<String, String> headers(Optional<String> instance, HttpServletRequest request, String path) {
        return Map.of(HEADER, URLEncoder.encode(instance.orElse("") + "@" + address(request, path), UTF_8));
    }

    private static Optional<String[]> header(HttpServletRequest request) {
        return Forwarded.of(request).map(verified -> request.getHeader(HEADER))
                .map(value -> URLDecoder.decode(value, UTF_8).split("@", 2));
    }
}

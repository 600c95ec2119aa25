package apidrive.legacy.cloudstrype;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.servlet.http.HttpServletRequest;

/**
 * The path and query of a request. The container's path is not used, because it drops what follows a semicolon.
 *
 * @param path   decoded, without the protocol's prefix and without a suffix such as {@code .json}
 * @param format the suffix, or the parameter {@code format}
 * @param root   the relative URL of the start page
 */
record Target(String path, Map<String, String> query, Optional<String> format, String root) {

    private static final String PREFIX = "/cloudstrype";
    private static final Pattern FIRST_GENERATION = Pattern.compile("/api/(v1|rest-auth)/");
    private static final Pattern SUFFIX = Pattern.compile("\\.(json|html|api)\\z");

    /** Throws MALFORMED for a wrong percent-encoding, and for a parameter that is repeated. */
    static Target of(HttpServletRequest request) {
        String sent = request.getRequestURI().substring(request.getContextPath().length());
        String raw = sent.startsWith(PREFIX + "/") ? sent.substring(PREFIX.length()) : sent;
        String root = "./" + "../".repeat((int) sent.chars().skip(1).filter(one -> one == '/').count());
        String path = decode(raw.replace("+", "%2B"));
        Map<String, String> query = parse(Optional.ofNullable(request.getQueryString()).orElse(""));
        Matcher suffix = SUFFIX.matcher(path);
        if (FIRST_GENERATION.matcher(path).lookingAt() && suffix.find()) {
            return new Target(path.substring(0, suffix.start()), query, Optional.of(suffix.group(1)), root);
        }
        return new Target(path, query, Optional.ofNullable(query.get("format")), root);
    }

    boolean isFirstGeneration() {
        return FIRST_GENERATION.matcher(path).lookingAt();
    }

    private static Map<String, String> parse(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : query.split("&")) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()
                    && parameters.put(decode(parts[0]), parts.length < 2 ? "" : decode(parts[1])) != null) {
                throw MALFORMED.because("the parameter " + parts[0] + " is repeated");
            }
        }
        return parameters;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the URL has a % without two hexadecimal digits", e);
        }
    }
}

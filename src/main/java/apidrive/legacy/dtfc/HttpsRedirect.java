package apidrive.legacy.dtfc;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.http.Answer;
import apidrive.http.limit.ClientAddressResolver;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.http.HttpServletRequest;

/** Redirects a GET without TLS to port 443 of the same host. */
record HttpsRedirect(boolean isOn, ClientAddresses addresses) {
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:\\d*)?");
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "[::1]", "localhost");

    /** Returns the redirect; empty if the client uses TLS (directly or via a trusted proxy), or calls localhost. */
    Optional<Answer> of(HttpServletRequest request) {
        if (!isOn || ClientAddressResolver.isSecure(addresses, request)) {
            return Optional.empty();
        }
        Matcher host = HOST.matcher(Optional.ofNullable(request.getHeader("Host")).orElse(""));
        if (!host.matches() || LOOPBACK.contains(host.group(1))) {
            return Optional.empty();
        }
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        return Optional.of(Answer.of(301)
                .with("Location", "https://" + host.group(1) + request.getRequestURI() + query)
                .with("Content-Length", 0));
    }
}

package apidrive.common.net;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a desktop member connects to a node: {@code ssl://HOST:PORT}, or {@code tcp://HOST:PORT} without TLS. */
public record DesktopUrl(boolean isTls, String host, int port) {
    private static final Pattern URL =
            Pattern.compile("(?i)(tcp|ssl)://([a-z0-9._-]+|\\[[0-9a-f:.]+])(?::([1-9]\\d{0,4}))?/?");
    private static final int DEFAULT_TCP_PORT = 8765;  // Cloudstrype's ports
    private static final int DEFAULT_TLS_PORT = 8766;
    private static final int MAX_PORT = 65_535;

    /** Empty if the text is not such a URL. */
    public static Optional<DesktopUrl> parse(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches() || !Hosts.isCanonical(url.group(2))) {
            return Optional.empty();
        }
        boolean isTls = url.group(1).equalsIgnoreCase("ssl");
        int defaultPort = isTls ? DEFAULT_TLS_PORT : DEFAULT_TCP_PORT;
        int port = url.group(3) == null ? defaultPort : Integer.parseInt(url.group(3));
        return port > MAX_PORT ? Optional.empty() : Optional.of(new DesktopUrl(isTls, url.group(2), port));
    }

    /** Returns the addresses on one line, separated by spaces. */
    public static String join(List<DesktopUrl> urls) {
        return urls.stream().map(DesktopUrl::toString).collect(Collectors.joining(" "));
    }

    /** Reads the result of {@link #join}. Skips invalid addresses. */
    public static List<DesktopUrl> split(String line) {
        return Stream.of(line.split(" ")).flatMap(text -> parse(text).stream()).toList();
    }

    @Override
    public String toString() {
        return (isTls ? "ssl://" : "tcp://") + host + ":" + port;
    }
}

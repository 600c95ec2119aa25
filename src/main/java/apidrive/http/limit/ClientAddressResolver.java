package apidrive.http.limit;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;

import jakarta.servlet.http.HttpServletRequest;

/** Finds a client's address and use of TLS from its request and the headers of trusted proxies. */
public final class ClientAddressResolver {
    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final String FORWARDED_PROTO = "X-Forwarded-Proto";
    private static final List<String> PROXY_HEADERS =
            List.of(FORWARDED_FOR, FORWARDED_PROTO, "X-Forwarded-Host", "X-Real-IP", "Forwarded", "Via");

    private ClientAddressResolver() {
    }

    /** Returns the client's address in the form of {@link ClientAddresses#client}. */
    public static String client(ClientAddresses addresses, HttpServletRequest request) {
        return addresses.client(request.getRemoteAddr(), Collections.list(request.getHeaders(FORWARDED_FOR)));
    }

    /** Returns the client's whole address, also for IPv6. */
    public static InetAddress address(ClientAddresses addresses, HttpServletRequest request) {
        return addresses.find(request.getRemoteAddr(), Collections.list(request.getHeaders(FORWARDED_FOR)));
    }

    /** Returns the {@link ClientAddresses#site} of the client. */
    public static String site(ClientAddresses addresses, HttpServletRequest request) {
        return addresses.site(request.getRemoteAddr(), Collections.list(request.getHeaders(FORWARDED_FOR)));
    }

    /** Whether the request came from this machine, and has no header that proxies add. */
    public static boolean isLocal(HttpServletRequest request) {
        return ClientAddresses.isLoopback(request.getRemoteAddr())
                && PROXY_HEADERS.stream().allMatch(name -> request.getHeader(name) == null);
    }

    /** Whether the client uses TLS, to this server or to a trusted proxy in front of it. */
    public static boolean isSecure(ClientAddresses addresses, HttpServletRequest request) {
        return containerReportsTls(request) || proxyReportsTls(addresses, request);
    }

    /** Jetty calls any request secure whose first line has an https URL, so there the connection must have TLS. */
    private static boolean containerReportsTls(HttpServletRequest request) {
        return request.isSecure() && (!request.getServletContext().getServerInfo().startsWith("jetty")
                || request.getServletConnection().isSecure());
    }

    private static boolean proxyReportsTls(ClientAddresses addresses, HttpServletRequest request) {
        return addresses.isProxy(request.getRemoteAddr())
                && "https".equalsIgnoreCase(request.getHeader(FORWARDED_PROTO));
    }
}

package apidrive.http.route;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.config.AddressRange;
import apidrive.common.config.NodeConfig;
import apidrive.common.text.LowerCase;
import apidrive.http.ProblemAnswers;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Refuses unknown host names on loopback. Otherwise any web site could let its own name resolve to 127.0.0.1, and use
 * the node through the browser of a visitor on this machine (DNS rebinding).
 *
 * <p>A web application cannot ask a container where it listens, so the rule applies to each connection that arrives at
 * a loopback address, unless APIDRIVE_HOST says that the node listens elsewhere too.
 */
public final class HostFilter extends HttpFilter {
    private static final String LOCALHOST = "localhost";
    private static final List<String> PROXY_HEADERS =
            List.of("X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "Forwarded");

    private final boolean isOnLoopback;
    private final transient List<String> ownNames;
    private final transient List<String> domains;
    private final transient ClientAddresses addresses;
    private final transient ProtocolFilter protocols;

    public HostFilter(NodeConfig config, ClientAddresses addresses, ProtocolFilter protocols) {
        this.isOnLoopback = config.serve().host().equalsIgnoreCase(LOCALHOST) || isLoopback(config.serve().host());
        this.ownNames = Stream.of(config.url(), config.publicUrl())
                .map(url -> LowerCase.of(url.getHost())).toList();
        this.domains = Stream.concat(Stream.of(LOCALHOST), config.protocols().domains().keySet().stream()).toList();
        this.addresses = addresses;
        this.protocols = protocols;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!isOnLoopback || isKnown(request.getServerName()) || !isLoopback(request.getLocalAddr())
                || isFromProxy(request) || protocols.route(request).has(Route.Flag.PEER)) {
            chain.doFilter(request, response);
        } else {
            ProblemAnswers.refusal(FORBIDDEN.because("this server does not know the host name in the request. Use "
                    + "localhost, or set APIDRIVE_URL to the address with this name. Behind a proxy, also set "
                    + "APIDRIVE_TRUSTED_PROXIES"), request).write(response);
        }
    }

    /** A stranger's name server answers neither for an IP address, nor for a name without a dot. */
    private boolean isKnown(String host) {
        String name = LowerCase.of(host);
        return name.indexOf('.') < 0 || ownNames.contains(name) || AddressRange.address(literal(name)).isPresent()
                || domains.stream().anyMatch(domain -> ("." + name).endsWith("." + domain));
    }

    /** A page can forge the headers of a proxy, but not the port in Host: its browser names the node's own. */
    private boolean isFromProxy(HttpServletRequest request) {
        return request.getServerPort() != request.getLocalPort() && (addresses.isProxy(request.getRemoteAddr())
                || PROXY_HEADERS.stream().anyMatch(header -> request.getHeader(header) != null));
    }

    private static boolean isLoopback(String address) {
        return AddressRange.address(literal(address)).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Removes the brackets and the zone of an IPv6 address. */
    private static String literal(String address) {
        return address.indexOf(':') < 0 ? address : address.replaceAll("^\\[|[%\\]].*", "");
    }
}

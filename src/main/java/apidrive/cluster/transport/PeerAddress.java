package apidrive.cluster.transport;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import apidrive.common.config.AddressRange;
import apidrive.common.net.Hosts;
import apidrive.common.text.LowerCase;
import com.google.common.base.CharMatcher;

/**
 * Decides which peer URLs and addresses may be called. Announced URLs are untrusted: without this check, an attacker
 * could make a node send requests to its internal network or a cloud's metadata service (SSRF).
 */
public final class PeerAddress {
    private static final int MAX_URL_LENGTH = 2_000;

    /** Never valid for a node. Includes the metadata services of AWS, Azure, Oracle, Alibaba and others. */
    private static final List<AddressRange> FORBIDDEN = ranges("0.0.0.0/8", "224.0.0.0/4", "240.0.0.0/4", "::/128",
            "ff00::/8", "169.254.169.254", "169.254.170.2", "168.63.129.16", "192.0.0.192", "100.100.100.200",
            "fd00:ec2::254");

    /**
     * Ranges that are not globally reachable (IANA's special-purpose registries, RFC 6890), and IPv6 ranges that can
     * embed a private IPv4 address.
     */
    private static final List<AddressRange> PRIVATE = ranges("10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8",
            "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16",
            "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "::/96", "::ffff:0:0:0/96", "64:ff9b::/96",
            "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20", "5f00::/16",
            "fc00::/7", "fe80::/10", "fec0::/10");

    /** Finds the addresses of a host; may block. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final boolean allowsPrivate;
    private final Resolver resolver;

    /** Creates the check; {@code allowsPrivate} also allows loopback, link-local and private addresses. */
    public PeerAddress(boolean allowsPrivate, Resolver resolver) {
        this.allowsPrivate = allowsPrivate;
        this.resolver = resolver;
    }

    /**
     * Normalises a peer's base URL: no trailing slash, scheme and host in lower case. Checks a literal IP address but
     * resolves no name. Throws {@link PeerFailure} REFUSED with a message for the user.
     */
    public URI parse(String text) {
        URI url = normalise(text);
        String host = stripBrackets(url.getHost());
        requireCanonical(host);
        Optional<InetAddress> literal = AddressRange.address(host);
        if (literal.isPresent()) {
            check(host, literal.get());
        } else if (isLocalName(host) && !allowsPrivate) {
            throw refused("'" + host + "' is a name of this host itself");
        }
        return url;
    }

    /**
     * Resolves a host and checks all its addresses. Throws {@link PeerFailure}: REFUSED if any address is forbidden,
     * UNREACHABLE if the name is unknown.
     */
    public InetAddress[] resolve(String host) {
        requireCanonical(host);
        try {
            InetAddress[] addresses = resolver.resolve(stripBrackets(host));
            for (InetAddress address : addresses) {
                check(host, address);
            }
            return addresses;
        } catch (UnknownHostException e) {
            throw new PeerFailure(PeerFailure.Kind.UNREACHABLE, "the name " + host + " is not known", e);
        }
    }

    private static void requireCanonical(String host) {
        if (!Hosts.isCanonical(host)) {
            throw refused("'" + host + "' is ambiguous: " + Hosts.RULE);
        }
    }

    private void check(String host, InetAddress address) {
        if (isIn(FORBIDDEN, address)) {
            throw refused(host + " has the address " + address.getHostAddress()
                    + ", which is never allowed for a node");
        }
        if (!allowsPrivate && isIn(PRIVATE, address)) {
            throw refused(host + " has the private address " + address.getHostAddress()
                    + "; APIDRIVE_ALLOW_PRIVATE_PEERS=true allows those");
        }
    }

    private static URI normalise(String text) {
        if (text.length() > MAX_URL_LENGTH) {
            throw refused("the URL has more than " + MAX_URL_LENGTH + " characters");
        }
        try {
            URI url = new URI(text.strip());
            String scheme = url.getScheme() == null ? "" : LowerCase.of(url.getScheme());
            if (!scheme.equals("http") && !scheme.equals("https") || url.getHost() == null) {
                throw refused("'" + text + "' is not an absolute http or https URL");
            }
            if (url.getRawUserInfo() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
                throw refused("'" + text + "' must not have user information, a query or a fragment");
            }
            String path = CharMatcher.is('/').trimTrailingFrom(url.getRawPath());
            return new URI(scheme + "://" + LowerCase.of(url.getRawAuthority()) + path);
        } catch (URISyntaxException e) {
            throw refused("'" + text + "' is not a URL: " + e.getReason());
        }
    }

    /** RFC 6761 §6.3: resolvers answer these with loopback. */
    private static boolean isLocalName(String host) {
        return host.equals("localhost") || host.endsWith(".localhost");
    }

    /** Strips the brackets that a URI puts around an IPv6 address. */
    static String stripBrackets(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private static boolean isIn(List<AddressRange> ranges, InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    private static PeerFailure refused(String reason) {
        return new PeerFailure(PeerFailure.Kind.REFUSED, reason, null);
    }

    private static List<AddressRange> ranges(String... texts) {
        return Arrays.stream(texts).map(AddressRange::parse).flatMap(Optional::stream).toList();
    }
}

package apidrive.http.limit;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.config.AddressRange;
import apidrive.common.net.ClientNetwork;

/** Finds the client of a request: the nearest address that is not a trusted proxy. */
public final class ClientAddresses {
    private static final int MAX_HOPS = 32;  // addresses to examine, starting with the nearest

    private final List<AddressRange> trusted;

    public ClientAddresses(List<AddressRange> trusted) {
        this.trusted = trusted;
    }

    /**
     * Returns the client in PostgreSQL's CIDR form: an IPv4 address with /32, or the /64 of an IPv6 address.
     *
     * @param remote       the address at the other end of the connection, a literal
     * @param forwardedFor the values of X-Forwarded-For in order; each may list several addresses, the nearest last
     */
    public String client(String remote, List<String> forwardedFor) {
        return ClientNetwork.of(find(remote, forwardedFor));
    }

    /** Returns the {@link ClientNetwork#site} of the {@link #client}. */
    public String site(String remote, List<String> forwardedFor) {
        return ClientNetwork.site(find(remote, forwardedFor));
    }

    /** Returns the whole address of the {@link #client}. */
    public InetAddress find(String remote, List<String> forwardedFor) {
        InetAddress nearest = AddressRange.address(withoutScope(remote)).orElse(InetAddress.getLoopbackAddress());
        List<String> hops = hops(forwardedFor);
        for (int i = hops.size() - 1; i >= Math.max(0, hops.size() - MAX_HOPS) && isTrusted(nearest); i--) {
            Optional<InetAddress> before = AddressRange.address(hops.get(i));
            if (before.isEmpty()) {
                break;
            }
            nearest = before.get();
        }
        return nearest;
    }

    /** Returns whether this literal address is a trusted proxy. */
    public boolean isProxy(String remote) {
        return AddressRange.address(withoutScope(remote)).filter(this::isTrusted).isPresent();
    }

    static boolean isLoopback(String remote) {
        return AddressRange.address(withoutScope(remote)).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Converts an address or range to the form that {@link #client} returns; empty if the text is invalid. */
    public static Optional<String> canonical(String text) {
        return AddressRange.address(text.strip().split("/", 2)[0]).map(ClientNetwork::of);
    }

    private boolean isTrusted(InetAddress address) {
        return trusted.stream().anyMatch(range -> range.contains(address));
    }

    private static List<String> hops(List<String> forwardedFor) {
        List<String> hops = new ArrayList<>();
        for (String value : forwardedFor) {
            for (String hop : value.split(",")) {
                hops.add(hop.strip());
            }
        }
        return hops;
    }

    private static String withoutScope(String literal) {
        int scope = literal.indexOf('%');
        return (scope < 0 ? literal : literal.substring(0, scope)).replace("[", "").replace("]", "");
    }
}

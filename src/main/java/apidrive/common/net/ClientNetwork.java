package apidrive.common.net;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The addresses that count as one client: an IPv4 address, or an IPv6 /64, which is one local network. */
public final class ClientNetwork {
    private static final int IPV6_NETWORK_GROUPS = 4;  // of 16 bits
    private static final int IPV6_SUBNET_BYTE = 7;  // bits 56 to 63

    private ClientNetwork() {
    }

    /** Returns the network of an address in PostgreSQL's CIDR form, such as {@code 192.0.2.7/32}. */
    public static String of(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 4 ? address.getHostAddress() + "/32" : ipv6Prefix(ByteBuffer.wrap(bytes)) + "/64";
    }

    /**
     * Returns the addresses that share one turn in a queue, in CIDR form. For IPv6 that is a /56, which a home or an
     * office usually gets (RFC 6177 §2), as it gets one IPv4 address.
     */
    public static String site(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 4 ? of(address)
                : ipv6Prefix(ByteBuffer.wrap(bytes).put(IPV6_SUBNET_BYTE, (byte) 0)) + "/56";
    }

    /** Formats the /64 prefix of an IPv6 address (RFC 5952 §4). The zeroed half is always the longest run of zeros. */
    private static String ipv6Prefix(ByteBuffer address) {
        List<String> groups = new ArrayList<>();
        for (int i = 0; i < IPV6_NETWORK_GROUPS; i++) {
            groups.add(Integer.toHexString(Short.toUnsignedInt(address.getShort())));
        }
        while (!groups.isEmpty() && groups.getLast().equals("0")) {
            groups.removeLast();
        }
        return String.join(":", groups) + "::";
    }
}

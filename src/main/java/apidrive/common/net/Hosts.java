package apidrive.common.net;

import java.net.URI;
import java.util.regex.Pattern;

/**
 * Recognises ambiguous spellings of IPv4 addresses (RFC 3986 §7.4). Java reads {@code 0177.0.0.1} as 177.0.0.1, but
 * curl and browsers read it as 127.0.0.1. Such an address can pass a check and then lead to another host.
 */
public final class Hosts {
    /** The rule, for error messages. */
    public static final String RULE = "write an IPv4 address as four numbers from 0 to 255, without leading zeros";

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    /** A host whose last label is a number is an address, not a name (WHATWG URL Standard, "ends in a number"). */
    private static final Pattern NUMERIC = Pattern.compile("(.*\\.)?(\\d+|0[xX]\\p{XDigit}*)\\.?");
    private static final Pattern ZONE_AND_BRACKET = Pattern.compile("[%\\]].*");

    private Hosts() {
    }

    /** Whether the URL has a host, and that host is canonical. */
    public static boolean isCanonical(URI url) {
        return url.getHost() != null && isCanonical(url.getHost());
    }

    /**
     * Whether a host, given without a port, is a name or an address that every program reads alike. An IPv4 address
     * must follow the {@link #RULE}, also at the end of an IPv6 address.
     */
    public static boolean isCanonical(String host) {
        if (!host.contains(":")) {
            return IPV4.matcher(host).matches() || !NUMERIC.matcher(host).matches();
        }
        String ipv6 = ZONE_AND_BRACKET.matcher(host).replaceFirst("");
        return !ipv6.contains(".") || IPV4.matcher(ipv6.substring(ipv6.lastIndexOf(':') + 1)).matches();
    }
}

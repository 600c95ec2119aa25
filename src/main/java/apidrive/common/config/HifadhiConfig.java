package apidrive.common.config;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.net.Hosts;

/**
 * The settings of Hifadhi's protocol.
 *
 * @param key        the shard's key; without it, clients cannot store files
 * @param password   a second key, for applications
 * @param gossip     address of the instance to register with
 * @param isHomePage whether {@code /} is Hifadhi's landing page
 * @param url        the node's URL if it is set; otherwise other instances use its IP address and {@code port}
 */
public record HifadhiConfig(Optional<String> instance, Optional<SharedKey> key, Optional<SharedKey> password,
        Optional<String> gossip, long cacheBytes, boolean isHomePage, Optional<URI> url, int port) {
    private static final Pattern INSTANCE = Pattern.compile("(?!\\.\\.?$)[^@/\\\\\\p{Cc}]{1,128}");
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:https?://)?([\\w.-]{1,253}|\\[[\\p{XDigit}:]{2,39}])(?::(\\d{1,5}))?(?:/[\\w.~-]{1,64}){0,8}");
    private static final int MAX_PORT = 65_535;

    public static boolean isInstanceName(String text) {
        return INSTANCE.matcher(text).matches();
    }

    /** Whether the text is a canonical host, optionally with a scheme, a port and a path. */
    public static boolean isAddress(String text) {
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches() || parts.group(2) != null && Integer.parseInt(parts.group(2)) > MAX_PORT) {
            return false;
        }
        String host = parts.group(1);
        return host.startsWith("[") ? AddressRange.address(host.substring(1, host.length() - 1)).isPresent()
                : Hosts.isCanonical(host);
    }

    /** The name of this node's instance. */
    public String ownName() {
        return instance.orElse("UNNAMED");
    }
}

package apidrive.common.config;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

import apidrive.common.net.Hosts;

/**
 * What another node needs to join a closed network. The token is a secret, because it contains the network's key.
 *
 * @param node      URL of the node that printed the token
 * @param directory URL of the node that has the files and folders
 */
public record JoinToken(URI node, URI directory, SharedKey key) {
    private static final String PREFIX = "apidrive-join-";
    private static final int PARTS = 3;

    /** Reads a token; empty if {@code text} is not a valid token. */
    public static Optional<JoinToken> parse(String text) {
        if (!text.startsWith(PREFIX)) {
            return Optional.empty();
        }
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(text.substring(PREFIX.length())),
                    StandardCharsets.UTF_8).split("\n", PARTS);
            if (parts.length < PARTS) {
                return Optional.empty();
            }
            SharedKey key = new SharedKey(parts[2].getBytes(StandardCharsets.UTF_8));
            return Optional.of(new JoinToken(URI.create(parts[0]), URI.create(parts[1]), key))
                    .filter(token -> Hosts.isCanonical(token.node()) && Hosts.isCanonical(token.directory()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The token as text, which {@link #parse} reads. */
    public String text() {
        String all = node + "\n" + directory + "\n" + new String(key.bytes(), StandardCharsets.UTF_8);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(all.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the value of a setting with all but the prefix of each token removed, so that it can be shown. */
    public static String redact(String text) {
        return text.replaceAll(PREFIX + "[\\w-]+", PREFIX + "…");
    }
}

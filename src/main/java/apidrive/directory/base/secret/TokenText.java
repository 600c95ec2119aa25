package apidrive.directory.base.secret;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A token as the client sends it: {@code apidrive_}, its id in 32 hexadecimal digits, an underscore and its secret.
 *
 * @param secret a value from {@link Secret#random}; only this part authenticates the client
 */
public record TokenText(UUID id, String secret) {
    private static final String PREFIX = "apidrive_";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([0-9a-f]{32})_([A-Za-z0-9_-]{43})");

    public static TokenText random() {
        return new TokenText(UUID.randomUUID(), Secret.random());
    }

    /** Parses a token; empty if the text is malformed. */
    public static Optional<TokenText> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches() ? Optional.of(new TokenText(uuid(parts.group(1)), parts.group(2))) : Optional.empty();
    }

    /** Returns the first token in a longer text; empty if there is none. */
    public static Optional<TokenText> findIn(String text) {
        return TEXT.matcher(text).results().findFirst().flatMap(found -> parse(found.group()));
    }

    /** Returns the complete token, in the format of {@link #parse}. */
    public String text() {
        return PREFIX + id.toString().replace("-", "") + "_" + secret;
    }

    /** Returns the hash that the database stores in place of the secret. */
    public String hash() {
        return Secret.hash(secret);
    }

    /** Compares with a stored {@link #hash()}, in constant time. */
    public boolean matches(String hash) {
        return Secret.areEqual(hash(), hash);
    }

    /** Returns only the id, so that the secret is never logged. */
    @Override
    public String toString() {
        return id.toString();
    }

    private static UUID uuid(String digits) {
        return new UUID(Long.parseUnsignedLong(digits, 0, 16, 16), Long.parseUnsignedLong(digits, 16, 32, 16));
    }
}

package apidrive.directory.protocols.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

import apidrive.common.name.FileName;

/**
 * Selects a page of an S3 listing. Each text may be empty. Throws MALFORMED.
 *
 * @param delimiter keys that contain it after the prefix are listed once, as their common prefix up to there
 * @param after     the page begins after this key or common prefix
 */
public record KeyQuery(String prefix, String delimiter, String after, int limit) {

    /** The order of S3: by UTF-8 bytes. */
    static final Comparator<String> ORDER = Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);
    private static final String LOWEST = "\1";

    public KeyQuery {
        FileName.requireCharacters(prefix + delimiter);
        after = after.split("\0", 2)[0];  // no key contains U+0000, so the same keys follow
    }

    /** Returns the common prefix that stands for a key; empty if the key is listed itself, or not at all. */
    Optional<String> commonPrefix(String key) {
        int at = delimiter.isEmpty() || !key.startsWith(prefix) ? -1 : key.indexOf(delimiter, prefix.length());
        return at < 0 ? Optional.empty() : Optional.of(key.substring(0, at + delimiter.length()));
    }

    /** Returns the lowest key that can follow a key or common prefix in the listing. */
    String lowestAfter(String name) {
        String next = commonPrefix(name).map(common -> common + FileName.AFTER_ALL).orElse(name + LOWEST);
        return ORDER.compare(next, prefix) < 0 ? prefix : next;
    }
}

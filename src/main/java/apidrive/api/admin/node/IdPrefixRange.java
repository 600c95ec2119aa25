package apidrive.api.admin.node;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;

/** The ids with a common hexadecimal prefix: above {@code after} and up to {@code last}, in PostgreSQL's order. */
record IdPrefixRange(UUID after, UUID last) {
    private static final int DIGITS = 32;
    private static final Pattern PREFIX = Pattern.compile("[0-9a-f]{0," + DIGITS + "}");

    /** Parses an id or a prefix of one, ignoring hyphens, braces and case; empty if the text is neither. */
    static Optional<IdPrefixRange> of(String prefix) {
        String digits = LowerCase.of(prefix.strip().replace("-", "").replace("{", "").replace("}", ""));
        if (!PREFIX.matcher(digits).matches()) {
            return Optional.empty();
        }
        return Optional.of(new IdPrefixRange(before(uuid(digits + "0".repeat(DIGITS - digits.length()))),
                uuid(digits + "f".repeat(DIGITS - digits.length()))));
    }

    /** Returns the rest of this range after {@code id}. */
    IdPrefixRange from(UUID id) {
        return new IdPrefixRange(id, last);
    }

    /** Returns the preceding id. The all-zero id, which no chunk has, is returned unchanged. */
    private static UUID before(UUID id) {
        long low = id.getLeastSignificantBits();
        long high = id.getMostSignificantBits();
        if (low != 0) {
            return new UUID(high, low - 1);
        }
        return high != 0 ? new UUID(high - 1, -1) : id;
    }

    private static UUID uuid(String digits) {
        return new UUID(Long.parseUnsignedLong(digits, 0, DIGITS / 2, 16),
                Long.parseUnsignedLong(digits, DIGITS / 2, DIGITS, 16));
    }
}

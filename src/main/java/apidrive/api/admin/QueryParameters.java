package apidrive.api.admin;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.wire.ChunkId;
import com.google.common.primitives.Ints;

/** Parses numbers and ids in URLs. JAX-RS could convert them, but it answers 404 instead of 400 for invalid values. */
public final class QueryParameters {
    private static final int MAX_ROWS = 1_000;

    private QueryParameters() {
    }

    /** Parses a page size and clamps it to the range 1 to 1,000. Throws MALFORMED. */
    public static int limit(String text) {
        return Math.clamp(number("limit", text), 1, MAX_ROWS);
    }

    /** Parses the parameter {@code name} as a whole number. Throws MALFORMED. */
    public static long number(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw MALFORMED.because(name + " is not a whole number", e);
        }
    }

    /** Parses the parameter {@code name} as a whole number, and clamps it to 32 bits. Throws MALFORMED. */
    public static int integer(String name, String text) {
        return Ints.saturatedCast(number(name, text));
    }

    /** Parses a chunk id. Throws MALFORMED. */
    public static ChunkId chunk(String text) {
        return ChunkId.parse(text).orElseThrow(() -> MALFORMED.because("'" + text + "' is not a chunk's id"));
    }
}

package apidrive.http.download;

import static apidrive.common.problem.Problem.RANGE_NOT_SATISFIABLE;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One range of bytes, both ends included (RFC 9110 §14). */
public record ByteRange(int first, int last) {
    private static final Pattern SINGLE = Pattern.compile("bytes *= *+(\\d*) *- *(\\d*)",
            Pattern.CASE_INSENSITIVE);

    /**
     * Parses a Range header for a body of {@code size} bytes. Returns empty, meaning the whole body, if the header is
     * missing or malformed, or has another unit or several ranges. Throws RANGE_NOT_SATISFIABLE if the range contains
     * no bytes.
     */
    public static Optional<ByteRange> parse(String header, int size) {
        if (header == null) {
            return Optional.empty();
        }
        Matcher matcher = SINGLE.matcher(header.strip());
        if (!matcher.matches() || matcher.group(1).isEmpty() && matcher.group(2).isEmpty()) {
            return Optional.empty();
        }
        long first;
        long last = size - 1L;
        if (matcher.group(1).isEmpty()) {
            long suffix = number(matcher.group(2));
            first = suffix == 0 ? size : Math.max(0, size - suffix);
        } else {
            first = number(matcher.group(1));
            if (!matcher.group(2).isEmpty()) {
                if (number(matcher.group(2)) < first) {
                    return Optional.empty();
                }
                last = Math.min(last, number(matcher.group(2)));
            }
        }
        if (first >= size) {
            throw RANGE_NOT_SATISFIABLE.because("the chunk has " + size + " bytes")
                    .with("Content-Range", "bytes */" + size);
        }
        return Optional.of(new ByteRange((int) first, (int) last));
    }

    /** Parses the digits of a range. A number of any length is valid (RFC 9110 §14.1.2), so large ones are capped. */
    public static long number(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    /** The value of Content-Range. */
    public String of(int size) {
        return "bytes " + first + "-" + last + "/" + size;
    }
}

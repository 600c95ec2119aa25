package apidrive.http.download;

import static apidrive.common.problem.Problem.RANGE_NOT_SATISFIABLE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Range field of a request (RFC 9110 §14). */
public final class ByteRanges {
    /** Ranges in one answer. With more, the whole object is sent, which is cheaper than seeking. */
    static final int MAX_RANGES = 16;
    /** Ranges at most this many bytes apart are merged: about the size of a part's header. */
    static final long MERGE_GAP = 128;
    private static final Pattern UNIT = Pattern.compile("bytes[ \\t]*=(.*)", Pattern.CASE_INSENSITIVE);
    private static final Pattern SPEC = Pattern.compile("(\\d*)[ \\t]*-[ \\t]*(\\d*)");

    /** A range of bytes, both ends included. */
    public record Span(long first, long last) {
        public long length() {
            return last - first + 1;
        }

        /** The value of Content-Range. */
        public String of(long size) {
            return "bytes " + first + "-" + last + "/" + size;
        }
    }

    private ByteRanges() {
    }

    /**
     * Returns the requested ranges of {@code size} bytes, ascending, with close ranges merged. Returns none, meaning
     * the whole object, if the field is null or malformed, or has another unit or too many ranges. Throws
     * RANGE_NOT_SATISFIABLE if the ranges contain no bytes.
     */
    public static List<Span> parse(String field, long size) {
        Matcher unit = UNIT.matcher(field == null ? "" : field.strip());
        if (!unit.matches()) {
            return List.of();
        }
        List<Span> spans = new ArrayList<>();
        boolean hasRange = false;
        for (String text : unit.group(1).split(",")) {
            if (text.isBlank()) {
                continue;  // a list may have empty elements (RFC 9110 §5.6.1)
            }
            Matcher spec = SPEC.matcher(text.strip());
            if (!spec.matches() || spec.group(1).isEmpty() && spec.group(2).isEmpty()) {
                return List.of();
            }
            Span span = span(spec.group(1), spec.group(2), size);
            if (span == null) {
                return List.of();
            }
            hasRange = true;
            if (span.first() < size) {
                spans.add(span);
            }
        }
        if (hasRange && spans.isEmpty()) {
            throw RANGE_NOT_SATISFIABLE.because("there are only " + size + " bytes")
                    .with("Content-Range", "bytes */" + size);
        }
        List<Span> merged = merge(spans);
        return merged.size() > MAX_RANGES ? List.of() : merged;
    }

    /** Returns the range if the field has exactly one; empty means all bytes. Throws like {@link #parse}. */
    public static Optional<Span> parseOne(String field, long size) {
        return field == null || field.contains(",") ? Optional.empty() : parse(field, size).stream().findFirst();
    }

    /** A number of any length is valid (RFC 9110 §14.1.2), so large ones are capped. */
    private static long number(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException _) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns null for an invalid range, and for a suffix of an empty object; the whole object is sent then. */
    private static Span span(String first, String last, long size) {
        if (first.isEmpty()) {
            long suffix = number(last);
            if (size == 0 && suffix > 0) {
                return null;
            }
            return new Span(suffix == 0 ? size : Math.max(0, size - suffix), size - 1);
        }
        long from = number(first);
        long to = last.isEmpty() ? Long.MAX_VALUE : number(last);
        return to < from ? null : new Span(from, Math.min(to, size - 1));
    }

    private static List<Span> merge(List<Span> spans) {
        List<Span> merged = new ArrayList<>();
        for (Span span : spans.stream().sorted(Comparator.comparingLong(Span::first)).toList()) {
            Span before = merged.isEmpty() ? null : merged.getLast();
            if (before != null && span.first() - before.last() <= MERGE_GAP) {
                merged.set(merged.size() - 1, new Span(before.first(), Math.max(before.last(), span.last())));
            } else {
                merged.add(span);
            }
        }
        return merged;
    }
}

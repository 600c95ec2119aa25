package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.MALFORMED;

/**
 * A position in the results of a query. It grants nothing, so a client may change it.
 *
 * @param score   with {@code entry}, the key below which the next candidates are
 * @param skipped how many of these candidates were on earlier pages
 */
public record Cursor(Query.Field field, long score, long entry, int skipped) {
    public static final Cursor FIRST = first(Query.Field.NAMES);

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static Cursor parse(String text) {
        String[] parts = text.split("\\.");
        try {
            return new Cursor(Query.Field.values()[Integer.parseInt(parts[0])], Long.parseLong(parts[1]),
                    Long.parseLong(parts[2]), Math.max(0, Integer.parseInt(parts[3])));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("after must be the Next of an earlier answer", e);
        }
    }

    static Cursor first(Query.Field field) {
        return new Cursor(field, Long.MAX_VALUE, Long.MAX_VALUE, 0);
    }

    /** The form for clients; it needs no encoding in a URL. */
    public String text() {
        return field.ordinal() + "." + score + "." + entry + "." + skipped;
    }
}

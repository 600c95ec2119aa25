package apidrive.directory.origin;

/** The parts of statements that several classes need for shares that a move has widened. */
public final class WideningSql {
    /** The condition that a row of {@code origin} counts towards the limits of its share. All members may widen it. */
    public static final String IS_COUNTED = "saved -> 'IsWidened' IS NULL";

    /**
     * The widened shares; its parameters are the space, the entries that were reached, and the folders that were above
     * before. The policy of a bucket may open only some paths, so a move within the bucket counts.
     */
    static final String WIDENED = """
            SELECT id, space FROM directory.share
             WHERE space = ? AND entry = ANY (?) AND (entry <> ALL (?) OR subject = 'bucket')
            """;
    /**
     * The column {@code saved} of a new origin; format it with the share's id. Each origin of a suspended share must
     * have its rights, because any of them can be the last to be kept.
     */
    static final String SAVED = """
            jsonb_strip_nulls(jsonb_build_object('IsWidened', true, 'Rights', (
                SELECT saved -> 'Rights' FROM directory.origin AS other
                 WHERE other.target = %s AND needs_review LIMIT 1)))""";

    private WideningSql() {
    }
}

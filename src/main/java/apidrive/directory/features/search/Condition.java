package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.directory.files.index.words.Terms;

/** What a file or folder must be like for a {@link TreeQuery} to find it. Immutable. */
public final class Condition {
    public static final Condition ANY = new Condition("true");
    public static final Condition IS_FOLDER = new Condition("found.version IS NULL");

    /** A property by which a query compares or orders. Times are whole seconds since 1970, as WebDAV shows them. */
    public enum Field {
        /** The number of the entry. */
        ID("found.entry"),
        /** Only for ordering. */
        NAME("lower(found.key)"),
        /** In bytes; for a folder, of all files below it. */
        SIZE("""
                COALESCE((SELECT size FROM directory.content WHERE space = found.space AND content = current.content),
                         (SELECT bytes FROM directory.total WHERE space = found.space AND entry = found.entry), 0)"""),
        MODIFIED("floor(COALESCE(mtime, extract(epoch FROM COALESCE(current.stored_at, found.created_at))))"),
        STORED("floor(extract(epoch FROM COALESCE(current.stored_at, found.created_at)))");

        final String sql;

        Field(String sql) {
            this.sql = sql;
        }
    }

    /** How a field must relate to a value. */
    public enum Comparison {
        LESS("<"), AT_MOST("<="), EQUAL("="), AT_LEAST(">="), GREATER(">");

        private final String sql;

        Comparison(String sql) {
            this.sql = sql;
        }
    }

    /** An expression on the rows {@code found} of {@code entry} and {@code current} of {@code version}; never null. */
    final Fragment fragment;

    private Condition(String sql, Object... arguments) {
        this.fragment = Fragment.of(sql, arguments);
    }

    /** Compares any field but {@link Field#NAME}. */
    public static Condition compare(Field field, Comparison comparison, long value) {
        return new Condition(field.sql + " " + comparison.sql + " ?", value);
    }

    /** Finds names that match all {@link Terms} of a text. Throws MALFORMED, also if it has none. */
    public static Condition nameMatches(String text) {
        Terms terms = Terms.parse(text);
        if (terms.isEmpty()) {
            throw MALFORMED.because("give a text to search for");
        }
        return new Condition(
                "(SELECT ? FROM directory.search_name WHERE space = found.space AND entry = found.entry) IS TRUE",
                NameSource.nameIsLike(terms.likeAllTerms()));
    }

    /** Finds files whose media type begins with this text, ignoring case. Throws MALFORMED. */
    public static Condition typeStartsWith(String prefix) {
        FileName.requireCharacters(prefix);
        return new Condition("starts_with(lower(media_type), lower(?)) IS TRUE", prefix);
    }

    /** Finds files with this media type, ignoring case and parameters. Throws MALFORMED. */
    public static Condition typeIs(String type) {
        FileName.requireCharacters(type);
        return new Condition("lower(split_part(media_type, ';', 1)) = lower(?) IS TRUE", type);
    }

    public static Condition isFavouriteOf(UUID account) {
        return new Condition("found.entry IN (SELECT entry FROM directory.favourite WHERE account = ?)", account);
    }

    public Condition and(Condition other) {
        return new Condition("(?) AND (?)", fragment, other.fragment);
    }

    public Condition or(Condition other) {
        return new Condition("(?) OR (?)", fragment, other.fragment);
    }

    public Condition negate() {
        return new Condition("NOT (?)", fragment);
    }
}

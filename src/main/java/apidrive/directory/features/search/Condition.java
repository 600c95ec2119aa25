package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.directory.files.index.words.Spelling;
import apidrive.directory.files.index.words.Terms;
import apidrive.directory.files.version.MediaTypes;

/** What a file or folder must be like for a {@link TreeQuery} to find it. Immutable. */
public final class Condition {
    public static final Condition ANY = new Condition("true");
    public static final Condition IS_FOLDER = new Condition("found.version IS NULL");
    private static final int MAX_PATTERN = 1_024;  // characters, as in the longest name
    /** {@link MediaTypes#ofFile} without parameters; null for a folder. The subquery parses the JSON only once. */
    private static final String TYPE = """
            COALESCE((SELECT ?::jsonb) ->> lower(substring(found.key FROM '[.]([^./]+)$')),
                     lower(split_part(media_type, ';', 1)))""";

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
        MODIFIED("""
                floor(COALESCE(mtime, extract(epoch FROM COALESCE(current.stored_at, GREATEST(found.created_at,
                      (SELECT changed_at FROM directory.total WHERE space = found.space AND entry = found.entry))))))
                """),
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

    /** Finds names that match all {@link Terms} of a text. A text without terms finds all. Throws MALFORMED. */
    public static Condition nameMatches(String text) {
        Terms terms = Terms.parse(text);
        return terms.isEmpty() ? ANY : indexedNameIsLike(terms.likeAllTerms());
    }

    /** Finds names that fit a pattern of SQL's LIKE in any {@link Spelling}. Throws MALFORMED. */
    public static Condition nameIsLike(String pattern) {
        FileName.requireCharacters(pattern);
        if (pattern.length() > MAX_PATTERN) {
            throw MALFORMED.because("a pattern has at most " + MAX_PATTERN + " characters");
        }
        // A backslash that escapes nothing stands for itself.
        return indexedNameIsLike(List.of(Spelling.all(pattern).stream()
                .map(spelling -> spelling.replaceAll("\\\\([%_\\\\])|(\\\\)", "\\\\$1$2")).toList()));
    }

    /** Finds the files and folders that have exactly this name. Throws MALFORMED. */
    public static Condition nameIs(String name) {
        FileName.requireCharacters(name);
        return new Condition("rtrim(found.key, '/') = ?", name);
    }

    private static Condition indexedNameIsLike(List<List<String>> patterns) {
        return new Condition(
                "(SELECT ? FROM directory.search_name WHERE space = found.space AND entry = found.entry) IS TRUE",
                NameSource.nameIsLike(patterns));
    }

    /** Finds files whose media type begins with this text, ignoring case. Throws MALFORMED. */
    public static Condition typeStartsWith(String prefix) {
        FileName.requireCharacters(prefix);
        return new Condition("starts_with(" + TYPE + ", lower(?)) IS TRUE", MediaTypes.byExtensionAsJson(), prefix);
    }

    /** Finds files with this media type, ignoring case and parameters. Throws MALFORMED. */
    public static Condition typeIs(String type) {
        FileName.requireCharacters(type);
        return new Condition(TYPE + " = lower(?) IS TRUE", MediaTypes.byExtensionAsJson(), type);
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

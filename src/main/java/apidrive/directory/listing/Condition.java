package apidrive.directory.listing;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.name.FileName;

/** What a file or folder must be like for a {@link TreeQuery} to find it. Immutable. */
public final class Condition {
    public static final Condition ANY = new Condition("true", List.of());
    public static final Condition IS_FOLDER = new Condition("found.version IS NULL", List.of());

    /** A property by which a query compares or orders. Times are whole seconds since 1970, as WebDAV shows them. */
    public enum Field {
        /** The number of the entry. */
        ID("found.entry"),
        /** Only for ordering. */
        NAME("found.lower_key"),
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
    final String sql;
    final List<Object> values;

    private Condition(String sql, List<Object> values) {
        this.sql = sql;
        this.values = values;
    }

    /** Compares any field but {@link Field#NAME}. */
    public static Condition compare(Field field, Comparison comparison, long value) {
        return new Condition(field.sql + " " + comparison.sql + " ?", List.of(value));
    }

    /** Ignores case, and whether Unicode is composed. Throws MALFORMED. */
    public static Condition nameContains(String text) {
        NamePattern pattern = NamePattern.of(text);
        return new Condition("found.lower_key LIKE ANY (?) AND length(substring(rtrim(found.key, '/') FROM ?)) > 0 "
                + "IS TRUE", List.of(pattern.likePatterns(), pattern.regex()));
    }

    /** Finds files whose media type begins with this text, ignoring case. Throws MALFORMED. */
    public static Condition typeStartsWith(String prefix) {
        FileName.requireCharacters(prefix);
        return new Condition("starts_with(lower(media_type), lower(?)) IS TRUE", List.of(prefix));
    }

    /** Finds files with this media type, ignoring case and parameters. Throws MALFORMED. */
    public static Condition typeIs(String type) {
        FileName.requireCharacters(type);
        return new Condition("lower(split_part(media_type, ';', 1)) = lower(?) IS TRUE", List.of(type));
    }

    public static Condition isFavouriteOf(UUID account) {
        return new Condition("found.entry IN (SELECT entry FROM directory.favourite WHERE account = ?)",
                List.of(account));
    }

    public Condition and(Condition other) {
        return join("AND", other);
    }

    public Condition or(Condition other) {
        return join("OR", other);
    }

    public Condition negate() {
        return new Condition("NOT (" + sql + ")", values);
    }

    private Condition join(String operator, Condition other) {
        return new Condition("(" + sql + ") " + operator + " (" + other.sql + ")",
                Stream.concat(values.stream(), other.values.stream()).toList());
    }
}

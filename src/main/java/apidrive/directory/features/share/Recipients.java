package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.files.index.words.Spelling;

/** Finds the people and groups to share with, by what a person types. Case and accents do not count. Thread-safe. */
public final class Recipients {
    private static final int MAX_FOUND = 20;
    private static final int MAX_LENGTH = 254;  // of an e-mail address
    private static final int MAX_WORDS = 8;
    private static final String ACCENTS = "[\\u0300-\\u036f]";
    private static final String SEARCH = """
            SELECT account, name, display_name, is_group, is_exact
              FROM directory.account,
                   regexp_replace(normalize(display_name, NFD), '%1$s', '', 'g') AS plain,
                   replace(replace(normalize(display_name, NFD), 'ß', 'ss'), 'œ', 'oe') AS spelled,
                   concat_ws(' ', name, plain, email, regexp_replace(spelled, '(?<=[aouAOU])\\u0308', 'e', 'g'),
                             regexp_replace(spelled, '%1$s|(?<=[aouAOU])e(?=\\w\\w)', '', 'g')) AS texts,
                   LATERAL (SELECT ? AS whole) AS given,
                   LATERAL (SELECT name ~ whole OR (email ~ whole) IS TRUE OR plain ~ whole AND plain !~ '@'
                                AS is_exact) AS compared
             WHERE NOT is_disabled AND texts ~ ALL (?)
             ORDER BY is_exact DESC, ' ' || texts ~ ALL (?) DESC, lower(plain), name LIMIT ?""".formatted(ACCENTS);
    private static final String BY_NAME = """
            SELECT account, name, display_name, is_group, true FROM directory.account WHERE name = ANY (?)""";

    /** {@code isExact} if the text is its whole name, display name or e-mail address. */
    public record Recipient(UUID id, String name, String displayName, boolean isGroup, boolean isExact) {
    }

    private final Database database;

    public Recipients(Database database) {
        this.database = database;
    }

    /**
     * Returns up to 20 groups and enabled accounts that have each word of the text somewhere in their name, display
     * name or e-mail address. Exact matches come first, then those at the beginning of words. Throws MALFORMED.
     */
    public List<Recipient> search(String text) {
        if (text.length() > MAX_LENGTH || text.indexOf(0) >= 0) {
            throw MALFORMED.because("the text to search for must have at most " + MAX_LENGTH + " characters");
        }
        List<String> words = Stream.of(text.strip().split("\\s+")).limit(MAX_WORDS).toList();
        String whole = words.stream().map(Recipients::anyCase).collect(Collectors.joining(" +", "^", "$"));
        return database.autocommit(connection -> Sql.rows(connection, SEARCH, Recipients::recipient, whole,
                Sql.array(connection, "text", words, Recipients::anySpelling),
                Sql.array(connection, "text", words, word -> " " + anySpelling(word)), MAX_FOUND));
    }

    /**
     * Returns the account or group with this name, or else the only one with this display name or e-mail address.
     * Throws NOT_FOUND, and MALFORMED if there are several.
     */
    public Recipient get(String text) {
        List<Recipient> exact = search(text).stream().filter(Recipient::isExact).toList();
        Optional<Recipient> named = named(List.of(text)).stream().findFirst();
        if (named.isEmpty() && exact.size() > 1) {
            throw MALFORMED.because("several accounts are called '" + text + "'; choose one of "
                    + exact.stream().map(Recipient::name).collect(Collectors.joining(", ")));
        }
        return named.or(() -> exact.stream().findFirst())
                .orElseThrow(() -> NOT_FOUND.because("there is no account or group '" + text + "'"));
    }

    /** Returns the groups and accounts, also disabled ones, that have these names. Throws MALFORMED beyond 20. */
    public List<Recipient> named(List<String> names) {
        if (names.size() > MAX_FOUND) {
            throw MALFORMED.because("ask for at most " + MAX_FOUND + " names at a time");
        }
        return database.autocommit(connection -> named(connection, names));
    }

    /** Returns the display name of a space's account or group; for a space without one, its name. */
    public static String displayName(Connection connection, String space) throws SQLException {
        return named(connection, List.of(space)).stream().map(Recipient::displayName).findFirst().orElse(space);
    }

    private static List<Recipient> named(Connection connection, List<String> names) throws SQLException {
        return Sql.rows(connection, BY_NAME, Recipients::recipient,
                Sql.array(connection, "text", names, name -> Account.parseName(name).orElse(null)));
    }

    private static String anySpelling(String word) {
        return Stream.concat(Stream.of(word), Spelling.all(word).stream()).map(Recipients::anyCase)
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    /** Returns a regular expression that lists the cases of each letter, so the database's locale does not matter. */
    private static String anyCase(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD).replaceAll(ACCENTS, "").codePoints()
                .mapToObj(point -> "[\\U%08X\\U%08X\\U%08X]"
                        .formatted(point, Character.toLowerCase(point), Character.toUpperCase(point)))
                .collect(Collectors.joining());
    }

    private static Recipient recipient(ResultSet row) throws SQLException {
        return new Recipient(row.getObject(1, UUID.class), row.getString(2), row.getString(3), row.getBoolean(4),
                row.getBoolean(5));
    }
}

package apidrive.directory.listing;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.text.Normalizer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.FilePath;
import apidrive.directory.FileRows;
import apidrive.directory.PathLookup;
import apidrive.directory.policy.Policies;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.share.Share;

/**
 * Finds files and folders by a part of their name: in the caller's own and group spaces, in the shares that the caller
 * has received, and in {@code public} unless the drive is private. It leaves out encrypted spaces. Thread-safe.
 *
 * <p>It scans the names, in parallel if there are many. A trigram index would be faster, but every installation and
 * backup would need the extension pg_trgm, and inserting an entry would take over four times as long.
 */
public final class Search {
    /** Plans each query anew, because spaces differ in size. JIT compilation would take longer than the query. */
    private static final String SETTINGS = """
            SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true)""";
    private static final String SPACES = """
            SELECT name FROM directory.space WHERE 'account ' || account = ANY (?) AND key_id IS NULL
             ORDER BY account <> ?::uuid, name""";
    private static final String SHARES =
            Share.SELECT + "WHERE id > ? AND subject = ANY (?) AND top = '/' ORDER BY id";
    /**
     * Going up from each match gives its path. With the operator {@code ~} instead of {@code substring}, PostgreSQL
     * would run the slow regular expression before LIKE.
     */
    private static final String MATCHES = """
            SELECT path, found.stored_at, found.entry, current.*
              FROM (SELECT named.*, path
                      FROM (SELECT space, entry, parent, key, version, stored_at FROM %s
                             WHERE space = ? AND parent IS NOT NULL
                               AND lower_key LIKE ANY (?) AND length(substring(key FROM ?)) > 0
                            OFFSET 0) AS named
                     CROSS JOIN LATERAL (
                           WITH RECURSIVE up (parent, key, path) AS (
                               SELECT named.parent, named.key, '' COLLATE "C"
                                UNION ALL
                               SELECT above.parent, above.key, up.key || up.path
                                 FROM up, LATERAL (SELECT parent, key FROM directory.entry
                                                    WHERE space = named.space AND entry = up.parent LIMIT 1) AS above)
                           SELECT path FROM up WHERE parent IS NULL AND key = '/') AS place
                     WHERE %s LIMIT ?) AS found
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE (version.space, version.entry, version.version) = (found.space, found.entry, found.version)
                    LIMIT 1) AS current ON true
             ORDER BY path""";
    /** Visits each folder of the trash once. Going up from each of its matches could take a hundred times as long. */
    private static final String NOT_IN_TRASH = """
            named.parent NOT IN (
                WITH RECURSIVE trashed AS (
                    SELECT space, entry FROM directory.entry WHERE space = ? AND parent IS NULL AND key = 'trash/'
                     UNION ALL
                    SELECT child.* FROM trashed, LATERAL (
                        SELECT space, entry FROM directory.entry
                         WHERE space = trashed.space AND parent = trashed.entry AND right(key, 1) = '/'
                         ORDER BY key OFFSET 0) AS child)
                SELECT entry FROM trashed)""";
    private static final String IN_SPACE = MATCHES.formatted("directory.entry", NOT_IN_TRASH, FileRows.LISTED_COLUMNS);
    /** Searches only inside the share, so that the response time reveals nothing about other names. */
    private static final String IN_SHARE = """
            WITH RECURSIVE below AS (
                SELECT * FROM directory.entry WHERE space = ? AND entry = ?
                 UNION ALL
                SELECT child.*
                  FROM below, LATERAL (SELECT * FROM directory.entry WHERE space = below.space AND parent = below.entry
                                        ORDER BY key OFFSET 0) AS child
                 WHERE below.version IS NULL)
            """ + MATCHES.formatted("below", "true", FileRows.LISTED_COLUMNS);
    /** After this, no further space or share is searched. Other clients decide how large most of these are. */
    private static final Duration MAX_TIME = Duration.ofSeconds(10);
    private static final int MAX_TEXT_LENGTH = 255;
    private static final int LAST_ASCII = 127;

    /** A file or folder that was found. */
    public record Match(FilePath path, Entry entry) {
    }

    private final Database database;
    private final Policies policies;

    public Search(Database database, Policies policies) {
        this.policies = policies;
        this.database = database;
    }

    /**
     * Returns a page of the entries whose name contains the text, ignoring case, in composed or decomposed Unicode.
     * If the search times out, the page has the matches so far, and says that there may be more. Throws MALFORMED.
     */
    public Page<Match> find(String text, Caller caller, int limit) {
        if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw MALFORMED.because("the text to search for must have 1 to " + MAX_TEXT_LENGTH + " characters");
        }
        FileName.requireCharacters(text);
        if (text.contains("/")) {
            return Page.empty();  // no name contains a slash, but the key of each folder does
        }
        PageBuilder<Match> page = new PageBuilder<>(PageLimit.ofAnswer(limit),
                match -> match.path().pageBytes() + match.entry().textBytes());
        try {
            return database.inTransaction(connection ->
                    TimeLimit.run(connection, MAX_TIME, same -> fill(connection, page, text, caller)));
        } catch (SqlFailure e) {
            if (e.is(SqlFailure.QUERY_CANCELED)) {
                return new Page<>(page.page().items(), true);
            }
            throw e;
        }
    }

    private Page<Match> fill(Connection connection, PageBuilder<Match> page, String text, Caller caller)
            throws SQLException {
        Sql.first(connection, SETTINGS, row -> row.getString(1));
        TimeLimit.setStatementTimeout(connection, TimeLimit.OF_REQUEST);
        int wanted = page.wanted();
        Set<FilePath> seen = new HashSet<>();  // shares can overlap
        Iterator<FilePath> places = places(connection, caller).iterator();
        while (!page.isComplete() && places.hasNext()) {
            matches(connection, PathLookup.find(connection, places.next(), caller), text, wanted).stream()
                    .filter(match -> seen.add(match.path())).forEach(page::add);
        }
        return page.page();
    }

    /** Returns where to search, the caller's own space first. Does not check rights. */
    private Stream<FilePath> places(Connection connection, Caller caller) throws SQLException {
        if (caller.limit().path().isPresent()) {
            return Stream.of(caller.limit().path().get());
        }
        Array subjects =
                connection.createArrayOf("text", caller.withoutLimit().accountAndGroups(connection).toArray());
        List<FilePath> spaces = Sql.rows(connection, SPACES, row -> FilePath.parse(row.getString(1), ""), subjects,
                caller.account().orElse(null));
        Stream<FilePath> shared = Share.stream((after, limit) -> {
            try {
                return Share.page(connection, SHARES, limit, after, subjects);
            } catch (SQLException e) {
                throw new SqlFailure(e);
            }
        }).map(Share::path);
        Stream<FilePath> open =
                policies.current().isPrivate() ? Stream.empty() : Stream.of(FilePath.parse("public", ""));
        return Stream.concat(Stream.concat(spaces.stream(), shared), open);
    }

    /** Reads all rows at once, at most 5 MB, because PostgreSQL never runs the query of a cursor in parallel. */
    private static List<Match> matches(Connection connection, PathLookup.Found place, String text, int limit)
            throws SQLException {
        if (!place.isVisible() || place.path().isFolder() && !place.inherited().has(Right.SEE)) {
            return List.of();
        }
        String space = place.path().space();
        List<String> forms = Stream.of(text, Normalizer.normalize(text, Normalizer.Form.NFC),
                Normalizer.normalize(text, Normalizer.Form.NFD)).distinct().toList();  // a Mac writes names in NFD
        Array patterns = connection.createArrayOf("text",
                forms.stream().flatMap(form -> likePatterns(form).stream()).toArray());
        String regex = forms.stream().map(Search::regex).collect(Collectors.joining("|"));
        return place.path().isTop()
                ? Sql.rows(connection, IN_SPACE, row -> match(space, row), place.space(), patterns, regex,
                        place.space(), limit)
                : Sql.rows(connection, IN_SHARE, row -> match(space, row), place.space(), place.last(), place.space(),
                        patterns, regex, limit);
    }

    private static Match match(String space, ResultSet row) throws SQLException {
        FilePath path = FilePath.parse(space, row.getString(1));
        return new Match(path, new Entry(row.getLong(3), path.name(), Instants.instant(row, 2),
                path.isFolder() ? Optional.empty() : Optional.of(FileRows.version(row, path.name()))));
    }

    /**
     * Returns LIKE patterns as a quick first filter. Letters outside ASCII keep their case in {@code lower_key}, so
     * the first such letter gets one pattern for each of its cases, and later ones become wildcards.
     */
    private static List<String> likePatterns(String text) {
        List<String> patterns = List.of("%");
        for (int point : text.codePoints().toArray()) {
            List<String> forms = cases(point).mapToObj(Search::likeLiteral).distinct().toList();
            List<String> endings = patterns.size() > 1 && forms.size() > 1 ? List.of("_") : forms;
            patterns = patterns.stream().flatMap(pattern -> endings.stream().map(pattern::concat)).toList();
        }
        return patterns.stream().map(pattern -> pattern + "%").toList();
    }

    private static String likeLiteral(int point) {
        return Character.toString(point > LAST_ASCII ? point : Character.toLowerCase(point))
                .replaceAll("[%_\\\\]", "\\\\$0");
    }

    /** Returns the exact filter. It lists the cases of each letter, so the database's locale does not matter. */
    private static String regex(String text) {
        return text.codePoints().mapToObj(point -> cases(point).mapToObj("\\U%08X"::formatted)
                .collect(Collectors.joining("", "[", "]"))).collect(Collectors.joining());
    }

    private static IntStream cases(int point) {
        return IntStream.of(point, Character.toLowerCase(point), Character.toUpperCase(point)).distinct();
    }
}

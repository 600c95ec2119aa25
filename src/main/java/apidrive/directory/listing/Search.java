package apidrive.directory.listing;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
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
 * has received, and in {@code public} unless the drive is private. It leaves out encrypted spaces. It also runs
 * each {@link TreeQuery}, so that all searches of a node wait in one queue. Thread-safe.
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
    private static final int MAX_RUNNING = 2;  // each search keeps a processor of the database busy

    /** A file or folder that was found. */
    public record Match(FilePath path, Entry entry) {
    }

    private final Database database;
    private final Policies policies;
    private final Bulkhead searchLimit = new Bulkhead(MAX_RUNNING, "too many searches are waiting");

    public Search(Database database, Policies policies) {
        this.policies = policies;
        this.database = database;
    }

    /**
     * Returns a page of the entries whose name contains the text, ignoring case, in composed or decomposed Unicode.
     * If the search times out, the page has the matches so far, and says that there may be more. Throws MALFORMED
     * and BUSY.
     */
    public Page<Match> find(String text, Caller caller, int limit) {
        NamePattern pattern = NamePattern.of(text);
        if (text.contains("/")) {
            return Page.empty();  // no name contains a slash, but the key of each folder does
        }
        PageBuilder<Match> page = new PageBuilder<>(PageLimit.ofAnswer(limit),
                match -> match.path().pageBytes() + match.entry().textBytes());
        try {
            return inTurn(connection -> fill(connection, page, pattern, caller));
        } catch (SqlFailure e) {
            if (e.is(SqlFailure.QUERY_CANCELED)) {
                return new Page<>(page.page().items(), true);
            }
            throw e;
        }
    }

    /**
     * Returns the numbers of the entries that a query finds, in its order. The result is never cut short: this throws
     * BUSY if the queue is full, and TOO_LARGE if the query finds too much or takes too long.
     */
    public List<Long> find(TreeQuery query) {
        try {
            return inTurn(query::run);
        } catch (SqlFailure e) {
            throw e.is(SqlFailure.QUERY_CANCELED)
                    ? TOO_LARGE.because("the search took too long; search in a smaller folder", e) : e;
        }
    }

    private <T> T inTurn(Database.Work<T> search) {
        return searchLimit.run(() -> database.inTransaction(connection -> TimeLimit.run(connection, MAX_TIME, same -> {
            Sql.first(connection, SETTINGS, row -> row.getString(1));
            TimeLimit.setStatementTimeout(connection, TimeLimit.OF_REQUEST);
            return search.on(connection);
        })));
    }

    private Page<Match> fill(Connection connection, PageBuilder<Match> page, NamePattern pattern, Caller caller)
            throws SQLException {
        int wanted = page.wanted();
        Set<FilePath> seen = new HashSet<>();  // shares can overlap
        Iterator<FilePath> places = places(connection, caller).iterator();
        while (!page.isComplete() && places.hasNext()) {
            matches(connection, PathLookup.find(connection, places.next(), caller), pattern, wanted).stream()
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
    private static List<Match> matches(Connection connection, PathLookup.Found place, NamePattern pattern, int limit)
            throws SQLException {
        if (!place.isVisible() || place.path().isFolder() && !place.inherited().has(Right.SEE)) {
            return List.of();
        }
        String space = place.path().space();
        return place.path().isTop()
                ? Sql.rows(connection, IN_SPACE, row -> match(space, row), place.space(), pattern.likePatterns(),
                        pattern.regex(), place.space(), limit)
                : Sql.rows(connection, IN_SHARE, row -> match(space, row), place.space(), place.last(), place.space(),
                        pattern.likePatterns(), pattern.regex(), limit);
    }

    private static Match match(String space, ResultSet row) throws SQLException {
        FilePath path = FilePath.parse(space, row.getString(1));
        return new Match(path, new Entry(row.getLong(3), path.name(), Instants.instant(row, 2),
                path.isFolder() ? Optional.empty() : Optional.of(FileRows.version(row, path.name()))));
    }
}

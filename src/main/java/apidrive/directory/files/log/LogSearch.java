package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;

/** Searches the log of all spaces, newest rows first. For administrators: it checks no rights. Thread-safe. */
public final class LogSearch {
    private static final String SEARCH = """
            SELECT (SELECT name FROM directory.space WHERE space = change.space) AS space_name, %2$s AS source,
                   directory.present_name(account, actor, at) AS actor, client, position, at, number, step, is_match,
                   action, entry, is_folder, path, old_path, %3$s AS detail, files, account, rewind, undone
              FROM (SELECT COALESCE(account = (SELECT account FROM directory.account WHERE name = ?),
                                    actor = ?, true) AND action = COALESCE(?, action)
                           AND strpos(lower(concat_ws(E'\\n', path, old_path)), lower(?)) > 0 AS is_match, *
                      FROM (SELECT row_number() OVER (ORDER BY at DESC, number DESC) AS step, *
                              FROM directory.change
                             WHERE (?::integer IS NULL OR space = ?) AND at >= ? AND at < ? AND (at, number) < (?, ?)
                             ORDER BY at DESC, number DESC LIMIT %1$d) AS examined) AS change
             WHERE is_match OR step = %1$d
             ORDER BY at DESC, number DESC LIMIT ?"""
            .formatted(Slice.MAX_EXAMINED, LoggedChange.SOURCE, LoggedChange.DETAIL);
    private static final String SPACE = "SELECT space FROM directory.space WHERE name = ?";

    /**
     * Which rows a search returns. The constructor throws MALFORMED for a text with U+0000.
     *
     * @param path  a part of the path, or of the source of a move or copy; its case is ignored
     * @param from  inclusive
     * @param until exclusive
     */
    public record Filter(Optional<String> space, Optional<String> actor, Optional<String> action, String path,
            Optional<Instant> from, Optional<Instant> until) {
        public Filter {
            Stream.of(space, actor, action, Optional.of(path)).flatMap(Optional::stream)
                    .forEach(FileName::requireCharacters);
        }
    }

    /** A row of the log. {@code space} is empty if the space has been deleted. */
    public record Match(Optional<String> space, String client, LoggedChange change) {
    }

    private final Database database;

    public LogSearch(Database database) {
        this.database = database;
    }

    /** Returns the rows that follow the {@link Slice#next} of the previous call. Throws MALFORMED. */
    public Slice<Match> find(Filter filter, Optional<String> after, PageLimit limit) {
        SearchStep step = new SearchStep(filter.from(), filter.until(), after, limit);
        return database.inSnapshot(connection -> {
            Integer space = filter.space().isEmpty() ? null : number(connection, filter.space().get());
            return step.run(connection, SEARCH, LogSearch::match, match -> match.change().pageBytes(),
                    filter.actor().orElse(null), filter.actor().orElse(null), filter.action().orElse(null),
                    filter.path(), space, space);
        });
    }

    /** No space has the number 0. */
    private static int number(Connection connection, String space) throws SQLException {
        return Sql.first(connection, SPACE, row -> row.getInt(1), space).orElse(0);
    }

    private static Match match(ResultSet row) throws SQLException {
        return new Match(Optional.ofNullable(row.getString("space_name")), row.getString("client"),
                LoggedChange.of(row));
    }
}

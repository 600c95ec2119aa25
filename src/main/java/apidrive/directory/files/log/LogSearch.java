package apidrive.directory.files.log;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;

/** Searches the log of all spaces, newest rows first. For administrators: it checks no rights. Thread-safe. */
public final class LogSearch {
    private static final Instant END = Instant.parse("9999-01-01T00:00:00Z");
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,17})-(\\d{1,18})");
    private static final String SEARCH = """
            SELECT (SELECT name FROM directory.space WHERE space = change.space) AS space_name, %2$s AS source, *
              FROM (SELECT actor = COALESCE(?, actor) AND action = COALESCE(?, action)
                           AND strpos(lower(concat_ws(E'\\n', path, old_path)), lower(?)) > 0 AS is_match, *
                      FROM (SELECT row_number() OVER (ORDER BY at DESC, number DESC) AS step, *
                              FROM directory.change
                             WHERE (?::integer IS NULL OR space = ?) AND at >= ? AND at < ? AND (at, number) < (?, ?)
                             ORDER BY at DESC, number DESC LIMIT %1$d) AS examined) AS change
             WHERE is_match OR step = %1$d
             ORDER BY at DESC, number DESC LIMIT ?""".formatted(Slice.MAX_EXAMINED, LoggedChange.SOURCE);
    /** Plans each query anew, because spaces differ in size. JIT compilation would take longer than the query. */
    private static final String SETTINGS = """
            SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true)""";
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

    /** The query returns the last row that it examines in any case, because the next step begins there. */
    private record Row(Match content, String cursor, boolean isMatch, boolean isLastExamined) {
    }

    private record Cursor(Instant at, long number) {
        static final Cursor FIRST = new Cursor(END, 0);

        static Cursor parse(String text) {
            Matcher parts = CURSOR.matcher(text);
            if (!parts.matches()) {
                throw MALFORMED.because("after must be the value Next of the previous page");
            }
            return new Cursor(Instant.EPOCH.plus(Long.parseLong(parts.group(1)), ChronoUnit.MICROS),
                    Long.parseLong(parts.group(2)));
        }

        static String of(ResultSet row) throws SQLException {
            return ChronoUnit.MICROS.between(Instant.EPOCH, Instants.instant(row, "at")) + "-" + row.getLong("number");
        }
    }

    private final Database database;

    public LogSearch(Database database) {
        this.database = database;
    }

    /** Returns the rows that follow the {@link Slice#next} of the previous call. Throws MALFORMED. */
    public Slice<Match> find(Filter filter, Optional<String> after, PageLimit limit) {
        Cursor cursor = after.map(Cursor::parse).orElse(Cursor.FIRST);
        return database.inSnapshot(connection -> {
            Integer space = filter.space().isEmpty() ? null : number(connection, filter.space().get());
            Sql.first(connection, SETTINGS, row -> row.getString(1));
            PageBuilder<Row> rows = new PageBuilder<>(limit, row -> row.content().change().pageBytes());
            Page<Row> page = rows.read(connection, SEARCH, LogSearch::row, filter.actor().orElse(null),
                    filter.action().orElse(null), filter.path(), space, space, filter.from().orElse(Instant.EPOCH),
                    filter.until().orElse(END), cursor.at(), cursor.number(), rows.wanted());
            return new Slice<>(page.items().stream().filter(Row::isMatch).map(Row::content).toList(),
                    page.continuesAfter().or(() -> page.items().stream().filter(Row::isLastExamined).findAny())
                            .map(Row::cursor));
        });
    }

    /** No space has the number 0. */
    private static int number(Connection connection, String space) throws SQLException {
        return Sql.first(connection, SPACE, row -> row.getInt(1), space).orElse(0);
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(new Match(Optional.ofNullable(row.getString("space_name")), row.getString("client"),
                LoggedChange.of(row)), Cursor.of(row), row.getBoolean("is_match"),
                row.getLong("step") == Slice.MAX_EXAMINED);
    }
}

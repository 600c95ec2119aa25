package apidrive.directory.files.log;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;

/**
 * One step of a search in a log, from the newest row to the oldest.
 *
 * @param from  inclusive
 * @param until exclusive
 * @param after the {@link Slice#next} of the previous step
 */
record SearchStep(Optional<Instant> from, Optional<Instant> until, Optional<String> after, PageLimit limit) {
    private static final Instant END = Instant.parse("9999-01-01T00:00:00Z");
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,17})-(\\d{1,18})");
    /** Plans each query anew, because filters differ in what they find. JIT compilation would take longer than it. */
    private static final String SETTINGS = """
            SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true)""";

    /** The query returns the last row that it examines in any case, because the next step begins there. */
    private record Row<T>(T content, String cursor, boolean isMatch, boolean isLastExamined) {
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

    /**
     * Runs a query with the columns {@code at}, {@code number}, {@code is_match} and {@code step}. Its parameters are
     * {@code values}, the two times, the time and number of the cursor, and the number of rows. Throws MALFORMED.
     */
    <T> Slice<T> run(Connection connection, String sql, Sql.Reader<T> reader, ToIntFunction<T> textBytes,
            Object... values) throws SQLException {
        Cursor cursor = after.map(Cursor::parse).orElse(Cursor.FIRST);
        Sql.first(connection, SETTINGS, row -> row.getString(1));
        PageBuilder<Row<T>> rows = new PageBuilder<>(limit, row -> textBytes.applyAsInt(row.content()));
        Page<Row<T>> page = rows.read(connection, sql, row -> new Row<>(reader.read(row), Cursor.of(row),
                row.getBoolean("is_match"), row.getLong("step") == Slice.MAX_EXAMINED),
                Stream.concat(Stream.of(values), Stream.of(from.orElse(Instant.EPOCH), until.orElse(END), cursor.at(),
                        cursor.number(), rows.wanted())).toArray());
        return new Slice<>(page.items().stream().filter(Row::isMatch).map(Row::content).toList(),
                page.continuesAfter().or(() -> page.items().stream().filter(Row::isLastExamined).findAny())
                        .map(Row::cursor));
    }
}

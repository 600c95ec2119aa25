package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import apidrive.common.sql.Sql;

/**
 * A search by any {@link Condition}, at and below some files and folders. {@link Search} runs it. It visits only these
 * folders, so that the response time reveals nothing about others.
 *
 * @param tops   the caller may see them with all that they contain
 * @param order  entries that are equal in all of it are ordered by their numbers
 * @param offset how many entries to skip
 * @param limit  the most entries to return; any number, but see {@link #MAX_RESULTS}
 */
public record TreeQuery(List<Top> tops, Condition condition, List<Order> order, long offset, long limit) {
    /** More results are an error, because an app takes a missing file for a deleted one. Each takes 30 bytes. */
    public static final int MAX_RESULTS = 20_000;

    /** Leaves out the top folders of spaces and entries with an empty name, which no listing shows. */
    private static final String MATCHES = """
            WITH RECURSIVE place AS (
                SELECT found.* FROM unnest(?::text[], ?::bigint[]) AS given (space_name, id), LATERAL (
                       SELECT * FROM directory.entry
                        WHERE space = (SELECT space FROM directory.space WHERE name = space_name) AND entry = id
                        LIMIT 1) AS found),
            %s,
            found AS (
                SELECT * FROM place WHERE (space, parent) NOT IN (SELECT * FROM folder)
                 UNION ALL
                SELECT child.* FROM folder, LATERAL (
                       SELECT * FROM directory.entry WHERE space = folder.space AND parent = folder.entry
                        ORDER BY key OFFSET 0) AS child)
            SELECT found.entry
              FROM found LEFT JOIN LATERAL (
                   SELECT content, media_type, mtime, stored_at FROM directory.version
                    WHERE space = found.space AND entry = found.entry AND version = found.version
                    LIMIT 1) AS current ON true
             WHERE found.key NOT IN ('', '/') AND (?)
             ORDER BY ? found.entry OFFSET ? LIMIT ?"""
            .formatted(Area.FOLDERS.formatted("SELECT space, entry FROM place WHERE version IS NULL", "key <> '/'"));

    /** One key of the order. */
    public record Order(Condition.Field field, boolean isDescending) {
    }

    /** A file or folder at which the search begins. Its path could take a thousand times the memory. */
    public record Top(String space, long entry) {
    }

    List<Long> run(Connection connection) throws SQLException {
        String keys = order.stream().map(key -> key.field().sql + (key.isDescending() ? " DESC, " : ", "))
                .collect(Collectors.joining());
        List<Long> ids = Fragment.of(MATCHES, Sql.array(connection, "text", tops, Top::space),
                Sql.array(connection, "bigint", tops, Top::entry), condition.fragment, Fragment.of(keys), offset,
                Math.min(limit, MAX_RESULTS + 1)).rows(connection, row -> row.getLong(1));
        if (ids.size() > MAX_RESULTS) {
            throw TOO_LARGE.because("the search finds more than " + MAX_RESULTS + " files; ask for fewer at a time");
        }
        return ids;
    }
}

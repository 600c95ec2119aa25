package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * A folder as it was, compared with the present.
 *
 * @param earlier the folder that had the path. If there was none, the present one, provided that it existed elsewhere
 * @param present the folder that has the path now
 * @param target  where the earlier folder goes, with the entries that exist along that path
 * @param maxPathBytes the most that all its paths may take
 */
record Comparison(Past past, Optional<Long> earlier, Optional<Long> present, Found target, long maxPathBytes) {
    /** A comparison writes about seven times its paths to temporary files. Enough for over a million files. */
    private static final long MAX_PATH_BYTES = 500_000_000;
    private static final long MIN_PATH_BYTES = 1_000_000;  // so a small folder can be rewound on a full disk
    private static final int DISK_DIVISOR = 32;  // two comparisons then take about half of the room

    /** The bytes of all paths, earlier and present, that the comparison {@code asked} builds. Keeps none of them. */
    private static final String PATH_BYTES = """
            WITH RECURSIVE walked (entry, is_folder, bytes, depth) AS (
                SELECT earlier, true, octet_length(asked.path), names
                 UNION ALL
                SELECT child.entry, right(child.key, 1) = '/', bytes + octet_length(child.key), depth + 1
                  FROM walked, LATERAL (
                       SELECT entry, key FROM directory.placement
                        WHERE space = asked.space AND parent = walked.entry AND since <= moment AND until > moment
                        ORDER BY key OFFSET 0) AS child
                 WHERE is_folder AND depth <= %d),
            compared AS (
                SELECT entry FROM walked
                 UNION
                SELECT child.entry FROM walked, LATERAL (
                       SELECT entry FROM directory.entry
                        WHERE space = asked.space AND parent = walked.entry ORDER BY key OFFSET 0) AS child
                 WHERE is_folder),
            folders AS (
                SELECT folder, count(*) AS children FROM compared, LATERAL (
                       SELECT parent AS folder FROM directory.placement
                        WHERE space = asked.space AND entry = compared.entry
                          AND (until = 'infinity' OR since <= moment AND until > moment) OFFSET 0) AS placed
                 GROUP BY folder)
            SELECT (SELECT sum(bytes) FROM walked) + COALESCE(sum(children * octet_length(found.path)), 0)
              FROM folders, directory.locate(asked.space, folder) AS found""".formatted(FilePath.MAX_NAMES);

    /**
     * Begins a statement with the {@link #parameters}. Its table {@code difference} has a row for each entry that was
     * in the folder (with a {@code path}), and for each other entry that is in one of those now (without).
     *
     * <ul>
     * <li>{@code step}: the {@link Step.Kind} that changes its place, and {@code to_parent} and {@code to_key}
     * <li>{@code now_path}, {@code is_live}: where it is; null if it has been deleted for good
     * <li>{@code version}: the version that it had, or if {@code is_older} an earlier one; null if there is none
     * <li>{@code is_reverted}: whether that version differs from the current one
     * <li>{@code is_shared}: whether a share or link applies where it goes
     * </ul>
     *
     * <p>The planner never runs a FULL JOIN as a nested loop, which would be quadratic with old statistics.
     */
    static final String WITH_DIFFERENCE = """
            WITH RECURSIVE asked AS (
                SELECT ?::integer AS space, ?::timestamptz AS moment, ?::bigint AS earlier, ?::bigint AS present,
                       ?::bigint[] AS above, ?::bigint AS parent, ?::text COLLATE "C" AS key,
                       ?::text COLLATE "C" AS path, ?::integer AS names, ?::bigint AS max_bytes),
            given AS MATERIALIZED (
                SELECT * FROM asked
                 WHERE (%5$s) <= max_bytes),
            past (entry, parent, key, path, names, is_shared) AS (
                SELECT earlier, parent, key, path, names, %1$s FROM given WHERE earlier IS NOT NULL
                 UNION ALL
                SELECT child.entry, past.entry, child.key, past.path || child.key, past.names + 1, is_shared OR %2$s
                  FROM past, given, LATERAL (
                       SELECT entry, key FROM directory.placement
                        WHERE space = given.space AND parent = past.entry AND since <= moment AND until > moment
                        ORDER BY key OFFSET 0) AS child
                 WHERE right(past.key, 1) = '/' AND past.names <= %4$d),
            inside AS (
                SELECT child.entry FROM past, given, LATERAL (
                       SELECT entry FROM directory.entry
                        WHERE space = given.space AND parent = past.entry ORDER BY key OFFSET 0) AS child
                 WHERE right(past.key, 1) = '/'
                 UNION
                SELECT present FROM given WHERE present IS NOT NULL),
            paired AS MATERIALIZED (
                SELECT either.*, now.* FROM (past FULL JOIN inside USING (entry)) AS either LEFT JOIN LATERAL (
                       SELECT parent, key, version FROM directory.entry
                        WHERE space = (SELECT space FROM given) AND entry = either.entry
                        LIMIT 1) AS now (now_parent, now_key, now_version) ON true),
            located AS MATERIALIZED (
                SELECT * FROM paired FULL JOIN (
                    SELECT now_parent, found.path AS now_folder, is_live
                      FROM (SELECT DISTINCT now_parent FROM paired) AS folders, given,
                           directory.locate(space, now_parent) AS found) AS parents USING (now_parent)),
            difference AS MATERIALIZED (
                SELECT located.entry, located.path, located.names, now_folder || now_key AS now_path, located.is_live,
                       right(COALESCE(located.key, now_key), 1) = '/' AS is_folder,
                       CASE WHEN back.parent IS NOT NULL THEN 'leave'
                            WHEN located.path IS NULL THEN 'trash'
                            WHEN now_key IS NULL AND right(located.key, 1) <> '/' THEN NULL
                            WHEN (located.parent, located.key) IS DISTINCT FROM (now_parent, now_key) THEN 'place'
                       END AS step,
                       COALESCE(back.parent, located.parent, now_parent) AS to_parent, now_parent,
                       COALESCE(back.key, located.key, now_key) AS to_key,
                       COALESCE(back.path, located.path) AS to_path,
                       COALESCE(back.is_shared, located.is_shared) AS is_shared,
                       was.version, was.retired_at <= moment AS is_older,
                       was.version <> now_version AND %6$s AS is_reverted
                  FROM located CROSS JOIN given
                  LEFT JOIN LATERAL (SELECT version, retired_at FROM directory.version_at(space, located.entry, moment)
                                      WHERE located.path IS NOT NULL AND now_version IS NOT NULL) AS was ON true
                  LEFT JOIN LATERAL (
                       SELECT old.parent, old.key, there.path || old.key AS path, %3$s AS is_shared
                         FROM (SELECT parent, key FROM directory.place
                                WHERE located.path IS NULL AND space = given.space AND entry = located.entry
                                  AND since <= moment AND until > moment LIMIT 1) AS old,
                              directory.locate(given.space, old.parent) AS there
                        WHERE there.is_live AND (present = ANY (there.entries)) IS NOT TRUE
                          AND NOT EXISTS (SELECT FROM directory.entry
                                           WHERE space = given.space AND parent = old.parent AND key = old.key
                                          OFFSET 0)) AS back ON true
                 WHERE COALESCE(located.key, now_key) <> '/')
            """.formatted(isShared("ANY (above || earlier)"), isShared("child.entry"), isShared("ANY (there.entries)"),
            FilePath.MAX_NAMES, PATH_BYTES, differ("given.space", "located.entry", "was.version, now_version"));
    /** A query on {@link #WITH_DIFFERENCE} for why the rewind is impossible; see {@link #refusal}. */
    static final String OBSTACLES = """
            SELECT 'loop' AS obstacle FROM difference, given WHERE entry = ANY (above)
             UNION
            SELECT 'size' WHERE NOT EXISTS (SELECT FROM given)
             UNION
            SELECT 'length' FROM difference
             WHERE to_key <> '' AND (names > %d OR octet_length(rtrim(difference.path, '/')) > %d)"""
            .formatted(FilePath.MAX_NAMES, FilePath.MAX_BYTES);

    /**
     * Compares the folder that has or had this path. Throws FILE_NOT_FOUND if there is neither.
     *
     * @param diskRoom the bytes that the directory's disk has left
     */
    static Comparison of(Past past, FilePath folder, Caller caller, long diskRoom) throws SQLException {
        long maxPathBytes = Math.clamp(diskRoom / DISK_DIVISOR, MIN_PATH_BYTES, MAX_PATH_BYTES);
        Connection connection = past.connection();
        Found found = PathLookup.find(connection, folder, caller);
        Optional<Long> present = Optional.of(found).filter(Found::exists).map(Found::last);
        Optional<Long> earlier = present.isEmpty() ? Optional.of(past.require(folder)) : past.find(folder);
        Optional<FilePath> oldPath = earlier.isEmpty() ? past.pathOf(found.last()) : Optional.empty();
        if (oldPath.isEmpty()) {
            return new Comparison(past, earlier, present, found, maxPathBytes);
        }
        return new Comparison(past, present, present,
                PathLookup.find(connection, wayBack(past, found, oldPath.get()).orElse(folder), caller), maxPathBytes);
    }

    /** The path that the folder gets if it moves back to its old parent and name; empty if that is not possible. */
    private static Optional<FilePath> wayBack(Past past, Found folder, FilePath oldPath) throws SQLException {
        long parent = past.require(oldPath.parent());
        if (EntryRows.find(past.connection(), past.space(), parent, oldPath.key()).isPresent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(Location.find(past.connection(), past.top(), List.of(parent)).get(parent))
                .filter(there -> there.isLive() && !there.entries().contains(folder.last()))
                .flatMap(there -> there.child(oldPath.key(), folder.last())).map(back -> back.path());
    }

    /** The values for {@link #WITH_DIFFERENCE}, followed by those for the rest of the statement. */
    Object[] parameters(Object... more) throws SQLException {
        FilePath path = target.path();
        List<Long> above = target.entries().stream().limit(path.keys().size()).toList();
        boolean hasParent = !path.isTop() && above.size() == path.keys().size();
        return Stream.concat(Stream.of(past.space(), past.moment(), earlier.orElse(null), present.orElse(null),
                Sql.array(past.connection(), "bigint", above, entry -> entry),
                hasParent ? above.getLast() : null, path.isTop() ? "/" : path.key(), path.toString(),
                path.keys().size(), maxPathBytes), Stream.of(more)).toArray();
    }

    /** The error for a row of {@link #OBSTACLES}. */
    static RuntimeException refusal(String obstacle) {
        if (obstacle.equals("size")) {
            return MALFORMED.because("the paths in this folder are too many or too long for the quota or for the "
                    + "free disk space; rewind the folders in it");
        }
        return MALFORMED.because((obstacle.equals("loop") ? "this folder is now inside one that it contained then"
                : "some paths would become too long, because this folder has moved since")
                + "; rewind a folder above it").withReason("folder-has-moved");
    }

    /** An SQL condition: whether some versions of a file differ in what a client gets. */
    static String differ(String space, String entry, String versions) {
        return """
                (SELECT count(DISTINCT (media_type, headers, metadata, executable,
                                        COALESCE(mtime, extract(epoch FROM stored_at)::numeric),
                                        (SELECT (sha256, multipart_tag) FROM directory.content
                                          WHERE space = version.space AND content = version.content))) > 1
                   FROM directory.version WHERE space = %s AND entry = %s AND version IN (%s))"""
                .formatted(space, entry, versions);
    }

    private static String isShared(String entries) {
        return """
                EXISTS (SELECT FROM directory.share JOIN directory.right USING (space, entry, subject)
                         WHERE space = given.space AND entry = %s AND may_see AND (ends_at IS NULL OR ends_at > now())
                        OFFSET 0)""".formatted(entries);
    }
}

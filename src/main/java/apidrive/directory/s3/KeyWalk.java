package apidrive.directory.s3;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.Bucket;
import apidrive.directory.Entry;
import apidrive.directory.EntryRows;
import apidrive.directory.FileRows;
import apidrive.directory.FileVersion;

/**
 * Finds the keys and common prefixes for a page of an S3 listing. The calling method owns the transaction.
 */
record KeyWalk(Connection connection, Bucket bucket, KeyQuery query) {
    /**
     * Walks the tree in the order of the keys. {@code folders} and {@code paths} are a stack of height {@code depth}.
     * Each step reads one index row: the first child of the current folder whose path is at least {@code lowest}. It
     * then leaves the folder if there is no child, skips all keys with the child's common prefix, or enters the child.
     * PostgreSQL runs only as many steps as LIMIT needs. Keys contain characters from chr(1) to below chr(1114111).
     */
    private static final String WALK = """
            WITH RECURSIVE given AS NOT MATERIALIZED (
                SELECT ?::integer AS space, ?::text AS prefix, NULLIF(?::text, '') AS delimiter),
            walk (folders, paths, depth, lowest, name, entry, version, modified_at) AS (
                SELECT ?::bigint[], ?::text[] COLLATE "C", ?::integer, ?::text COLLATE "C", NULL::text COLLATE "C",
                       NULL::bigint, NULL::integer, NULL::timestamptz
                 UNION ALL
                SELECT folders[:depth] || child.entry, paths[:depth] || path,
                       CASE WHEN path IS NULL THEN depth - 1
                            WHEN common IS NOT NULL THEN length(common) - length(replace(left(common, -1), '/', ''))
                            WHEN child.version IS NULL THEN depth + 1
                            ELSE depth END,
                       COALESCE(common || chr(1114111), path || CASE WHEN is_key THEN chr(1) ELSE '' END,
                                paths[depth] || chr(1114111)),
                       CASE WHEN is_key THEN COALESCE(common, path) END,
                       CASE WHEN common IS NULL THEN child.entry END, child.version, child.modified_at
                  FROM given, walk
                  LEFT JOIN LATERAL (
                       SELECT *, CASE WHEN is_key THEN left(path, length(prefix) + length(delimiter) - 1
                                 + NULLIF(strpos(substr(path, length(prefix) + 1), delimiter), 0)) END AS common
                         FROM (SELECT entry, version, modified_at, paths[depth] || key AS path,
                                      version IS NOT NULL OR is_explicit AS is_key
                                 FROM directory.entry
                                WHERE space = given.space AND parent = folders[depth]
                                  AND key >= substr(lowest, length(paths[depth]) + 1)
                                ORDER BY key LIMIT 1) AS first OFFSET 0) AS child ON true
                 WHERE depth > 0 AND (path IS NULL OR starts_with(path, prefix)))
            SELECT page.*, current.*
              FROM given, (SELECT name, entry, modified_at, version FROM walk WHERE name IS NOT NULL LIMIT ?) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE space = given.space AND entry = page.entry AND version = page.version LIMIT 1) AS current
                ON true
             ORDER BY name""".formatted(FileRows.LISTED_COLUMNS);
    private static final String NEXT_DELETED = """
            SELECT key FROM directory.deleted_key AS deleted
             WHERE space = ? AND bucket = ? AND key >= ? AND key < ? AND %s
             ORDER BY key LIMIT 1""".formatted(KeyHistory.IS_KEPT);

    /** A key or common prefix, and the number of the key's entry. */
    record Row(Entry listed, long entry) {
    }

    /** Returns the keys that have an object now, and their common prefixes, in order. */
    Page<Row> current() throws SQLException {
        String lowest = query.lowestAfter(query.after());
        Map<String, Long> folders = foldersAbove(lowest);
        PageBuilder<Row> page = new PageBuilder<>(PageLimit.ofAnswer(query.limit()), row -> row.listed().textBytes());
        return page.read(connection, WALK, KeyWalk::row, bucket.space(), query.prefix(), query.delimiter(),
                connection.createArrayOf("bigint", folders.values().toArray()),
                connection.createArrayOf("text", folders.keySet().toArray()), folders.size(), lowest,
                page.wanted());
    }

    /**
     * Returns the keys that have any version or marker, and their common prefixes, in order, with their entries. The
     * page may have more of them than the limit.
     */
    Page<Map.Entry<String, Long>> withDeleted() throws SQLException {
        TreeMap<String, Long> names = new TreeMap<>(KeyQuery.ORDER);
        String last = query.after();
        while (names.size() <= query.limit()) {
            Optional<String> key = Sql.first(connection, NEXT_DELETED, row -> row.getString(1), bucket.space(),
                    bucket.entry(), query.lowestAfter(last), query.prefix() + KeyQuery.HIGHEST);
            if (key.isEmpty()) {
                break;
            }
            last = query.commonPrefix(key.get()).orElse(key.get());
            names.put(last, KeyHistory.NO_ENTRY);
        }
        Page<Row> current = current();
        current.items().forEach(row -> names.put(row.listed().name(), row.entry()));
        // A deleted key beyond the end of that page would make the next page skip the current keys in between.
        current.continuesAfter().ifPresent(end -> names.tailMap(end.listed().name(), false).clear());
        return new Page<>(List.copyOf(names.entrySet()), current.hasMore());
    }

    /** Returns the paths and numbers of the existing folders above a key, from the bucket down. */
    private Map<String, Long> foldersAbove(String key) throws SQLException {
        Map<String, Long> folders = new LinkedHashMap<>();
        Optional<Long> folder = Optional.of(bucket.entry());
        int start = 0;
        while (folder.isPresent()) {
            folders.put(key.substring(0, start), folder.get());
            int end = key.indexOf('/', start) + 1;
            folder = end == 0 || end == key.length() ? Optional.empty()
                    : EntryRows.find(connection, bucket.space(), folder.get(), key.substring(start, end));
            start = end;
        }
        return folders;
    }

    private static Row row(ResultSet row) throws SQLException {
        String name = row.getString(1);
        Optional<FileVersion> file = row.getObject("file_version") == null ? Optional.empty()
                : Optional.of(FileRows.version(row, name.substring(name.lastIndexOf('/') + 1)));
        return new Row(new Entry(name, Instants.instant(row, 3), file), row.getLong(2));
    }
}

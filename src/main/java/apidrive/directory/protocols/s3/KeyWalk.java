package apidrive.directory.protocols.s3;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.common.name.FileName;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.rows.EntryRows;

/**
 * Finds the keys and common prefixes for a page of an S3 listing. The calling method owns the transaction.
 */
record KeyWalk(Connection connection, Bucket bucket, KeyQuery query) {
    /**
     * Of one statement; empty folders need steps but give no key. PostgreSQL keeps all steps, so each counts once more
     * for every 256 bytes of its path and stack. They then fit into the default work_mem, and need no temporary file.
     */
    private static final int MAX_STEPS = 4_000;
    /**
     * Walks the tree in the order of the keys. {@code folders} and the {@code lengths} of their paths are a stack of
     * height {@code depth}; {@code lowest} begins with each of these paths. Each step finds the first child of the
     * current folder whose path is at least {@code lowest}. It then leaves the folder if there is no child, skips all
     * keys with the child's common prefix, or enters the child. If the child is a file, and the delimiter cannot be in
     * a name, the step covers all files up to the next subfolder.
     *
     * <p>A step that has found keys returns them as a range of the index, from {@code first_key} to before
     * {@code end_key}. PostgreSQL runs only as many steps as LIMIT needs. Keys contain characters from chr(1) on.
     */
    private static final String WALK = """
            WITH RECURSIVE given AS NOT MATERIALIZED (
                SELECT ?::integer AS space, ?::text AS prefix, NULLIF(?::text, '') AS delimiter, ?::integer AS wanted,
                       '%2$s' AS after_all),
            walk (step, folders, lengths, depth, lowest, folder, above, common, first_key, end_key) AS (
                SELECT 0, ?::bigint[], ?::integer[], ?::integer, ?::text COLLATE "C", NULL::bigint,
                       NULL::text COLLATE "C", NULL::text COLLATE "C", NULL::text COLLATE "C", NULL::text COLLATE "C"
                 UNION ALL
                SELECT LEAST(%1$d, step + 1 + (octet_length(lowest) + 12 * depth) / 256),
                       folders[:depth] || child.entry, lengths[:depth] || length(path),
                       CASE WHEN path IS NULL THEN depth - 1
                            WHEN child.common IS NOT NULL
                            THEN length(child.common) - length(replace(left(child.common, -1), '/', ''))
                            WHEN child.version IS NULL THEN depth + 1
                            ELSE depth END,
                       COALESCE(child.common || after_all, child.above || range.end_key, path,
                                left(lowest, lengths[depth]) || after_all),
                       folders[depth], child.above, child.common, CASE WHEN is_key THEN key END, range.end_key
                  FROM given, walk
                  LEFT JOIN LATERAL (
                       SELECT *, CASE WHEN is_key THEN left(path, length(prefix) + length(delimiter) - 1
                                 + NULLIF(strpos(substr(path, length(prefix) + 1), delimiter), 0)) END AS common
                         FROM (SELECT entry, version, key, left(lowest, lengths[depth]) AS above,
                                      left(lowest, lengths[depth]) || key AS path,
                                      version IS NOT NULL OR is_explicit AS is_key
                                 FROM directory.entry
                                WHERE space = given.space AND parent = folders[depth]
                                  AND key >= substr(lowest, lengths[depth] + 1)
                                ORDER BY key LIMIT 1) AS first OFFSET 0) AS child ON true
                 CROSS JOIN LATERAL (
                       SELECT CASE WHEN version IS NOT NULL AND child.common IS NULL AND COALESCE(delimiter, '/') = '/'
                                   THEN LEAST(substr(prefix, lengths[depth] + 1) || after_all, (
                                        SELECT key FROM directory.entry
                                         WHERE space = given.space AND parent = folders[depth] AND right(key, 1) = '/'
                                           AND key > child.key ORDER BY key LIMIT 1))
                                   WHEN is_key THEN key || chr(1) END AS end_key OFFSET 0) AS range
                 WHERE depth > 0 AND step < %1$d AND (path IS NULL OR starts_with(path, prefix)))
            SELECT name, entry, stored_at, size, COALESCE(multipart_tag, encode(md5, 'hex')), storage_class, resume_at
              FROM given, (SELECT COALESCE(common, above || key) AS name, CASE WHEN common IS NULL THEN entry END,
                                  stored_at, version, CASE WHEN step = %1$d THEN lowest END
                             FROM given, walk LEFT JOIN LATERAL (
                                  SELECT entry, key, version, stored_at FROM directory.entry
                                   WHERE space = given.space AND parent = folder AND key >= first_key AND key < end_key
                                   ORDER BY key LIMIT wanted) AS listed ON true
                            WHERE first_key IS NOT NULL OR step = %1$d
                            LIMIT (SELECT wanted FROM given)) AS page (name, entry, stored_at, version, resume_at)
              LEFT JOIN LATERAL (
                   SELECT size, multipart_tag, md5, headers ->> 'x-amz-storage-class' AS storage_class
                     FROM directory.version JOIN directory.content USING (space, content)
                    WHERE space = given.space AND entry = page.entry AND version = page.version LIMIT 1) AS current
                ON true
             ORDER BY name""".formatted(MAX_STEPS, FileName.AFTER_ALL);
    private static final String NEXT_DELETED = """
            SELECT key FROM directory.deleted_key AS deleted
             WHERE space = ? AND bucket = ? AND key >= ? AND key < ? AND %s
             ORDER BY key LIMIT 1""".formatted(KeyHistory.IS_KEPT);

    /** Returns the keys that have an object now, and their common prefixes, in order. */
    Page<ListedKey> current() throws SQLException {
        PageBuilder<ListedKey> page =
                new PageBuilder<>(PageLimit.ofAnswer(query.limit()), key -> PageLimit.bytes(key.name()));
        Optional<String> lowest = Optional.of(query.lowestAfter(query.after()));
        while (lowest.isPresent() && !page.isComplete()) {
            lowest = walk(lowest.get(), page);
        }
        return page.page();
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
                    bucket.entry(), query.lowestAfter(last), query.prefix() + FileName.AFTER_ALL);
            if (key.isEmpty()) {
                break;
            }
            last = query.commonPrefix(key.get()).orElse(key.get());
            names.put(last, KeyHistory.NO_ENTRY);
        }
        Page<ListedKey> current = current();
        current.items().forEach(row -> names.put(row.name(), row.entry()));
        // A deleted key beyond the end of that page would make the next page skip the current keys in between.
        current.continuesAfter().ifPresent(end -> names.tailMap(end.name(), false).clear());
        return new Page<>(List.copyOf(names.entrySet()), current.hasMore());
    }

    /** Adds keys to a page. Returns where to resume if the statement has used all its steps. */
    private Optional<String> walk(String lowest, PageBuilder<ListedKey> page) throws SQLException {
        Map<Integer, Long> folders = foldersAbove(lowest);
        AtomicReference<String> resumeAt = new AtomicReference<>();
        page.readPresent(connection, WALK, row -> {
            resumeAt.set(row.getString("resume_at"));
            return row.getString(1) == null ? Optional.empty() : Optional.of(listedKey(row));
        }, bucket.space(), query.prefix(), query.delimiter(), page.wanted(),
                connection.createArrayOf("bigint", folders.values().toArray()),
                connection.createArrayOf("integer", folders.keySet().toArray()), folders.size(), lowest);
        return Optional.ofNullable(resumeAt.get());
    }

    /** Returns the numbers of the existing folders above a key, by the characters in their paths, the bucket first. */
    private Map<Integer, Long> foldersAbove(String key) throws SQLException {
        Map<Integer, Long> folders = new LinkedHashMap<>();
        Optional<Long> folder = Optional.of(bucket.entry());
        int start = 0;
        while (folder.isPresent()) {
            folders.put(key.codePointCount(0, start), folder.get());
            int end = key.indexOf('/', start) + 1;
            folder = end == 0 || end == key.length() ? Optional.empty()
                    : EntryRows.find(connection, bucket.space(), folder.get(), key.substring(start, end));
            start = end;
        }
        return folders;
    }

    private static ListedKey listedKey(ResultSet row) throws SQLException {
        return new ListedKey(row.getString(1), row.getLong(2), Instants.instant(row, 3), row.getLong(4),
                Optional.ofNullable(row.getString(5)), Optional.ofNullable(row.getString(6)));
    }
}

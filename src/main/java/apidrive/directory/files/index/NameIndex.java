package apidrive.directory.files.index;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.files.index.words.Spelling;
import apidrive.directory.files.index.words.Tokenizer;
import com.google.common.collect.Lists;

/** Keeps the table {@code search_name} equal to the entries. */
public final class NameIndex {
    private static final int BATCH = 1_000;  // names in memory at a time: at most a few MB
    /** As long as the longest key. Normalizing can make a name 18 times as long. */
    private static final int MAX_LENGTH = 1_024;
    private static final int LOCK_CLASS = 0x6e616d65;  // any number that no other advisory lock uses
    private static final String PAUSE = "SELECT pg_advisory_xact_lock(%d, 0)".formatted(LOCK_CLASS);
    /** SQL that is false if {@link #update} would wait for a rebuild. Otherwise a rebuild waits for the commit. */
    public static final String MAY_UPDATE = "pg_try_advisory_xact_lock_shared(%d, 0)".formatted(LOCK_CLASS);
    private static final String LOAD = """
            SELECT found.entry, parent, key, lower(media_type), modified_by,
                   (SELECT size FROM directory.content WHERE space = found.space AND content = current.content),
                   floor(COALESCE(mtime, extract(epoch FROM COALESCE(current.stored_at, found.stored_at))))::bigint
              FROM unnest(?::bigint[]) AS given (id)
             CROSS JOIN LATERAL (SELECT * FROM directory.entry WHERE space = ? AND entry = id LIMIT 1) AS found
              LEFT JOIN LATERAL (
                   SELECT * FROM directory.version
                    WHERE space = found.space AND entry = found.entry AND version = found.version
                    LIMIT 1) AS current ON true
             WHERE parent IS NOT NULL AND key NOT IN ('', '/')
               AND EXISTS (SELECT FROM directory.searchable_space WHERE space = ?)""";
    private static final String SAVE = """
            INSERT INTO directory.search_name AS saved
                   (space, entry, parent, name, words, type, modified_by, size, modified, other_name)
            SELECT ?, * FROM unnest(?::bigint[], ?::bigint[], ?::text[], ?::text[], ?::text[], ?::uuid[], ?::bigint[],
                                    ?::bigint[], ?::text[])
                ON CONFLICT (space, entry) DO UPDATE
               SET (parent, name, words, type, modified_by, size, modified, other_name) = (excluded.parent,
                   excluded.name, excluded.words, excluded.type, excluded.modified_by, excluded.size,
                   excluded.modified, excluded.other_name)
             WHERE saved IS DISTINCT FROM excluded""";
    /** By address, because with stale statistics a list of entries could be compared with all rows of the space. */
    private static final String DELETE = """
            DELETE FROM directory.search_name WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM directory.search_name WHERE space = ? AND entry = id)
                  FROM unnest(?::bigint[]) AS given (id)))""";

    private record Row(long entry, long parent, List<String> names, Optional<FileType> type, Optional<UUID> modifiedBy,
            Optional<Long> size, long modified) {
    }

    private NameIndex() {
    }

    /**
     * Copies the present state of these entries, which may have been deleted, and queues them for the text index. The
     * transaction must hold the lock of the space's fold.
     */
    public static void update(Connection connection, int space, List<Long> entries) throws SQLException {
        for (List<Long> batch : Lists.partition(entries.stream().distinct().toList(), BATCH)) {
            Array ids = connection.createArrayOf("bigint", batch.toArray());
            List<Row> rows = Sql.rows(connection, LOAD, NameIndex::row, ids, space, space);
            save(connection, space, rows);
            Set<Long> deleted = new HashSet<>(batch);
            rows.forEach(row -> deleted.remove(row.entry()));
            Sql.run(connection, DELETE, space, connection.createArrayOf("bigint", deleted.toArray()));
            TextQueue.add(connection, space, ids);
        }
    }

    /** Makes {@link #MAY_UPDATE} false until the transaction ends. */
    static void pauseUpdates(Connection connection) throws SQLException {
        Sql.run(connection, PAUSE);
    }

    private static void save(Connection connection, int space, List<Row> rows) throws SQLException {
        Sql.run(connection, SAVE, space, Sql.array(connection, "bigint", rows, Row::entry),
                Sql.array(connection, "bigint", rows, Row::parent),
                Sql.array(connection, "text", rows, row -> row.names().getFirst()),
                Sql.array(connection, "text", rows, row -> Tokenizer.betweenBlanks(String.join(" ", row.names()))),
                Sql.array(connection, "text", rows, row -> row.type().map(FileType::text).orElse(null)),
                Sql.array(connection, "uuid", rows, row -> row.modifiedBy().orElse(null)),
                Sql.array(connection, "bigint", rows, row -> row.size().orElse(null)),
                Sql.array(connection, "bigint", rows, Row::modified),
                Sql.array(connection, "text", rows, row -> row.names().size() > 1 ? row.names().getLast() : null));
    }

    private static Row row(ResultSet row) throws SQLException {
        String key = row.getString(3);
        List<String> names = Spelling.all(key.replace("/", "")).stream()
                .map(name -> name.substring(0, Math.min(name.length(), MAX_LENGTH))).toList();
        Optional<FileType> type = key.endsWith("/") ? Optional.of(FileType.FOLDER)
                : FileType.ofFile(names.getFirst(), Objects.toString(row.getString(4), ""));
        return new Row(row.getLong(1), row.getLong(2), names, type,
                Optional.ofNullable(row.getObject(5, UUID.class)), Optional.ofNullable(row.getObject(6, Long.class)),
                row.getLong(7));
    }
}

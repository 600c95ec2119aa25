package apidrive.directory.files.index;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;
import apidrive.parser.text.TextFormat;

/**
 * The entries that wait for the text index. Spaces take turns, and in each the latest change comes first. An instance
 * remembers whose turn it is; it is not thread-safe.
 */
public final class TextQueue {
    private static final int BATCH = 200;  // most entries need no parser
    private static final String ADD = """
            INSERT INTO directory.text_queue (space, entry, due_at)
            SELECT space, unnest(?::bigint[]), now() FROM directory.text_space WHERE space = ?
                ON CONFLICT (entry, space) DO UPDATE SET (due_at, attempts) = (excluded.due_at, 0)""";
    private static final String IS_DUE = "attempts >= 0 AND due_at BETWEEN now() - ?::interval AND now()";
    /** Skips from space to space in the index, so that an idle drive with many spaces costs one lookup. */
    private static final String NEXT_SPACE = """
            WITH RECURSIVE waiting (space) AS (
                SELECT min(space) FROM directory.text_queue WHERE attempts >= 0
                 UNION ALL
                SELECT (SELECT min(space) FROM directory.text_queue WHERE attempts >= 0 AND space > waiting.space)
                  FROM waiting WHERE space IS NOT NULL)
            SELECT space, name, text_limit - bytes
              FROM waiting JOIN directory.text_space USING (space) JOIN directory.searchable_space USING (space)
             WHERE has_text AND (SELECT true FROM directory.text_queue WHERE space = waiting.space AND %s LIMIT 1)
             ORDER BY space <= ?, space LIMIT 1""".formatted(IS_DUE);
    private static final String ITEMS = """
            SELECT queued.entry, due_at, key, indexed_tag, indexed_format, is_outdated, current.*
              FROM (SELECT * FROM directory.text_queue WHERE space = ? AND %s ORDER BY due_at DESC LIMIT ?) AS queued
              LEFT JOIN LATERAL (SELECT * FROM directory.entry
                                  WHERE space = queued.space AND entry = queued.entry LIMIT 1) AS page ON true
              LEFT JOIN LATERAL (SELECT tag, format, is_outdated FROM directory.text_file
                                  WHERE space = queued.space AND entry = queued.entry AND text IS NOT NULL
                                  LIMIT 1) AS indexed (indexed_tag, indexed_format) ON true
              %s
             ORDER BY due_at DESC, size NULLS FIRST""".formatted(IS_DUE, FileRows.joinCurrent(FileRows.COLUMNS));
    /** An entry that has changed again has another time, and stays. */
    private static final String REMOVE =
            "DELETE FROM directory.text_queue WHERE space = ? AND entry = ? AND due_at = ?";
    /** Waits 5 seconds at first, and about a day in the end. */
    private static final String POSTPONE = """
            UPDATE directory.text_queue
               SET attempts = attempts + 1, due_at = now() + interval '5 s' * 2 ^ LEAST(attempts, 14)
             WHERE space = ? AND entry = ? AND due_at = ?""";

    /**
     * An entry in the queue.
     *
     * @param version    its current version; empty for a folder, and for a deleted file
     * @param format     empty unless that version is likely to have text
     * @param isIndexed  whether the index has the text of that version in that format already, as after a move
     * @param isOutdated whether an earlier release has indexed it
     */
    public record Item(long entry, Instant dueAt, Optional<FileVersion> version, Optional<TextFormat> format,
            boolean isIndexed, boolean isOutdated) {
    }

    /** Entries of one space. {@code room} is the bytes that its index may still grow by; it can be negative. */
    public record Batch(int space, String spaceName, long room, List<Item> items) {
    }

    private final Database database;
    private final String maxAge;
    private int lastSpace;

    private TextQueue(Database database, String maxAge) {
        this.database = database;
        this.maxAge = maxAge;
    }

    /** The whole queue. */
    public static TextQueue all(Database database) {
        return new TextQueue(database, "1000 years");
    }

    /** Only the changes of the last minute, so that they need not wait for the turns of all other spaces. */
    public static TextQueue recent(Database database) {
        return new TextQueue(database, "1 minute");
    }

    /** Returns due entries of the next space that has any. They stay in the queue until {@link TextIndex#save}. */
    public Optional<Batch> next() {
        Optional<Batch> batch = database.inTransactionByIndex(connection -> Sql.first(connection, NEXT_SPACE,
                space -> new Batch(space.getInt(1), space.getString(2), space.getLong(3),
                        Sql.rows(connection, ITEMS, TextQueue::item, space.getInt(1), maxAge, BATCH)),
                maxAge, lastSpace));
        lastSpace = batch.map(Batch::space).orElse(lastSpace);
        return batch;
    }

    /** Queues entries, if their space has a text index. */
    static void add(Connection connection, int space, Array entries) throws SQLException {
        Sql.run(connection, ADD, entries, space);
    }

    static void remove(Connection connection, int space, Item item) throws SQLException {
        Sql.run(connection, REMOVE, space, item.entry(), item.dueAt());
    }

    static void postpone(Connection connection, int space, Item item) throws SQLException {
        Sql.run(connection, POSTPONE, space, item.entry(), item.dueAt());
    }

    private static Item item(ResultSet row) throws SQLException {
        Optional<FileVersion> version = row.getObject("file_version") == null ? Optional.empty()
                : Optional.of(FileRows.version(row, row.getString(3)));
        Optional<TextFormat> format = version.filter(file -> file.object().size() > 0)
                .flatMap(file -> TextFormat.of(file.label().fileName().orElse(""), file.label().plainType()));
        boolean isIndexed = format.isPresent() && format.get().name().equals(row.getString("indexed_format"))
                && version.orElseThrow().object().tag().equals(row.getString("indexed_tag"));
        return new Item(row.getLong(1), Instants.instant(row, 2), version, format, isIndexed,
                row.getBoolean("is_outdated"));
    }
}

package apidrive.directory.files.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.index.words.Lexemes;
import apidrive.directory.files.log.Fold;

/** Saves the text of documents, and counts them. Thread-safe. */
public final class TextIndex {
    private static final int ROW_BYTES = 256;
    /** Also waits for {@link TextSpacesJob}, so that no text arrives after an index was deleted. */
    private static final String LOCK_SPACE = "SELECT FROM directory.text_space WHERE space = ? FOR UPDATE";
    private static final String DELETE =
            "DELETE FROM directory.text_file WHERE space = ? AND entry = ? RETURNING bytes";
    private static final String INSERT = """
            INSERT INTO directory.text_file (space, entry, bytes, tag, format, text, words)
            VALUES (?, ?, ?, ?, ?, ?, ?::tsvector)""";
    private static final String TEXT =
            "SELECT text FROM directory.text_file WHERE space = ? AND entry = ? AND text IS NOT NULL";
    private static final String COUNT_BYTES = "UPDATE directory.text_space SET bytes = bytes + ? WHERE space = ?";
    private static final String STATUS = """
            SELECT to_regclass('directory.search_name_by_trigram') IS NOT NULL,
                   directory.scale_sample('directory.text_file', count(text)),
                   directory.scale_sample('directory.text_file', count(*) - count(text)),
                   (SELECT directory.scale_sample('directory.text_queue', count(*))
                      FROM directory.text_queue TABLESAMPLE SYSTEM (directory.sample_percent('directory.text_queue'))),
                   pg_total_relation_size('directory.text_file'),
                   ARRAY(SELECT name FROM directory.text_space JOIN directory.searchable_space USING (space)
                          WHERE has_text AND bytes >= text_limit ORDER BY name LIMIT 100) AS full_spaces
              FROM directory.text_file TABLESAMPLE SYSTEM (directory.sample_percent('directory.text_file'))""";

    /** What has become of a queued entry. Except for {@code UNCHANGED}, its earlier text is deleted. */
    public enum Outcome {
        UNCHANGED, NO_DOCUMENT, PARSED, POSTPONED
    }

    /**
     * The outcome for one entry.
     *
     * @param text  empty unless the parser has found one
     * @param words the {@linkplain Lexemes#vector vector} of that text
     */
    public record Result(TextQueue.Item item, Outcome outcome, Optional<String> text, Optional<String> words) {
        public Result(TextQueue.Item item, Outcome outcome) {
            this(item, outcome, Optional.empty(), Optional.empty());
        }

        /** The result for a document; without a text if it is damaged or has none. */
        public static Result parsed(TextQueue.Item item, Optional<String> text) {
            return new Result(item, Outcome.PARSED, text, text.map(Lexemes::vector));
        }

        /** The estimated size in the database. The words are there twice: in the row, and in its index. */
        public int bytes() {
            return outcome == Outcome.PARSED ? ROW_BYTES + size(text) + 2 * size(words) : 0;
        }

        private static int size(Optional<String> value) {
            return value.orElse("").getBytes(UTF_8).length;
        }
    }

    /**
     * The state of both indexes.
     *
     * @param failed     documents that are damaged, need a password, or have no text
     * @param waiting    queued entries, of which not all are documents
     * @param bytes      the size of the text index on disk
     * @param fullSpaces up to 100 spaces whose further documents wait, because their index has reached its limit
     */
    public record Status(boolean hasTrigramIndex, long indexed, long failed, long waiting, long bytes,
            List<String> fullSpaces) {
    }

    private final Database database;

    public TextIndex(Database database) {
        this.database = database;
    }

    /** Saves results of one space and updates its queue, in one transaction. */
    public void save(int space, List<Result> results) {
        database.runByIndex(connection -> {
            if (Sql.exists(connection, LOCK_SPACE, space)) {
                long added = 0;
                for (Result result : results) {
                    added += result.outcome() == Outcome.UNCHANGED ? 0 : replace(connection, space, result);
                }
                Sql.run(connection, COUNT_BYTES, added, space);
                updateQueue(connection, space, results);
            }
        });
    }

    /** Returns the text that the index has of an entry. */
    public Optional<String> text(int space, long entry) {
        return database.first(TEXT, row -> row.getString(1), space, entry);
    }

    /** Counts the documents; beyond a few thousand, the numbers are estimated from a sample. */
    public Status status() {
        return database.first(STATUS, row -> new Status(row.getBoolean(1), row.getLong(2), row.getLong(3),
                row.getLong(4), row.getLong(5), Sql.list(row, "full_spaces", String.class))).orElseThrow();
    }

    /** Returns the bytes by which the index has grown. */
    private static long replace(Connection connection, int space, Result result) throws SQLException {
        TextQueue.Item item = result.item();
        long freed = Sql.first(connection, DELETE, row -> row.getLong(1), space, item.entry()).orElse(0L);
        if (result.outcome() == Outcome.PARSED) {
            Sql.run(connection, INSERT, space, item.entry(), result.bytes(),
                    item.version().orElseThrow().object().tag(), item.format().orElseThrow().name(),
                    result.text().orElse(null), result.words().orElse(null));
        }
        return result.bytes() - freed;
    }

    private static void updateQueue(Connection connection, int space, List<Result> results) throws SQLException {
        Fold.lock(connection, space);  // a fold changes the same rows in another order
        for (Result result : results) {
            if (result.outcome() == Outcome.POSTPONED) {
                TextQueue.postpone(connection, space, result.item());
            } else {
                TextQueue.remove(connection, space, result.item());
            }
        }
    }
}

package apidrive.directory.files.index;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.log.Fold;

/** Queues the existing files of a space that gets a text index, and deletes the index of a space that loses it. */
public final class TextSpacesJob implements Job {
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final int QUEUE_BATCH = 5_000;
    private static final int TEXT_BATCH = 100;  // each has up to a few MB
    /**
     * Spaces take turns. One that has no work leaves the queue in the same snapshot, so a later change stays in it.
     * Returns the space, whether it should have an index, and whether it has work.
     */
    private static final String NEXT = """
            WITH next AS (
                SELECT COALESCE((SELECT min(space) FROM directory.changed_space WHERE space > ?),
                                (SELECT min(space) FROM directory.changed_space)) AS space),
            state AS (
                SELECT space, has_text,
                       (has_text IS TRUE) <> (begun.space IS NOT NULL) OR queued_up_to IS NOT NULL AS has_work
                  FROM next LEFT JOIN directory.searchable_space USING (space)
                  LEFT JOIN directory.text_space AS begun USING (space)
                 WHERE space IS NOT NULL),
            done AS (DELETE FROM directory.changed_space WHERE space = (SELECT space FROM state WHERE NOT has_work))
            SELECT * FROM state""";
    private static final String CREATE_AND_LOCK = """
            INSERT INTO directory.text_space AS begun (space) VALUES (?)
                ON CONFLICT (space) DO UPDATE SET bytes = begun.bytes RETURNING queued_up_to""";
    private static final String QUEUE = """
            WITH batch AS (
                SELECT space, entry, size FROM directory.search_name
                 WHERE space = ? AND entry > ? ORDER BY entry LIMIT ?),
            queued AS (
                INSERT INTO directory.text_queue (space, entry, due_at)
                SELECT space, entry, 'epoch' FROM batch WHERE size > 0 ON CONFLICT DO NOTHING)
            UPDATE directory.text_space SET queued_up_to = (SELECT max(entry) FROM batch HAVING count(*) = ?)
             WHERE space = ?""";
    /** If the index is turned on again before it is gone, all files are queued again. */
    private static final String DELETE_TEXTS = """
            WITH deleted AS (
                DELETE FROM directory.text_file
                 WHERE ctid = ANY (ARRAY(SELECT ctid FROM directory.text_file WHERE space = ? LIMIT ?))
                RETURNING bytes)
            UPDATE directory.text_space
               SET queued_up_to = 0, bytes = bytes - (SELECT COALESCE(sum(bytes), 0) FROM deleted)
             WHERE space = ? RETURNING (SELECT count(*) FROM deleted)""";
    private static final String DELETE_QUEUED = """
            DELETE FROM directory.text_queue
             WHERE ctid = ANY (ARRAY(SELECT ctid FROM directory.text_queue
                                      WHERE space = ? AND attempts >= 0 LIMIT ?))""";
    private static final String END = "DELETE FROM directory.text_space WHERE space = ?";

    private record Space(int number, boolean hasText, boolean hasWork) {
    }

    private final Database database;
    private int last;

    public TextSpacesJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "text-spaces";
    }

    @Override
    public String description() {
        return "Begins or deletes the text index of a space, when search in contents is turned on or off";
    }

    @Override
    public Duration step(Instant now) {
        Optional<Space> next = database.inTransactionByIndex(connection -> Sql.first(connection, NEXT,
                row -> new Space(row.getInt(1), row.getBoolean(2), row.getBoolean(3)), last));
        if (next.isEmpty()) {
            return IDLE;
        }
        int space = next.get().number();
        last = space;
        if (!next.get().hasWork()) {
            return Duration.ZERO;
        }
        database.runByIndex(connection -> {
            long queuedUpTo = Sql.first(connection, CREATE_AND_LOCK, row -> row.getLong(1), space).orElseThrow();
            Fold.lock(connection, space);  // so each change is either in search_name, or a later fold queues it
            if (next.get().hasText()) {
                Sql.run(connection, QUEUE, space, queuedUpTo, QUEUE_BATCH, QUEUE_BATCH, space);
            } else {
                deleteBatch(connection, space);
            }
        });
        return PAUSE;
    }

    private static void deleteBatch(Connection connection, int space) throws SQLException {
        int texts = Sql.first(connection, DELETE_TEXTS, row -> row.getInt(1), space, TEXT_BATCH, space).orElseThrow();
        int queued = Sql.run(connection, DELETE_QUEUED, space, QUEUE_BATCH);
        if (texts < TEXT_BATCH && queued < QUEUE_BATCH) {
            Sql.run(connection, END, space);
        }
    }
}

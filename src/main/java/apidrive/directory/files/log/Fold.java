package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.index.NameIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Folds the waiting rows of a space in batches. */
public final class Fold {
    private static final Logger LOG = LoggerFactory.getLogger(Fold.class);
    private static final int BATCH = 5_000;  // rows of each kind: a fraction of a second
    /** A batch also loads the folders above its entries: up to 200 for each, at its old and its new place. */
    private static final int MAX_LOADED = 20_000;
    private static final int SMALL_BATCH = 50;
    private static final int BATCHES_OF_READER = 4;  // about a second; the job does the rest
    private static final Duration TIME_OF_READER = Duration.ofSeconds(5);  // a batch of long names takes more
    private static final Duration WAIT_OF_READER = Duration.ofSeconds(2);  // for the folds of others
    private static final Duration WAIT_OF_RECIPIENT = Duration.ofMillis(750);
    private static final Duration POLL = Duration.ofMillis(5);  // plus a tenth of the time so far
    private static final int LOCK_CLASS = 0x666f6c64;  // "fold"; the locks of spaces have one key, and never collide

    private static final String IF_WAITING =
            "SELECT space FROM directory.space WHERE name = ? AND directory.has_waiting_rows(space)";
    private static final String TRY_LOCK =
            "SELECT %s AND pg_try_advisory_xact_lock(%d, ?)".formatted(NameIndex.MAY_UPDATE, LOCK_CLASS);
    private static final String LOCK = "SELECT pg_advisory_xact_lock(%d, ?)".formatted(LOCK_CLASS);
    /**
     * A new name takes up to 16 bytes for each of its bytes in the index and the write-ahead log, and 512 for its
     * rows. So each batch fits into 128 MB. One of 1 MB always runs. In the trash, a key is the entry's number.
     */
    private static final String EXCEEDS_DISK = """
            SELECT CASE WHEN room < pg_size_bytes('128 MB') THEN room + pg_size_bytes('1 MB') < (
                   SELECT sum((SELECT 16 * octet_length(key) + 512 FROM directory.entry
                                WHERE space = batch.space AND entry = batch.entry AND NOT EXISTS (
                                      SELECT FROM directory.search_name
                                       WHERE space = batch.space AND entry = batch.entry
                                         AND lower(rtrim(key, '/')) IN (name, entry::text))))
                     FROM (SELECT DISTINCT space, entry
                             FROM (SELECT * FROM directory.changed_entry WHERE space = ? LIMIT ?) AS waiting) AS batch
                     JOIN directory.searchable_space USING (space)) END
              FROM directory.disk_room() AS room""";
    private static final String WAITING = """
            SELECT number, entry, is_folder, action FROM directory.change
             WHERE space = ? AND position = 0 ORDER BY number LIMIT ?""";
    private static final String TAKE = """
            DELETE FROM directory.changed_entry
             WHERE ctid = ANY (ARRAY(SELECT ctid FROM directory.changed_entry WHERE space = ? LIMIT ?))
            RETURNING entry""";
    private static final String PUT_BACK =
            "INSERT INTO directory.changed_entry (space, entry) SELECT DISTINCT ?, unnest(?::bigint[])";
    /** Also queues the rows for the job that raises alerts. */
    private static final String SET_POSITIONS = """
            WITH last AS (INSERT INTO directory.alert_queue (space, size, head)
                          SELECT ?, ?, COALESCE(max(position), 0) FROM directory.change WHERE space = ? RETURNING head)
            UPDATE directory.change SET position = head + step, files = counted
              FROM last, unnest(?::bigint[], ?::bigint[]) WITH ORDINALITY AS given (id, counted, step),
                   LATERAL (SELECT ctid AS address FROM directory.change
                             WHERE space = ? AND (position, number) >= (0, id)
                             ORDER BY position, number LIMIT 1) AS found
             WHERE change.ctid = found.address""";
    /** The actions that change the place or the content of files. */
    private static final Set<Action> COUNTED =
            Set.of(Action.WRITE, Action.COPY, Action.MOVE, Action.TRASH, Action.RESTORE, Action.DELETE);

    /** {@code entry} is 0 if the row has none. */
    private record Row(long number, long entry, boolean isFolder, Action action) {
        long files(Totals totals) {
            if (!COUNTED.contains(action)) {
                return 0;
            }
            return isFolder ? totals.mostFiles(entry) : 1;
        }
    }

    private Fold() {
    }

    /**
     * Folds what has been committed in a space before this call. Returns false if that is too much for one request, or
     * if the directory cannot write now: files must stay readable then. Checks no rights.
     */
    public static boolean catchUp(Database database, String space) {
        return catchUp(database, space, WAIT_OF_READER, TIME_OF_READER);
    }

    /**
     * Folds spaces like {@link #catchUp}, but begins no batch after 750 ms in all. It is for the spaces of received
     * shares, which any account can give unasked and keep busy.
     */
    public static boolean catchUpBriefly(Database database, List<String> spaces) {
        long start = System.nanoTime();
        return spaces.stream().allMatch(space -> {
            Duration left = WAIT_OF_RECIPIENT.minusNanos(System.nanoTime() - start);
            return !left.isNegative() && catchUp(database, space, left, left);
        });
    }

    private static boolean catchUp(Database database, String space, Duration maxWait, Duration maxTime) {
        Optional<Integer> waiting = database.first(IF_WAITING, row -> row.getInt(1), space);
        try {
            return waiting.isEmpty() || runAsReader(database, waiting.get(), maxWait, maxTime);
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("a reader could not fold the log space={}", waiting.get(), e);
            return false;
        }
    }

    /**
     * Waits for another fold without a connection. An account can share a folder with all others, and keep the folds
     * of its space slow, so their apps could otherwise occupy all connections.
     */
    private static boolean runAsReader(Database database, int space, Duration maxWait, Duration maxTime) {
        long start = System.nanoTime();
        int batches = 0;
        while (batches < BATCHES_OF_READER && System.nanoTime() - start < maxTime.toNanos()) {
            Optional<Boolean> isCurrent = database.inTransactionByIndex(connection -> tryRun(connection, space));
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            if (isCurrent.orElse(false)) {
                return true;
            } else if (isCurrent.isPresent()) {
                batches++;
            } else if (elapsed.compareTo(maxWait) > 0 || !Threads.sleep(POLL.plus(elapsed.dividedBy(10)))) {
                break;
            }
        }
        return false;
    }

    /** Returns empty if another fold of the space is running, or a rebuild of the index of names. */
    private static Optional<Boolean> tryRun(Connection connection, int space) throws SQLException {
        if (!Sql.first(connection, TRY_LOCK, row -> row.getBoolean(1), space).orElseThrow()) {
            return Optional.empty();
        }
        TimeLimit.setStatementTimeout(connection, TIME_OF_READER);
        return Optional.of(TimeLimit.run(connection, TIME_OF_READER, same -> run(same, space, BATCH)));
    }

    /**
     * Waits for another fold of the space, and folds one batch. Returns whether that has covered all changes that were
     * committed before the call. The calling method owns the transaction, which must prefer indexes. Throws
     * NO_FREE_SLOT if the disk has no room to index the batch.
     */
    public static boolean run(Connection connection, int space) throws SQLException {
        lock(connection, space);
        return run(connection, space, BATCH);
    }

    /** Waits for a running fold of the space, and makes further ones wait until the transaction ends. */
    public static void lock(Connection connection, int space) throws SQLException {
        Sql.rows(connection, LOCK, row -> row, space);
    }

    private static boolean run(Connection connection, int space, int batch) throws SQLException {
        if (Sql.first(connection, EXCEEDS_DISK, row -> row.getBoolean(1), space, batch).orElseThrow()) {
            throw Disk.refusal("has no room to index the last changes of this space");
        }
        // The log first: the entries that these rows have changed are then among those that the next statement finds.
        List<Row> waiting = Sql.rows(connection, WAITING, row -> new Row(row.getLong(1), row.getLong(2),
                row.getBoolean(3), Action.of(row.getString(4))), space, batch);
        List<Long> taken = Sql.rows(connection, TAKE, row -> row.getLong(1), space, batch);
        // If more entries wait, so do the rows of the log, because the counts of their folders may be incomplete.
        List<Row> rows = taken.size() == batch ? List.of() : waiting;
        List<Long> entries = Stream.concat(taken.stream(), rows.stream()
                .filter(row -> row.entry() != 0 && row.action() != Action.READ).map(Row::entry)).toList();
        Optional<Totals> totals = Totals.update(connection, space, entries,
                batch == SMALL_BATCH ? Integer.MAX_VALUE : MAX_LOADED);
        if (totals.isEmpty()) {
            Sql.run(connection, PUT_BACK, space, Sql.array(connection, "bigint", taken, entry -> entry));
            return run(connection, space, Math.max(SMALL_BATCH, batch / 10));
        }
        NameIndex.update(connection, space, entries);
        if (!rows.isEmpty()) {
            Sql.run(connection, SET_POSITIONS, space, rows.size(), space,
                    Sql.array(connection, "bigint", rows, Row::number),
                    Sql.array(connection, "bigint", rows, row -> row.files(totals.get())), space);
        }
        return taken.size() < batch && waiting.size() < batch;
    }
}

package apidrive.directory.files.log;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.ReadTable.Reader;
import apidrive.directory.files.log.ReadTable.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects this node's reads of private files, and writes them to the directory each second. A read never waits for
 * that, and never fails because of it. Reads that fit neither the directory nor the queue go to the node's own log. A
 * crash loses the queue. Thread-safe.
 */
public final class ReadLog implements Job, AutoCloseable {
    /** The memory of the queue: about 20,000 reads. */
    static final int MAX_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ReadLog.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int BATCH = 2_000;  // rows in a statement
    private static final int ROW_BYTES = 350;  // in memory, without the path
    private static final int MAX_REMEMBERED = 10_000;  // the table refuses a repetition that the node has forgotten

    private record Key(EntryId file, Reader reader, Instant hour) {
    }

    private final Database database;
    private final InstantSource clock;
    private final BooleanSupplier isOn;
    private final BooleanSupplier hasRoom;
    private final Object writing = new Object();
    private final Set<Key> remembered = new HashSet<>();
    private final Deque<Row> queue = new ArrayDeque<>();
    private int queuedBytes;

    /** {@code isOn} is the policy, and {@code hasRoom} whether the directory's disk may take rows. */
    public ReadLog(Database database, InstantSource clock, BooleanSupplier isOn, BooleanSupplier hasRoom) {
        this.database = database;
        this.clock = clock;
        this.isOn = isOn;
        this.hasRoom = hasRoom;
    }

    /** Notes that the caller reads a file now. Runs no statement. */
    public void add(FilePath path, EntryId file, Caller caller) {
        if (!path.isPublic() && isOn.getAsBoolean()) {
            Row row = new Row(clock.instant(), file, path.toString(), Reader.of(caller));
            if (!offer(row)) {
                logInstead(row);
            }
        }
    }

    @Override
    public String name() {
        return "read-log";
    }

    @Override
    public String description() {
        return "Writes to the directory who has read which file on this server";
    }

    @Override
    public Duration step(Instant now) {
        flush();
        return INTERVAL;
    }

    /** Writes the reads so far, unless the disk is full. Those that it fails to write stay in the queue. */
    void flush() {
        synchronized (writing) {
            for (int left = queued(); left > 0 && hasRoom.getAsBoolean(); left -= BATCH) {
                List<Row> batch = first(BATCH);
                database.runByIndex(connection -> ReadTable.add(connection, batch));
                remove(batch.size());
            }
        }
    }

    /** Empties the queue, into the node's log if need be. Call this after the last request. */
    @Override
    public void close() {
        synchronized (writing) {
            try {
                flush();
            } catch (ProblemException | SqlFailure e) {
                LOG.warn("the last reads cannot be written to the directory cause={}", e.getMessage());
            }
            List<Row> rest = first(queued());
            rest.forEach(ReadLog::logInstead);
            remove(rest.size());
        }
    }

    /** Returns false if the read is new, and the queue is full. */
    private synchronized boolean offer(Row row) {
        if (remembered.size() == MAX_REMEMBERED) {
            remembered.clear();
        }
        if (!remembered.add(new Key(row.file(), row.reader(), row.at().truncatedTo(ChronoUnit.HOURS)))) {
            return true;
        }
        if (queuedBytes + bytes(row) > MAX_BYTES) {
            return false;
        }
        queuedBytes += bytes(row);
        return queue.add(row);
    }

    private synchronized int queued() {
        return queue.size();
    }

    private synchronized List<Row> first(int count) {
        return queue.stream().limit(count).toList();
    }

    private synchronized void remove(int count) {
        for (int i = 0; i < count; i++) {
            queuedBytes -= bytes(queue.remove());
        }
    }

    private static int bytes(Row row) {
        return ROW_BYTES + Character.BYTES * row.path().length();
    }

    /** The node's log has ids only, because more people may see it than the names of files. */
    private static void logInstead(Row row) {
        Reader reader = row.reader();
        LOG.warn("read not stored at={} file_id={} account={} credential={} link={} client={}", row.at(),
                row.file().entry(), reader.account().orElse(null), reader.credential().orElse(null),
                reader.link().orElse(null), reader.client());
    }
}

package apidrive.directory.files.trash;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.files.space.SpaceLock;

/**
 * Lets spaces take turns in a job that deletes expired rows; in a public space, each owner gets a turn. So neither a
 * large deletion, nor a locked space, nor a batch that always fails holds up the others. For one thread.
 */
public final class CleanupTurns {
    private static final Duration REST_AFTER_FAILURE = Duration.ofMinutes(1);

    /** A space, and in a public space the id of an owner. Otherwise {@code owner} is null. */
    public record Turn(int space, String name, String owner) {
    }

    /** Deletes a limited number of rows in a locked space. */
    @FunctionalInterface
    public interface Batch {
        void delete(Connection connection, Turn turn, Instant now) throws SQLException;
    }

    private final Database database;
    private final String due;
    private final Batch batch;
    private final Deque<Turn> round = new ArrayDeque<>();
    private final Map<Turn, Instant> failedAt = new HashMap<>();
    private DirectoryRoom room = DirectoryRoom.UNKNOWN;

    /** {@code due} is a query with the time as its parameter, and a row for each {@link Turn} that has work. */
    public CleanupTurns(Database database, String due, Batch batch) {
        this.database = database;
        this.due = due;
        this.batch = batch;
    }

    /**
     * Runs the next turn like {@link #runUnlessLocked}; returns false if nothing is due. A turn whose statement has
     * failed rests a minute.
     */
    public boolean runNext(Instant now) {
        if (round.isEmpty()) {
            round.addAll(database.inTransactionByIndex(connection -> Sql.rows(connection, due,
                    row -> new Turn(row.getInt(1), row.getString(2), row.getString(3)), now)));
            failedAt.values().removeIf(at -> Duration.between(at, now).abs().compareTo(REST_AFTER_FAILURE) > 0);
            round.removeAll(failedAt.keySet());
        }
        if (round.isEmpty()) {
            return false;
        }
        Turn turn = round.remove();
        long start = System.nanoTime();
        try {
            runUnlessLocked(turn.name(), connection -> batch.delete(connection, turn, now));
        } catch (SqlFailure e) {
            if (e.is(SqlFailure.QUERY_CANCELED) || !e.isOutage() && !e.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                failedAt.put(turn, now.plusNanos(System.nanoTime() - start));
            }
            throw e;
        }
        return true;
    }

    /**
     * Runs a deletion under the shared lock of a space; returns false if the lock is not free soon. Throws
     * NO_FREE_SLOT if the disk is exhausted, because a deletion also adds rows, for the history and for its releases.
     */
    public boolean runUnlessLocked(String space, Database.Step deletion) {
        return database.inTransaction(connection -> {
            room = DirectoryRoom.read(connection);
            room.requireNotExhausted();
            boolean hasLock = SpaceLock.acquireSoon(connection, space);
            if (hasLock) {
                deletion.on(connection);
            }
            return hasLock;
        });
    }

    /** Returns the room on the disk when the current or the latest deletion began. */
    DirectoryRoom room() {
        return room;
    }
}

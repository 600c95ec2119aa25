package apidrive.directory.files.rewind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Directory;

/** Finishes the rewinds that their requests have left. They take turns, so that one that fails holds up no other. */
public final class RewindJob implements Job {
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final String RUNNING = Rewind.SELECT + "WHERE done < steps";

    private final Directory directory;
    private final Database database;
    private final Deque<Rewind> round = new ArrayDeque<>();

    public RewindJob(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    @Override
    public String name() {
        return "rewind";
    }

    @Override
    public String description() {
        return "Finishes rewinds that are large, or were interrupted";
    }

    @Override
    public Duration step(Instant now) {
        if (round.isEmpty()) {
            round.addAll(database.inTransactionByIndex(connection -> Sql.rows(connection, RUNNING, Rewind::of)));
        }
        if (round.isEmpty()) {
            return IDLE;
        }
        Batch.runNext(directory, database, round.remove());
        return Duration.ZERO;
    }
}

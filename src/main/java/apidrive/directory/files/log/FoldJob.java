package apidrive.directory.files.log;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.quota.Ledger;

/** Folds the waiting rows of all spaces. The spaces take turns, so that a large change in one delays no other. */
public final class FoldJob implements Job {
    private static final Duration IDLE = Duration.ofSeconds(1);  // a reader that cannot wait folds by itself
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final String NEXT = """
            SELECT LEAST((SELECT min(space) FROM directory.changed_entry WHERE space > ?),
                         (SELECT min(space) FROM directory.change WHERE space > ? AND position = 0))""";

    private final Database database;
    private int last;
    private boolean hasMore;

    public FoldJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "fold";
    }

    @Override
    public String description() {
        return "Puts the log of changes in order, and updates the ledger, the sizes of folders and the index of names";
    }

    @Override
    public Duration step(Instant now) {
        int after = last;
        database.runByIndex(connection -> {
            // Set before the fold, so that a space whose fold fails holds up no other.
            last = Sql.first(connection, NEXT, row -> row.getInt(1), after, after).orElseThrow();
            hasMore |= last != 0 && leavesMore(connection, last);
        });
        if (last != 0) {
            return Duration.ZERO;
        }
        hasMore |= database.inTransactionByIndex(Ledger::fold);
        Duration wait = hasMore ? PAUSE : IDLE;
        hasMore = false;
        return wait;
    }

    /** Folds one batch, and returns whether another can follow at once. */
    private static boolean leavesMore(Connection connection, int space) throws SQLException {
        try {
            return !Fold.run(connection, space);
        } catch (ProblemException e) {
            if (NO_FREE_SLOT.matches(e)) {
                return false;  // a failed step would delay the other spaces
            }
            throw e;
        }
    }
}

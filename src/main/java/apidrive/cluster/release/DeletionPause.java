package apidrive.cluster.release;

import static apidrive.common.problem.Problem.NOT_READY;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Pauses the deletion of bytes. During a pause the directory releases no pin, not even when slots run short, and
 * deletes no piece. So all bytes of the files that exist when the pause is committed stay until it ends. It ends by
 * the guarded clock of the directory. Thread-safe.
 */
public final class DeletionPause {
    /**
     * An SQL condition: no pause is in force. It must be part of the statement that chooses what to delete, so that
     * the statement sees no file that was deleted after a pause began.
     */
    public static final String IS_OVER =
            "NOT EXISTS (SELECT FROM directory.deletion_pause WHERE ends_at > directory.guarded(now()))";

    private static final String FORGET_ENDED =
            "DELETE FROM directory.deletion_pause WHERE ends_at <= directory.guarded(now())";
    private static final String BEGIN = """
            INSERT INTO directory.deletion_pause (pause, reason, ends_at)
            VALUES (?, ?, now() + make_interval(secs => ?))""";
    private static final String RENEW = """
            UPDATE directory.deletion_pause SET ends_at = now() + make_interval(secs => ?)
             WHERE pause = ? AND ends_at > directory.guarded(now())""";
    private static final String END = "DELETE FROM directory.deletion_pause WHERE pause = ?";
    private static final String END_AFTER_RESTORE = "DELETE FROM directory.deletion_pause WHERE reason = 'restore'";

    private final Database directory;

    public DeletionPause(Database directory) {
        this.directory = directory;
    }

    /** Pauses deletions for the restore window, in the transaction that restores or adopts the directory. */
    public static void afterRestore(Connection connection, Duration restoreWindow) throws SQLException {
        begin(connection, "restore", restoreWindow);
    }

    /** Ends the pauses that followed a restore, for an administrator. Those of backups stay. */
    public void endAfterRestore() {
        directory.update(END_AFTER_RESTORE);
    }

    /** Pauses deletions for a backup, which then reads the directory. Returns the id of the pause. */
    public UUID beginBackup(Duration lease) {
        directory.update(FORGET_ENDED);
        return directory.inTransaction(connection -> begin(connection, "backup", lease));
    }

    /** Lets a pause end {@code lease} from now. Throws NOT_READY if it has ended: bytes may be gone by now. */
    public void renew(UUID pause, Duration lease) {
        if (directory.update(RENEW, seconds(lease), pause) == 0) {
            throw NOT_READY.because("the pause of deletions ended before it was renewed; start the backup again");
        }
    }

    /** Ends the pause of a backup; does nothing if it has ended. */
    public void end(UUID pause) {
        directory.update(END, pause);
    }

    private static UUID begin(Connection connection, String reason, Duration duration) throws SQLException {
        UUID pause = UUID.randomUUID();
        Sql.run(connection, BEGIN, pause, reason, seconds(duration));
        return pause;
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1_000.0;
    }
}

package apidrive.directory.base.connection;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;

import java.time.Duration;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.Keyword;

/** Whether this node can use the directory. All texts may be shown to strangers. */
public enum DirectoryState implements Keyword {
    UP("The directory answers.", ""),
    STORAGE_NODE("This server only stores chunks, and knows no files or accounts.", "Use a full node."),
    UNREACHABLE("The database of the directory does not answer, or cannot confirm a commit.",
            "A failover can take a minute. If this lasts, check the database servers of the directory and the log of "
            + "this server. If the directory is lost for good, 'apidrive directory restore' brings back its last "
            + "dump."),
    NO_MAJORITY("Too few of the servers that keep the directory are running, or they cannot reach each other.",
            "A failover can take a minute. If this lasts, start them, or repair the network; the drive then goes on "
            + "by itself. If they are lost for good, run 'apidrive directory take-over' on a server that is left."),
    NOT_FOUND("No other server has told this one where the directory is.",
            "Check that a server of APIDRIVE_JOIN runs and can use the directory, or set APIDRIVE_DIRECTORY_JDBC_URL. "
            + "If the directory is lost for good, 'apidrive directory restore' brings back its last dump."),
    EMPTY("The database has no directory, and this server does not start a new drive in place of an existing one.",
            "Check APIDRIVE_DIRECTORY_JDBC_URL and that the disk of the directory is mounted. If the directory is "
            + "lost for good, restore a backup, or run 'apidrive directory restore'. That command also moves it after "
            + "APIDRIVE_DIRECTORY_EMBEDDED was set."),
    FOREIGN("The database has the directory of another drive.",
            "Check APIDRIVE_DIRECTORY_JDBC_URL. To move this server to that drive, start it with an empty database "
            + "and join again."),
    BEHIND("The directory has gone back in time: it lacks changes that it once confirmed.",
            "If a backup was restored on purpose, run 'apidrive directory adopt'. Otherwise connect the servers to "
            + "the current database."),
    RESTORING("The restore of a backup has not ended, so files still lack their bytes.",
            "Let 'apidrive restore-backup' finish, or run it again with the same options."),
    UNKNOWN_SCHEMA("The tables of the directory do not fit this build of API Drive.",
            "Deploy the same WAR as on the other servers. The log of this server has the details."),
    WRONG_KEY("This server has another master key than the directory.",
            "Copy the master key from another server or from where you saved it, and restart this server.");

    private static final Duration RETRY = Duration.ofSeconds(5);

    private final String reason;
    private final String advice;

    DirectoryState(String reason, String advice) {
        this.reason = reason;
        this.advice = advice;
    }

    /** What happened, in one sentence. */
    public String reason() {
        return reason;
    }

    /** What the operator should do next; empty for {@link #UP}. */
    public String advice() {
        return advice;
    }

    /** Whether an ordinary start, join or failover can pass through this state. */
    boolean mayEndByItself() {
        return this == UNREACHABLE || this == NO_MAJORITY || this == NOT_FOUND;
    }

    /** Returns the answer to a request that needs the directory: 503 with {@code Retry-After}. */
    ProblemException refusal() {
        return DIRECTORY_UNAVAILABLE.because(reason + " " + advice, RETRY);
    }
}

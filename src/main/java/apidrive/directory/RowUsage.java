package apidrive.directory;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.right.Caller;

/**
 * The bytes that the rows of a space take in the directory, and their limit. {@code bytes} is an estimate: the last
 * count of {@link RowCountJob}, plus the rows that nodes have reported since. Deletions lower it at the next count.
 *
 * @param stoppedGuest name of a link or recipient whose changes of the last 30 days take over a third of the limit
 */
public record RowUsage(long bytes, long limit, Optional<String> stoppedGuest) {

    /** The cost of a row without its texts: about what its other columns and its index entries take on disk. */
    public static final int ROW_BYTES = 256;
    /** The name of an entry is also stored in lower case, and in an index. */
    public static final int NAME_COPIES = 3;
    static final String PLACE_TEXTS = "2 * octet_length(key)";
    /** An SQL expression for the texts of a version. Not their compressed size: a dump must read all of them. */
    public static final String VERSION_TEXTS =
            "octet_length(media_type || headers::text || metadata::text || s3_tags::text)";
    /** An SQL expression for the cost of saving the place of an entry, which has the column {@code key}. */
    public static final String PLACE_BYTES = ROW_BYTES + " + " + PLACE_TEXTS;
    /** An SQL expression for the cost of a row of {@code version}. */
    public static final String VERSION_BYTES = ROW_BYTES + " + " + VERSION_TEXTS;
    /** The part of the limit of a private space up to which callers other than its owner may add rows. */
    static final double OTHERS_ADD = 0.9;
    /** The multiple of the limit up to which deletions, restores and rewinds may add rows. */
    static final int WITH_RESERVE = 2;
    /** The multiple of the limit at which a running rewind gives up. Only very long paths take it there. */
    private static final int END_OF_REWIND = 4;
    /** The columns that {@link #of} reads, for a query on {@code directory.space LEFT JOIN directory.row_usage}. */
    public static final String COLUMNS = """
            COALESCE(counted + added, 0) AS row_bytes, row_limit,
            CASE WHEN guest_bytes > row_limit / 3 THEN guest END AS stopped_guest""";

    private static final String FIND = """
            SELECT %s FROM directory.space LEFT JOIN directory.row_usage USING (space) WHERE name = ?"""
            .formatted(COLUMNS);
    private static final String ADD = """
            WITH reported AS (
                INSERT INTO directory.row_usage AS old (space, added)
                SELECT space, ? FROM directory.space WHERE name = ?
                    ON CONFLICT (space) DO UPDATE SET added = old.added + excluded.added
                RETURNING *)
            SELECT %s FROM reported JOIN directory.space USING (space)""".formatted(COLUMNS);
    private static final String OWNED = """
            SELECT FROM directory.space WHERE name = ? AND (account IS NULL OR 'account ' || account = ANY (?))""";
    private static final String TOO_MANY = "the space has too many files, folders, versions and shares, or too many "
            + "changes in the last 30 days; ";

    public static RowUsage of(ResultSet row) throws SQLException {
        return new RowUsage(row.getLong("row_bytes"), row.getLong("row_limit"),
                Optional.ofNullable(row.getString("stopped_guest")));
    }

    static RowUsage find(Connection connection, String space) throws SQLException {
        return Sql.first(connection, FIND, RowUsage::of, space).orElseThrow();
    }

    /** Throws QUOTA_EXCEEDED if a space has twice the rows that its limit allows. */
    public static void requireReserve(Connection connection, String space) throws SQLException {
        if (find(connection, space).hasReached(WITH_RESERVE)) {
            throw exceeded();
        }
    }

    /** Whether a space has so many rows that a rewind must skip its further steps. */
    public static boolean endsRewind(Connection connection, String space) throws SQLException {
        return find(connection, space).hasReached(END_OF_REWIND);
    }

    /** Adds to the estimate, and returns the new one. Locks the row of the estimate until the transaction ends. */
    public static RowUsage add(Connection connection, String space, long bytes) throws SQLException {
        return Sql.first(connection, ADD, RowUsage::of, bytes, space).orElseThrow();
    }

    /** The error has no figures, because it also reaches the users of links. */
    static ProblemException exceeded() {
        return QUOTA_EXCEEDED.because(TOO_MANY + "delete files and empty the trash, or ask an administrator for a "
                + "larger quota");
    }

    RowUsage plus(long added) {
        return new RowUsage(bytes + added, limit, stoppedGuest);
    }

    boolean isFull() {
        return bytes >= limit;
    }

    boolean stops(Caller caller) {
        return !caller.isAdministrator() && stoppedGuest.equals(Optional.of(caller.name()));
    }

    boolean hasReached(double partOfLimit) {
        return bytes >= partOfLimit * limit;
    }

    /**
     * Throws QUOTA_EXCEEDED if a private space has reached this part of its limit, unless the caller is its owner, a
     * member of its group or an administrator. A limited credential is none of these. Always throws for the
     * {@link #stoppedGuest}.
     */
    void requireOwnerFrom(double partOfLimit, Connection connection, String space, Caller caller) throws SQLException {
        if (stops(caller)) {
            throw QUOTA_EXCEEDED.because("this link or share has made too many changes in the last 30 days; ask the "
                    + "owner for a new link, or an administrator for a larger quota");
        }
        if (hasReached(partOfLimit) && !caller.isAdministrator()
                && !Sql.exists(connection, OWNED, space, caller.subjects(connection))) {
            throw QUOTA_EXCEEDED.because(TOO_MANY + "links, shares and limited credentials can write again when its "
                    + "owner has deleted files and emptied the trash, or has a larger quota");
        }
    }
}

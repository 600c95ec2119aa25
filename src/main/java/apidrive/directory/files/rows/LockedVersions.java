package apidrive.directory.files.rows;

import static apidrive.common.problem.Problem.OBJECT_LOCKED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.files.version.ObjectLock;

/** The refusals of the database to change a version that has an {@link ObjectLock}. */
public final class LockedVersions {
    /** The SQLSTATE with which the triggers fail. Their message is meant for the client. */
    private static final String REFUSED = "OL001";
    /** The end of such a message, as the function {@code directory.describe_lock} writes it. */
    private static final Pattern RETAINED_UNTIL =
            Pattern.compile("until (\\d+ \\w{3} \\d{4}, [\\d:]{5} UTC) in \\w+ mode$");
    private static final DateTimeFormatter END = DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm VV", Locale.US);

    private static final String OF_ENTRY =
            "SELECT directory.lock_refusal(?, ?) WHERE EXISTS (SELECT FROM directory.lockable_key(?, ?))";
    private static final String OF_SPACE = """
            SELECT left(key, -1), refusal
              FROM directory.space JOIN directory.entry USING (space), directory.lock_refusal(space, entry) AS refusal
             WHERE name = ? AND has_object_lock AND refusal IS NOT NULL LIMIT 1""";

    private LockedVersions() {
    }

    /** Runs a transaction, and throws OBJECT_LOCKED if a trigger refuses it. */
    public static <T> T explainRefusal(Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (SqlFailure failure) {
            throw failure.is(REFUSED) ? refusal(failure.getMessage().split(": +", 2)[1]) : failure;
        }
    }

    /** Throws OBJECT_LOCKED if the triggers would refuse to move a file or folder. */
    public static void requireMovable(Connection connection, int space, long entry) throws SQLException {
        Optional<String> refusal = Sql.first(connection, OF_ENTRY, row -> Optional.ofNullable(row.getString(1)),
                space, entry, space, entry).flatMap(found -> found);
        if (refusal.isPresent()) {
            throw refusal(refusal.get());
        }
    }

    /** Throws OBJECT_LOCKED if a space has a locked version. */
    public static void requireNoneIn(Connection connection, String space) throws SQLException {
        Sql.each(connection, OF_SPACE, row -> {
            throw refusal("the space '" + space + "' has the folder '" + row.getString(1) + "', and "
                    + row.getString(2));
        }, space);
    }

    /** A trigger can pass on nothing but its message, so the end of the retention is read from there. */
    private static ProblemException refusal(String message) {
        ProblemException refusal = OBJECT_LOCKED.because(message);
        Matcher end = RETAINED_UNTIL.matcher(message);
        return end.find() ? refusal.withReason("retained").withMember("Time", END.parse(end.group(1), Instant::from))
                : refusal;
    }
}

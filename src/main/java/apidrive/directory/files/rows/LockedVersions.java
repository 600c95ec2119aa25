package apidrive.directory.files.rows;

import static apidrive.common.problem.Problem.OBJECT_LOCKED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.files.version.ObjectLock;

/** The refusals of the database to change a version that has an {@link ObjectLock}. */
public final class LockedVersions {
    /** The SQLSTATE with which the triggers fail. Their message is meant for the client. */
    private static final String REFUSED = "OL001";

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
            throw failure.is(REFUSED) ? OBJECT_LOCKED.because(failure.getMessage().split(": +", 2)[1]) : failure;
        }
    }

    /** Throws OBJECT_LOCKED if the triggers would refuse to move a file or folder. */
    public static void requireMovable(Connection connection, int space, long entry) throws SQLException {
        Optional<String> refusal = Sql.first(connection, OF_ENTRY, row -> Optional.ofNullable(row.getString(1)),
                space, entry, space, entry).flatMap(found -> found);
        if (refusal.isPresent()) {
            throw OBJECT_LOCKED.because(refusal.get());
        }
    }

    /** Throws OBJECT_LOCKED if a space has a locked version. */
    public static void requireNoneIn(Connection connection, String space) throws SQLException {
        Sql.each(connection, OF_SPACE, row -> {
            throw OBJECT_LOCKED.because(
                    "the space '" + space + "' has the folder '" + row.getString(1) + "', and " + row.getString(2));
        }, space);
    }
}

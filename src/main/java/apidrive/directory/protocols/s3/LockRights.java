package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.INVALID_RETENTION;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;

/**
 * Who may lock, and for how long. A lock takes up the owner's quota and cannot be undone, so no share or bucket policy
 * gives these rights. A limited key can only make locks stronger. The calling method owns the transaction.
 */
final class LockRights {
    private static final String MAX_DAYS = "SELECT max_retention_days FROM directory.policy";

    private LockRights() {
    }

    /** Throws FORBIDDEN unless the caller's account owns the space, or is a manager of its group. */
    static void requireOwner(Connection connection, String space, Caller caller) throws SQLException {
        if (!Roles.has(connection, space, caller.withoutLimit(), GroupRole.MANAGER)) {
            throw Roles.refusal(GroupRole.MANAGER, "change object locks in it");
        }
    }

    /** Throws FORBIDDEN unless the caller is an {@linkplain #requireOwner owner} whose credential has no limit. */
    static void requireUnlimitedOwner(Connection connection, String space, Caller caller) throws SQLException {
        caller.limit().requireNone();
        requireOwner(connection, space, caller);
    }

    /** Throws INVALID_RETENTION if the period has more whole days than administrators allow. */
    static void requireAllowedPeriod(Connection connection, Duration period) throws SQLException {
        int maxDays = Sql.first(connection, MAX_DAYS, row -> row.getInt(1)).orElseThrow();
        if (period.toDays() > maxDays) {
            throw INVALID_RETENTION.because("a retention lasts at most " + maxDays + " days on this drive; an "
                    + "administrator can allow more");
        }
    }
}

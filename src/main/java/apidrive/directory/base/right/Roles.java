package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;

/**
 * Checks the role of a caller in a private space. A person is the manager of their own space. A limited credential has
 * no role. The calling method owns the transaction.
 */
public final class Roles {
    private static final String HAS = "SELECT FROM directory.space WHERE name = ? AND ? || account = ANY (?)";
    private static final String MANAGED_SPACE = """
            SELECT space, is_administrator OR 'manager ' || account = ANY (subjects)
              FROM (SELECT ?::boolean, ?::text[]) AS caller (is_administrator, subjects), directory.space
             WHERE name = ? AND account IS NOT NULL
               AND (is_administrator OR 'account ' || account = ANY (subjects))""";

    private Roles() {
    }

    /** Whether the caller's account has this role or a higher one. Being an administrator does not count. */
    public static boolean has(Connection connection, String space, Caller caller, GroupRole role) throws SQLException {
        return Sql.exists(connection, HAS, space, Subjects.prefix(role), caller.subjects(connection));
    }

    /**
     * Throws FORBIDDEN unless the caller {@link #has} the role, or is an administrator.
     *
     * @param action ends the sentence of the error, such as {@code change its settings}
     */
    public static void require(Connection connection, String space, Caller caller, GroupRole role, String action)
            throws SQLException {
        if (!caller.isAdministrator() && !has(connection, space, caller, role)) {
            throw refusal(role, action);
        }
    }

    /** Returns the number of a private space that the caller manages. Throws NOT_FOUND and FORBIDDEN. */
    public static int managedSpace(Connection connection, String name, Caller caller) throws SQLException {
        String text = name.contains("\0") ? "" : name;  // PostgreSQL refuses text with NUL
        return Sql.first(connection, MANAGED_SPACE, row -> {
            if (!row.getBoolean(2)) {
                throw refusal(GroupRole.MANAGER, "see or change its storage, settings and webhooks");
            }
            return row.getInt(1);
        }, caller.isAdministrator(), caller.subjects(connection), text)
                .orElseThrow(() -> NOT_FOUND.because("you have no private space '" + name + "'"));
    }

    /** The error of {@link #require}. */
    public static ProblemException refusal(GroupRole role, String action) {
        return FORBIDDEN.because("only the owner of a space, or " + switch (role) {
            case VIEWER -> "a member";
            case EDITOR -> "an editor";
            case MANAGER -> "a manager";
        } + " of its group, can " + action);
    }
}

package apidrive.app;

import apidrive.api.admin.auth.AdminLink;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.DatabaseClock;
import apidrive.common.sql.SqlFailure;

/** Creates admin links on the command line. Access to the node's database is the only authorization needed. */
public final class AdminAccess {
    private static final String ACTOR = "command line";

    private AdminAccess() {
    }

    /**
     * Creates a single-use link to the admin page, whether or not the node is running. Throws
     * {@link IllegalStateException} with a message for the operator.
     */
    public static String link(NodeConfig config) {
        try (NodeDatabase node = NodeDatabase.join(config)) {
            Database database = new Database(node.runner());
            return AdminLink.create(database, config.url(), ACTOR, new DatabaseClock(database));
        } catch (SqlFailure failure) {
            throw new IllegalStateException(failure.is(SqlFailure.UNDEFINED_TABLE)
                    ? "The database has no tables of this build yet: start the node once." : failure.getMessage(),
                    failure);
        }
    }
}

package apidrive.app;

import java.util.function.Function;

import apidrive.api.admin.auth.AdminLink;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.secret.TokenText;
import apidrive.http.auth.NodeSessions;

/**
 * Lets an operator in from the command line. Access to the node's own database is the only authorization needed, so
 * this works without the directory.
 */
public final class AdminAccess {
    private AdminAccess() {
    }

    /**
     * Creates a single-use link to the admin page, whether or not the node is running. Throws
     * {@link IllegalStateException} with a message for the operator.
     */
    public static String link(NodeConfig config) {
        return AdminLink.of(config.url(), create(config, sessions -> sessions.createLink(AdminLink.LIFETIME)));
    }

    /** Creates an administrator's token that works on this node for twelve hours. Throws like {@link #link}. */
    public static String token(NodeConfig config) {
        return create(config, sessions -> sessions.open().secret()).text();
    }

    private static TokenText create(NodeConfig config, Function<NodeSessions, TokenText> creation) {
        try (NodeDatabase node = NodeDatabase.join(config)) {
            return creation.apply(new NodeSessions(new Database(node.runner())));
        } catch (SqlFailure failure) {
            throw new IllegalStateException(failure.is(SqlFailure.UNDEFINED_TABLE)
                    ? "The database has no tables of this build yet: start the node once." : failure.getMessage(),
                    failure);
        }
    }
}

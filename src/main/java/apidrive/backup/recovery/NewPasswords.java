package apidrive.backup.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

import apidrive.common.job.Threads;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.postgres.embedded.Passwords;

/** Gives an embedded directory new passwords, and ends all sessions that used the old ones. */
public final class NewPasswords {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);  // leaves room for a failover
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final DirectoryTool tool;

    public NewPasswords(DirectoryTool tool) {
        this.tool = tool;
    }

    /** Throws {@link IllegalStateException} with a message for the operator. */
    public void run() {
        if (tool.isInGroup()) {
            tool.location().asOwner(this::changeInGroup);
            tool.out().println("The directory has new passwords, and all connections with the old ones have ended.");
        } else if (tool.location().embedded().isPresent()) {
            tool.out().println("Only this machine knows the passwords of its directory, so they stay as they are.");
        } else {
            throw new IllegalStateException("This node uses no embedded directory. The passwords of an external "
                    + "database are changed by its administrator.");
        }
    }

    /** The end of a connection with an old password shows that the primary has made the change. */
    private Void changeInGroup(DataSource owner) {
        try (Connection old = owner.getConnection()) {
            if (!tool.nodes().renewPasswords()) {
                throw new IllegalStateException("No full node could record new passwords. Start the servers of the "
                        + "directory, and run the command again.");
            }
            if (!Threads.await(TIMEOUT, POLL_INTERVAL, () -> !isOpen(old))) {
                throw new IllegalStateException("The new passwords are recorded, but the primary has not yet ended "
                        + "the old sessions. Its log says why; it goes on by itself.");
            }
            if (!Passwords.isRefused(owner)) {
                throw new IllegalStateException("The primary restarted, and still accepts the old passwords. Run the "
                        + "command again.");
            }
            return null;
        } catch (SQLException e) {
            throw new SqlFailure(e);
        }
    }

    private static boolean isOpen(Connection connection) {
        try {
            connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
            return Sql.first(connection, "SELECT", _ -> true).isPresent();
        } catch (SQLException ended) {
            return false;
        }
    }
}

package apidrive.app.launch;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Silences the logs in commands that use a node's code, so that only their own output and warnings appear. */
final class CommandLogs {
    // Without a strong reference a logger would lose its level.
    private static final Logger NODE = Logger.getLogger("apidrive");
    private static final Logger POOLS = Logger.getLogger("com.zaxxer.hikari");

    private CommandLogs() {
    }

    static void silence() {
        NODE.setLevel(Level.WARNING);
        POOLS.setLevel(Level.SEVERE);  // a command itself says which database does not answer
    }
}

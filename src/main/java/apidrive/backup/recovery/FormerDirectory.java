package apidrive.backup.recovery;

import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;

/** The directory that a node had in its own database before it was set to use the embedded one. */
record FormerDirectory(Database database) {
    private static final String IS_CURRENT = "SELECT FROM directory.identity WHERE NOT is_behind";
    private static final String MARK_BEHIND = "UPDATE directory.identity SET is_behind = true";

    /** Returns the directory in a node's own database; empty if there is none, or it is known to be out of date. */
    static Optional<FormerDirectory> in(Database own) {
        return Schema.DIRECTORY.existsIn(own) ? own.first(IS_CURRENT, _ -> new FormerDirectory(own))
                : Optional.empty();
    }

    /** Makes nodes refuse it. Its database keeps running, and other nodes still have its address. */
    void retire() {
        database.update(MARK_BEHIND);
    }
}

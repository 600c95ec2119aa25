package apidrive.directory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.directory.files.change.Directory;

/** Creates directories for the tests that need no node. */
public final class Directories {
    private Directories() {
    }

    /** A directory that does not limit what owners store in public spaces, and does not know its disk. */
    public static Directory unlimited(Database database, Supplier<NodeId> id, InstantSource clock,
            Duration restoreWindow, Runnable beforeChange) {
        return new Directory(database, id, clock, restoreWindow, beforeChange, (_, _) -> { }, () -> Long.MAX_VALUE);
    }
}

package apidrive.postgres.failover.rules;

import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/** The state of a node's own PostgreSQL for the directory. Positions are bytes of the write-ahead log (WAL). */
public sealed interface LocalServer {
    /** It answers no query. */
    enum Unavailable implements LocalServer {
        /** There is no data. */
        MISSING,
        /** There is no process. */
        DOWN,
        /** It refuses connections while it recovers. */
        STARTING,
        /** Its process exists, but a query times out. */
        SILENT
    }

    /**
     * It is in recovery.
     *
     * @param followsPrimary whether it is set to receive from the primary of this epoch
     * @param isStreaming    whether it has stayed connected, or has replayed more, since the last observation
     * @param finalPosition  present only if it cannot receive, and has replayed all WAL on its disk
     */
    record Standby(boolean followsPrimary, boolean isStreaming, OptionalLong finalPosition) implements LocalServer {
    }

    /**
     * It accepts writes.
     *
     * @param confirmers its setting, together with any standby that still confirms commits after a change of it
     * @param position   the end of its flushed WAL, read after {@code confirmers}
     * @param standbys   how far each standby has replayed that is connected under its name for this epoch
     */
    record Primary(Confirmers confirmers, long position, Map<UUID, Long> standbys) implements LocalServer {
    }
}

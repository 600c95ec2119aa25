package apidrive.postgres.failover.rules;

import java.net.URI;
import java.time.Instant;

/**
 * A past change of the primary.
 *
 * @param at    by the clock of the node that recorded it
 * @param epoch the one that began
 * @param to    equal to {@code from} if the same server was chosen again
 */
public record Failover(Instant at, long epoch, URI from, URI to, Cause cause) {
    /** Why an epoch ends. */
    public enum Cause {
        /** All standbys have lost contact with the primary or its node. */
        FAILURE,
        /** The primary's PostgreSQL or its node has restarted. */
        RESTART,
        /** An administrator has asked for it. */
        SWITCH,
        /** The primary's node stops cleanly. */
        STOP,
        /** The primary's node is drained. */
        DRAIN,
        /** The primary's copy has a damaged page. */
        DAMAGE
    }
}

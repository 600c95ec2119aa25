package apidrive.cluster.membership.member;

import java.time.Duration;
import java.util.Optional;

import apidrive.common.wire.NodeId;

/**
 * A snapshot of one node in the member table. Durations are measured with this node's clock.
 *
 * @param announcement its newest verified announcement
 * @param observed its state as this node sees it
 * @param since how long it has been in that state
 * @param heard the time since its last direct answer or new announcement; empty if there was none since this node
 *              started
 * @param loadReport the last load report that it sent directly to this node, if any
 * @param placed whether it is in the placement: it accepts chunks and has not been dead for longer than the heal delay
 */
public record Member(Announcement announcement, ObservedState observed, Duration since, Optional<Duration> heard,
                     Optional<LoadReport> loadReport, boolean placed) {
    public NodeId id() {
        return announcement.id();
    }

    public long sequence() {
        return announcement.sequence();
    }

    public Profile profile() {
        return announcement.profile();
    }

    /** Whether it is alive or suspect, and has not left. */
    public boolean reachable() {
        return (observed == ObservedState.ALIVE || observed == ObservedState.SUSPECT)
                && profile().declared() != AnnouncedState.LEFT;
    }
}

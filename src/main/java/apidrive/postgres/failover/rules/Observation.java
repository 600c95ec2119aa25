package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;

import apidrive.common.wire.NodeId;

/**
 * What a node sees, after it has read the {@link Roster}.
 *
 * @param address   its own
 * @param pages     of its own copy, since its PostgreSQL last started
 * @param lost      the voters' nodes that have been dead for longer than the heal delay
 * @param forgotten the voters' nodes that are no members of the network
 * @param time      for the list of failovers only; no decision depends on it
 */
public record Observation(ServerAddress address, Intent intent, LocalServer local, Pages pages, Contact primary,
        Set<NodeId> lost, Set<NodeId> forgotten, Instant time) {

    /** What the node's operator wants. */
    public enum Intent { STAY, DRAIN, STOP }

    /**
     * The contact with the primary. Both times begin when this node learns of the epoch.
     *
     * @param sinceAnswer     since its PostgreSQL last answered
     * @param sinceSupervised since its PostgreSQL last showed that its supervisor is at work
     */
    public record Contact(Duration sinceAnswer, Duration sinceSupervised) {
        private static final Duration RECENT = Duration.ofSeconds(2);
        private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);
        /** Longer, because the directory works meanwhile, and a busy Java process can pause. */
        private static final Duration SUPERVISOR_TIMEOUT = Duration.ofSeconds(10);

        boolean isGood() {
            return sinceSupervised.compareTo(RECENT) < 0;
        }

        boolean isLost() {
            return sinceAnswer.compareTo(ANSWER_TIMEOUT) > 0 || sinceSupervised.compareTo(SUPERVISOR_TIMEOUT) > 0;
        }
    }
}

package apidrive.cluster.membership.swim;

import java.util.HashSet;
import java.util.Set;

import apidrive.common.wire.NodeId;

/**
 * The timeout of one suspected member. Each independent accuser shortens it, from the longest to the shortest
 * (Lifeguard §IV.B), because a single accuser may itself be the faulty node.
 */
final class Suspicion {
    private final Set<NodeId> accusers = new HashSet<>();
    private final long began;
    private final long shortest;
    private final long longest;
    private final int confirmations;

    Suspicion(NodeId accuser, long began, long shortest, long longest, int confirmations) {
        this.began = began;
        this.shortest = shortest;
        this.longest = longest;
        this.confirmations = confirmations;
        accusers.add(accuser);
    }

    /** Counts an accuser; returns false if it was already counted or no more are needed. */
    boolean confirm(NodeId accuser) {
        return accusers.size() <= confirmations && accusers.add(accuser);
    }

    /** When the member is declared dead. */
    long deadline() {
        if (confirmations < 1) {
            return began + shortest;
        }
        double share = Math.log(accusers.size()) / Math.log(confirmations + 1.0);
        return began + Math.max(shortest, (long) (longest - (longest - shortest) * share));
    }
}

package apidrive.cluster.membership.swim;

/**
 * Lifeguard's Local Health Multiplier (§IV.A). A node that misses answers which others get is itself slow, so it
 * probes less often and waits longer before suspecting a peer.
 */
final class LocalHealth {
    /** Lifeguard's S. */
    static final int WORST = 8;
    private int score;

    int score() {
        return score;
    }

    /** Lengthens an interval according to the score. */
    long scale(long nanos) {
        return nanos * (score + 1);
    }

    void improve() {
        score = Math.max(0, score - 1);
    }

    void worsen(int by) {
        score = Math.min(WORST, score + by);
    }
}

package apidrive.cluster.membership.swim;

import java.time.Duration;

import apidrive.cluster.membership.member.Announcement;
import apidrive.common.config.Timings;

/**
 * The parameters of the membership protocol. Nodes should use similar values, but nothing breaks if they differ.
 *
 * @param period the time between two probes sent by a healthy node
 * @param timeout how long to wait for an ack before asking helpers; at most half the period
 * @param helpers how many nodes are asked to relay a ping: SWIM's k
 * @param suspicionMultiplier Lifeguard's alpha: the minimum suspicion timeout is alpha × log10(nodes) periods
 * @param maxSuspicionMultiplier the maximum suspicion timeout as a multiple of the minimum: Lifeguard's beta
 * @param confirmations how many more accusers reduce that timeout to the minimum: Lifeguard's k
 * @param retransmissions SWIM's lambda: a rumour is sent lambda × log2(nodes) times
 * @param rumourBytes the maximum bytes of rumours in a message
 * @param exchange the time between two exchanges of the whole member list
 */
public record SwimSettings(Duration period, Duration timeout, int helpers, int suspicionMultiplier,
        int maxSuspicionMultiplier, int confirmations, int retransmissions, int rumourBytes, Duration exchange) {
    /** A probe gets almost half of the period; 4 KiB carry two dozen announcements. */
    public static final SwimSettings DEFAULT = new SwimSettings(Timings.DEFAULT.gossipPeriod(),
            Duration.ofMillis(900), 3, 3, 6, 3, 3, 4_096, Duration.ofSeconds(30));

    public SwimSettings {
        if (timeout.multipliedBy(2).compareTo(period) > 0) {
            throw new IllegalArgumentException("the ping timeout must leave half the period for helpers");
        }
        if (rumourBytes < Announcement.MAX_BYTES + 16 || rumourBytes > Message.MAX_BYTES / 2) {
            throw new IllegalArgumentException("rumourBytes must fit an announcement and be at most half a message");
        }
    }
}

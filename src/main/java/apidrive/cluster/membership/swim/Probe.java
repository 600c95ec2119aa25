package apidrive.cluster.membership.swim;

import java.util.HashSet;
import java.util.Set;

import apidrive.common.wire.NodeId;

/** A running probe: a direct ping, then pings through helpers, until the period ends. */
final class Probe {
    private final NodeId target;
    private final long sequence;
    private final long helpAt;
    private final Set<Long> calls = new HashSet<>();
    private boolean answered;
    private boolean isHelpRequested;
    private int missingNacks;
    private int helpers;

    /** Starts a probe of the target at its known {@code sequence}; helpers are asked at {@code helpAt}. */
    Probe(NodeId target, long sequence, long helpAt) {
        this.target = target;
        this.sequence = sequence;
        this.helpAt = helpAt;
    }

    NodeId target() {
        return target;
    }

    long sequence() {
        return sequence;
    }

    void onSent(Call call) {
        calls.add(call.number());
        if (call.kind() == Call.Kind.PING_REQUEST) {
            missingNacks++;
            helpers++;
        }
    }

    boolean owns(Call call) {
        return calls.contains(call.number());
    }

    void onAck() {
        answered = true;
    }

    boolean isAnswered() {
        return answered;
    }

    /** Records that a helper got no answer either. */
    void onNack(Call call) {
        if (calls.remove(call.number())) {
            missingNacks--;
        }
    }

    boolean hasNoHelpers() {
        return helpers == 0;
    }

    /** The number of helpers that have not answered. */
    int missingNacks() {
        return missingNacks;
    }

    long helpAt() {
        return helpAt;
    }

    boolean needsHelp() {
        return !answered && !isHelpRequested;
    }

    void markHelpRequested() {
        isHelpRequested = true;
    }
}

package apidrive.cluster.membership.member;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the peer messages rejected since the start, by reason. Thread-safe. */
public final class RejectionCounts {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionCounts.class);

    private final Map<RejectionReason, LongAdder> counts = new EnumMap<>(RejectionReason.class);
    private volatile String mismatch;

    public RejectionCounts() {
        for (RejectionReason reason : RejectionReason.values()) {
            counts.put(reason, new LongAdder());
        }
    }

    public void count(RejectionReason reason) {
        counts.get(reason).increment();
    }

    /** Counts a rejection caused by a mismatch between nodes, and reports {@code message} to administrators. */
    public void count(RejectionReason reason, String message) {
        count(reason);
        reportMismatch(message);
    }

    /** Records why this node and another cannot work together, and logs it unless it repeats the last message. */
    public void reportMismatch(String message) {
        if (!message.equals(mismatch)) {
            LOG.warn("{}", message);
            mismatch = message;
        }
    }

    /** The last reported mismatch; empty if there was none since the start. */
    public Optional<String> mismatch() {
        return Optional.ofNullable(mismatch);
    }

    public long of(RejectionReason reason) {
        return counts.get(reason).sum();
    }
}

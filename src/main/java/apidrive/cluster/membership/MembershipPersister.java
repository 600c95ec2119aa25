package apidrive.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.common.job.SleepingJob;
import apidrive.common.wire.NodeId;

/** Saves changes to the member list, and picks up what a command or another WAR has changed in the database. */
final class MembershipPersister implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int BATCH = 500;

    private final String network;
    private final PeerTable store;
    private final MemberTable table;
    private final LongSupplier sequence;
    private final Runnable refresh;
    private final Set<NodeId> unsaved = ConcurrentHashMap.newKeySet();
    private long savedSequence;

    /**
     * Listens for changes to the table.
     *
     * @param sequence      the sequence of this node's newest announcement
     * @param savedSequence the highest sequence already stored
     * @param refresh       measures this node's load and reloads its state
     */
    MembershipPersister(String network, PeerTable store, MemberTable table, LongSupplier sequence, long savedSequence,
            Runnable refresh) {
        this.network = network;
        this.store = store;
        this.table = table;
        this.sequence = sequence;
        this.savedSequence = savedSequence;
        this.refresh = refresh;
        table.onChange((id, member) -> unsaved.add(id));
    }

    @Override
    public String name() {
        return "peers";
    }

    @Override
    public String description() {
        return "Saves changes to the list of servers and applies the state set for this node";
    }

    @Override
    public Duration step(Instant now) {
        refresh.run();
        store.lost().forEach(table::forget);
        long newest = sequence.getAsLong();
        if (newest > savedSequence) {
            store.saveSequence(newest);
            savedSequence = newest;
        }
        return save() ? Duration.ZERO : INTERVAL;
    }

    /** Saves at most one batch; returns true if more changes are waiting. A failed batch is retried. */
    private boolean save() {
        TreeSet<NodeId> batch = new TreeSet<>();
        unsaved.stream().limit(BATCH).forEach(batch::add);
        if (batch.isEmpty()) {
            return false;
        }
        unsaved.removeAll(batch);
        try {
            List<Member> members = new ArrayList<>();
            List<NodeId> gone = new ArrayList<>();
            for (NodeId id : batch) {
                table.find(id).ifPresentOrElse(members::add, () -> gone.add(id));
            }
            store.save(network, members, gone);
        } catch (RuntimeException failure) {
            unsaved.addAll(batch);
            throw failure;
        }
        return !unsaved.isEmpty();
    }
}

package apidrive.cluster.replication;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import apidrive.chunk.BlockList;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.MemoryBlockList;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Checks the invariants of a simulation. It records the guarantees that clients got, and compares them with the disks
 * of all nodes. The first violation fails the simulation.
 */
final class Oracle {
    /** Events this close together count as concurrent, because messages about either may still be in flight. */
    private static final long CONCURRENT_MILLIS = 300_000;
    private static final int ALL = 10_000;
    private static final Duration SOON = Duration.ofHours(2);

    private enum State { NO_GUARANTEE, LIVE }

    /** The guarantees and history of one chunk. */
    private static final class ChunkHistory {
        private final Chunk chunk;
        private State state = State.NO_GUARANTEE;
        private long damaged = -CONCURRENT_MILLIS;
        private long releasedAt = -CONCURRENT_MILLIS;
        private int stores;  // writes started, whether or not they were acknowledged
        private Instant promised = Instant.EPOCH;  // by the last write
        private int copies;
        private Instant copiesUntil = Instant.EPOCH;  // end of the lease of the write that requested these copies
        private int credit;  // copies that faults must destroy before the chunk may be lost
        private Instant until = Instant.EPOCH;  // end of the lease that a write guaranteed
        private Instant renewedUntil = Instant.EPOCH;  // end of a renewed lease; at first only one replica knows it
        private Duration gained = Duration.ZERO;
        // when it was last blocked or unblocked; negative if never
        private long blocked = -CONCURRENT_MILLIS;

        private ChunkHistory(Chunk chunk) {
            this.chunk = chunk;
        }
    }

    /** When a write began, in {@link Timeline#millis} and in real time, and the sum of forward clock jumps by then. */
    record WriteStart(long at, Instant time, Duration gained) {
    }

    private final World world;
    private final Map<ChunkId, ChunkHistory> histories = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private Duration gained = Duration.ZERO;
    private double fastest = 1;
    private boolean wasLiedTo;
    private String failure;
    private Throwable cause;

    Oracle(World world) {
        this.world = world;
    }

    /** The first violation, if any. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    Throwable cause() {
        return cause;
    }

    /** Returns the start times for a write that begins now. */
    WriteStart writeStart() {
        return new WriteStart(world.timeline.millis(), world.timeline.time(), gained);
    }

    /** The count of each kind of event. */
    Map<String, Integer> counts() {
        return counts;
    }

    void fail(String what) {
        fail(what, null);
    }

    void fail(String what, Throwable why) {
        if (failure == null) {
            world.timeline.log("WRONG: " + what);
            failure = what;
            cause = why;
        }
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** Records that a clock jumped and changed its rate. */
    void clockAdjusted(Duration jump, double rate) {
        gained = jump.isNegative() ? gained : gained.plus(jump);
        fastest = Math.max(fastest, rate);
    }

    /** Records that a node lies, so confirmations may be false. */
    void nodeLies() {
        wasLiedTo = true;
        world.pins.nodeLies();
    }

    // What users did

    WriteStart onWriteStart(Chunk chunk) {
        ChunkHistory history = history(chunk);
        history.stores++;
        return writeStart();
    }

    /**
     * Checks that an acknowledged chunk is on the disks that the response names. The lease counts from the
     * start of the write, because days may pass and clocks may jump before the response.
     */
    void onAcknowledged(Chunk chunk, WriteConcern writeConcern, int promised, WriteResult stored, WriteStart begun) {
        long at = begun.at();
        count("acknowledged");
        ChunkHistory history = history(chunk);
        long intact = stored.replicas().stream().map(world::node)
                .filter(node -> !node.lied && hasCopy(node, chunk.id())).count();
        boolean isExcused = wasLiedTo || history.blocked + CONCURRENT_MILLIS > at || lostSince(stored.replicas(), at)
                || history.damaged >= at;
        if (stored.replicas().size() < promised || Set.copyOf(stored.replicas()).size() != stored.replicas().size()) {
            fail(name(chunk.id()) + " was acknowledged on " + names(stored.replicas()) + ", but the quorum is "
                    + promised);
        }
        // a fallback node has handed its copy off
        boolean isHandedOff = history.releasedAt >= at && copies(chunk.id()) >= stored.replicas().size();
        if (!isExcused && !isHandedOff && intact < stored.replicas().size()) {
            fail(name(chunk.id()) + " was acknowledged on " + names(stored.replicas()) + " but is stored on " + intact
                    + " of them");
        }
        stored.replicas().stream().map(world::node).filter(node -> !node.lied && hasCopy(node, chunk.id()))
                .forEach(node -> checkLease(node, chunk.id(), begun));
        if (history.blocked + CONCURRENT_MILLIS > at || isBlockedAnywhere(chunk.id())) {
            history.state = State.NO_GUARANTEE;
            return;
        }
        if (intact == 0) {
            return;  // the confirmations were lies: the earlier guarantees still apply
        }
        boolean wantsMoreCopies = history.state == State.LIVE && history.copies > writeConcern.copies()
                && history.copiesUntil.isAfter(world.timeline.time());
        history.copies = wantsMoreCopies ? history.copies : writeConcern.copies();
        history.copiesUntil = wantsMoreCopies ? history.copiesUntil : begun.time().plus(world.lease().lifetime());
        history.credit = history.state == State.LIVE ? Math.max(history.credit, (int) intact) : (int) intact;
        history.state = State.LIVE;
        history.until = begun.time().plus(world.lease().lifetime()).minus(world.lease().step()).minusSeconds(60);
        history.promised = history.until;
        history.renewedUntil = history.until;
        history.gained = begun.gained();
    }

    private void checkLease(SimulatedNode node, ChunkId id, WriteStart begun) {
        Duration left = Duration.between(node.instant(),
                node.disk.chunks.find(List.of(id), node.instant()).get(0).leasedUntil());
        Duration gone = Duration.between(begun.time(), world.timeline.time())
                .plus(clockGain(begun.time(), begun.gained()));
        if (left.plus(gone).plusMillis(CONCURRENT_MILLIS)
                .compareTo(world.lease().lifetime().minus(world.lease().step())) < 0) {
            fail(name(id) + " was acknowledged on " + node + " with a lease of " + left);
        }
    }

    /** Records that a chunk is blocked or unblocked. It has no guarantees until it is stored again. */
    void onBlockChange(Chunk chunk) {
        count("blocked or unblocked");
        ChunkHistory history = history(chunk);
        history.blocked = world.timeline.millis();
        history.state = State.NO_GUARANTEE;
    }

    /** Records a restore from a backup, whose block list may contain chunks that were unblocked since. */
    void onRestore(SimulatedNode node) {
        histories.values().stream().filter(history -> node.disk.blocks.isBlocked(history.chunk.id()))
                .forEach(history -> history.state = State.NO_GUARANTEE);
    }

    /** Checks that a read never returns wrong bytes. */
    void onRead(Chunk requested, Optional<Chunk> got) {
        count(got.isPresent() ? "retrieved" : "not found");
        if (got.isPresent() && !Arrays.equals(got.get().data(), requested.data())) {
            fail(name(requested.id()) + " was retrieved with other bytes");
        }
    }

    /** Records a read or renewal, which extends the lease on at least one node. */
    void onRenewal(Chunk chunk) {
        ChunkHistory history = history(chunk);
        if (history.state == State.LIVE) {
            history.renewedUntil = world.timeline.time().plus(world.lease().lifetime())
                    .minus(world.lease().step().multipliedBy(2));
        }
    }

    // What happened to disks

    /** Records that a node is about to lose its disk. */
    void beforeLoss(SimulatedNode node) {
        count("disks lost");
        node.lostDiskAt = world.timeline.millis();
        world.pins.beforeLoss(node);
        for (ChunkId id : histories.keySet()) {
            beforeLoss(node, id);
        }
    }

    /** Records that the node's copy of the chunk, if it has one, is about to be lost. */
    void beforeLoss(SimulatedNode node, ChunkId id) {
        ChunkHistory history = histories.get(id);
        if (history.state == State.LIVE) {
            history.credit = Math.max(history.credit, Math.min(history.copies, copies(id)));
            history.renewedUntil = history.until;
            if (hasCopy(node, id)) {
                lostCopy(node, history);
            }
        }
    }

    /** Records that a node's copy is about to be damaged. The node notices this only when it reads the copy. */
    void beforeDamage(SimulatedNode node, ChunkId id) {
        if (world.pins.has(id)) {
            world.pins.beforeDamage(node, id);
            return;
        }
        histories.get(id).damaged = world.timeline.millis();
        beforeLoss(node, id);
    }

    /** Weakens the guarantees, because only the lost copy may have had a longer lease or a higher copy count. */
    private void lostCopy(SimulatedNode node, ChunkHistory history) {
        ChunkId id = history.chunk.id();
        Duration left = Duration.ZERO;
        int copies = 1;
        for (SimulatedNode other : world.members()) {
            if (other != node && hasCopy(other, id)) {
                InventoryEntry row = other.disk.chunks.find(List.of(id), other.instant()).get(0);
                Duration there = Duration.between(other.instant(), row.leasedUntil());
                left = left.compareTo(there) > 0 ? left : there;
                copies = Math.max(copies, row.copies());
            }
        }
        Instant known = world.timeline.time().plus(left).minusSeconds(60);
        history.until = history.until.isBefore(known) ? history.until : known;
        history.renewedUntil = history.until;
        history.copies = Math.min(history.copies, copies);
        if (--history.credit <= 0) {
            world.timeline.log(name(id) + " may be lost from now on");
            count("lost with its disks");
            history.state = State.NO_GUARANTEE;
        }
    }

    /** Checks that a node deletes its copy only if other nodes have all wanted copies. */
    void beforeRelease(SimulatedNode node, ChunkId id) {
        count("released");
        if (world.pins.has(id)) {
            world.pins.beforeRelease(node, id, "released");
            return;
        }
        List<InventoryEntry> row = node.disk.chunks.find(List.of(id), node.instant());
        if (!row.isEmpty()) {
            histories.get(id).releasedAt = world.timeline.millis();
            if (!isOutdated()) {
                checkOtherCopies(node, row.get(0), "released");
            }
            lowerGuarantees(node, row.get(0));
        }
    }

    /** Checks that other nodes have the chunks of a drained node that is switched off. */
    void beforeSwitchOff(SimulatedNode node) {
        count("drained");
        world.pins.beforeSwitchOff(node);
        for (InventoryEntry held : node.disk.intact(node.instant())) {
            if (world.pins.has(held.id())) {
                continue;
            }
            if (!isOutdated()) {
                checkOtherCopies(node, held, "switched off");
            }
            lowerGuarantees(node, held);
        }
    }

    /** Whether a disk was lost so recently that other nodes may still rely on its copies. */
    private boolean isOutdated() {
        return world.nodes.stream().anyMatch(other -> other.lostDiskAt + CONCURRENT_MILLIS > world.timeline.millis());
    }

    /** Weakens the guarantees after a release: the copy was surplus, or a lying node confirmed the other copies. */
    private void lowerGuarantees(SimulatedNode node, InventoryEntry held) {
        ChunkHistory history = histories.get(held.id());
        if (wasLiedTo) {  // perhaps only a lying node learned how many copies are wanted
            int wanted = world.members().stream().filter(other -> other != node && hasCopy(other, held.id()))
                    .mapToInt(other -> other.disk.chunks.find(List.of(held.id()), other.instant()).get(0).copies())
                    .max().orElse(1);
            history.copies = Math.min(history.copies, wanted);
        }
        history.credit = Math.min(history.credit, copies(held.id()) - 1);
        if (history.credit <= 0) {
            history.state = State.NO_GUARANTEE;
        }
    }

    private void checkOtherCopies(SimulatedNode node, InventoryEntry held, String what) {
        long liars = world.nodes.stream().filter(other -> other.isLying || other.lied).count();
        int writableNodes = (int) world.members().stream().filter(other -> other.isWritable() && other != node
                && other.joined + CONCURRENT_MILLIS < world.timeline.millis()).count();
        int others = copies(held.id()) - (hasCopy(node, held.id()) ? 1 : 0);
        ChunkHistory history = histories.get(held.id());
        boolean isJustDamaged = history.damaged + CONCURRENT_MILLIS > world.timeline.millis();
        boolean wasBlocked = history.state != State.LIVE && history.blocked >= 0;
        boolean isExcused = isJustDamaged || wasBlocked;
        if (others < Math.min(held.copies(), writableNodes) - liars && !isExcused) {
            fail(name(held.id()) + " was " + what + " on " + node + " while " + others + " of " + held.copies()
                    + " copies are elsewhere");
        }
    }

    // The final state

    /** Describes what has not converged yet after the faults ended. The list must become empty. */
    List<String> unsettled() {
        List<String> problems = new ArrayList<>();
        for (SimulatedNode node : world.members()) {
            long needs = node.disk.heals.backlog(node.instant()).hints();
            boolean isRefused = world.pins.hasMissedRelease(node)  // copies that are offered again and again
                    || !world.isClosed() && histories.values().stream().anyMatch(history -> history.blocked >= 0);
            if (needs > 0 && !isRefused) {
                problems.add("the heal queue of " + node + " has " + needs + " needs: " + node.disk.heals);
            }
            if (world.isClosed() && !node.disk.blocks.after(ChunkId.LOWEST, ALL).equals(blocks())) {
                problems.add("the block list of " + node + " differs from the others");
            }
            if (node.isDraining && !isRefused) {
                problems.add(node + " is not drained yet");
            }
        }
        histories.values().forEach(history -> unsettled(history, problems));
        return problems;
    }

    private void unsettled(ChunkHistory history, List<String> problems) {
        ChunkId id = history.chunk.id();
        if (isBlockedAnywhere(id) || !world.isClosed() && history.blocked >= 0) {
            return;  // in an open network each node has a list of its own
        }
        Map<SimulatedNode, InventoryEntry> rows = new HashMap<>();
        for (SimulatedNode node : world.members()) {
            node.disk.chunks.find(List.of(id), node.instant()).stream().filter(_ -> !node.disk.damaged.contains(id))
                    .forEach(held -> rows.put(node, held));
        }
        boolean isPromised = isPromised(history);
        Duration left = rows.entrySet().stream()
                .map(row -> Duration.between(row.getKey().instant(), row.getValue().leasedUntil()))
                .max(Duration::compareTo).orElse(Duration.ZERO);
        if (!isPromised && left.compareTo(SOON) < 0) {
            return;
        }
        int wanted = rows.values().stream().mapToInt(InventoryEntry::copies).max().orElse(0);
        boolean areCopiesRequired = history.copiesUntil.minus(clockGain(history))
                .isAfter(world.timeline.time().plus(SOON));
        if (isPromised && areCopiesRequired && wanted < history.copies) {
            problems.add(name(id) + " is wanted " + wanted + " times only, not " + history.copies);
            wanted = history.copies;
        }
        List<SimulatedNode> replicas = world.placement().replicas(id, wanted).stream().map(world::node).toList();
        if (isPromised && history.stores == 1 && history.until.equals(history.promised)) {
            Duration least = rows.entrySet().stream().filter(row -> replicas.contains(row.getKey()))
                    .map(row -> Duration.between(row.getKey().instant(), row.getValue().leasedUntil()))
                    .min(Duration::compareTo).orElse(Duration.ZERO);
            if (world.timeline.time().plus(least).plus(SOON).isBefore(history.until.minus(clockGain(history)))) {
                problems.add(name(id) + " has a lease that ends in " + least + ", promised was " + history.until);
            }
        }
        List<SimulatedNode> lacking = replicas.stream().filter(replica -> !rows.containsKey(replica)).toList();
        if (!lacking.isEmpty()) {
            problems.add(name(id) + (isPromised ? ", promised" : "") + ", is on " + names(rows.keySet())
                    + " and is missing on " + names(lacking));
        }
        List<SimulatedNode> strays = rows.keySet().stream()
                .filter(node -> !replicas.contains(node) && !node.isDraining).toList();
        if (!strays.isEmpty()) {
            problems.add(name(id) + " belongs on " + names(replicas) + " but is also on " + names(strays));
        }
    }

    /** Returns for each chunk whether clients must find it (true) or must not find it (false) on any node. */
    Map<Chunk, Boolean> expected() {
        Map<Chunk, Boolean> expected = new HashMap<>();
        histories.values().stream().filter(this::isPromised).forEach(history -> expected.put(history.chunk, true));
        histories.values().stream().filter(history -> world.isClosed() && isBlockedAnywhere(history.chunk.id()))
                .forEach(history -> expected.put(history.chunk, false));
        return expected;
    }

    private boolean isPromised(ChunkHistory history) {
        Instant now = world.timeline.time();
        Instant until = history.renewedUntil.isAfter(history.until) ? history.renewedUntil : history.until;
        return history.state == State.LIVE && until.minus(clockGain(history)).isAfter(now.plus(SOON));
    }

    /** How much earlier than guaranteed a lease may end because of fast clocks. */
    private Duration clockGain(ChunkHistory history) {
        return clockGain(history.until.minus(world.lease().lifetime()), history.gained);
    }

    /** The most that a clock can have gained after {@code since}, when forward jumps totalled {@code before}. */
    Duration clockGain(Instant since, Duration before) {
        long millis = Duration.between(since, world.timeline.time()).toMillis();
        return gained.minus(before).plusMillis((long) (millis * (fastest - 1)));
    }

    private boolean isBlockedAnywhere(ChunkId id) {
        return world.members().stream().anyMatch(node -> node.disk.blocks.isBlocked(id));
    }

    /** Returns the block list that all nodes must converge to: the highest version for each chunk. */
    private List<BlockList.Entry> blocks() {
        BlockList all = new MemoryBlockList();
        world.members().forEach(node -> all.merge(node.disk.blocks.after(ChunkId.LOWEST, ALL), Instant.EPOCH));
        return all.after(ChunkId.LOWEST, ALL);
    }

    private int copies(ChunkId id) {
        return (int) world.members().stream().filter(node -> hasCopy(node, id)).count();
    }

    private static boolean hasCopy(SimulatedNode node, ChunkId id) {
        return !node.isGone && node.disk.hasCopy(id, node.instant());
    }

    private boolean lostSince(List<NodeId> replicas, long at) {
        return replicas.stream().anyMatch(replica -> world.node(replica).lostDiskAt >= at);
    }

    private ChunkHistory history(Chunk chunk) {
        return histories.computeIfAbsent(chunk.id(), _ -> new ChunkHistory(chunk));
    }

    static String name(ChunkId id) {
        return "chunk " + id.toString().substring(0, 8);
    }

    private String names(Iterable<?> nodes) {
        Set<String> names = new TreeSet<>();
        nodes.forEach(node -> names.add(String.valueOf(node instanceof NodeId id ? world.node(id) : node)));
        return names.toString();
    }
}

package apidrive.cluster.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.chunk.InventoryEntry;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Checks the invariants of pins against the disks of all nodes in a simulation, for each object that clients stored.
 * While the owner of an object has a row for it, each of its chunks has a copy with the pin of the object, however
 * much time passes and whatever clocks show. A chunk may be lost only if faults destroyed its last such copy. In the
 * end no node has a pin that its owner does not know. Violations go to the {@link Oracle}.
 */
final class PinOracle {
    private static final long CONCURRENT_MILLIS = 300_000;

    private static final class ObjectHistory {
        private final UUID pin;
        private final SimulatedNode owner;
        private final List<Chunk> chunks;
        private final long began;
        private boolean isStored;  // fully stored, and no fault has since destroyed the last copy of a chunk

        private ObjectHistory(UUID pin, SimulatedNode owner, List<Chunk> chunks, long began) {
            this.pin = pin;
            this.owner = owner;
            this.chunks = chunks;
            this.began = began;
        }

        private boolean has(ChunkId id) {
            return chunks.stream().anyMatch(chunk -> chunk.id().equals(id));
        }
    }

    private final World world;
    private final Map<UUID, ObjectHistory> histories = new LinkedHashMap<>();
    private boolean wasLiedTo;
    private long lastDataLossAt = -CONCURRENT_MILLIS;

    PinOracle(World world) {
        this.world = world;
    }

    /** Whether an object contains the chunk, so that clients store it only as part of objects. */
    boolean has(ChunkId id) {
        return histories.values().stream().anyMatch(history -> history.has(id));
    }

    // What clients did

    void onWriteStart(UUID pin, SimulatedNode owner, List<Chunk> chunks) {
        histories.put(pin, new ObjectHistory(pin, owner, chunks, world.timeline.millis()));
    }

    /** Checks that an acknowledged chunk is on as many disks as the answer says, with its pin. */
    void onAcknowledged(UUID pin, Chunk chunk, WriteResult stored) {
        ObjectHistory history = histories.get(pin);
        long intact = world.members().stream().filter(node -> node.disk.hasPin(chunk.id(), pin)).count();
        if (!isExcused(history) && intact < stored.replicas().size()) {
            fail(history, chunk.id(),
                    "was acknowledged on " + names(stored.replicas()) + " and is pinned on " + intact);
        }
    }

    /** Records that all chunks of an object are acknowledged, and that its owner has committed it. */
    void onCommit(UUID pin) {
        ObjectHistory history = histories.get(pin);
        history.isStored = isPinnedElsewhere(null, history);
        if (history.isStored) {
            world.oracle.count("objects kept");
        } else if (!isExcused(history)) {
            fail(history, history.chunks.get(0).id(), "was kept, and some chunk is pinned nowhere");
        }
    }

    private boolean isExcused(ObjectHistory history) {
        return wasLiedTo || lastDataLossAt >= history.began;
    }

    // What happened to disks

    /** Records that a node lies about its chunks, pins and releases. */
    void nodeLies() {
        wasLiedTo = true;
    }

    /**
     * Records that a node is about to lose its disk. Restoring a backup brings back the objects deleted after it was
     * taken, unless their pins have already been released.
     */
    void beforeLoss(SimulatedNode node) {
        lastDataLossAt = world.timeline.millis();
        histories.values()
                .forEach(history -> history.isStored &= isPinnedElsewhere(node, history) && !isReleased(history));
    }

    /** Records that the node's copy of the chunk is about to be damaged. */
    void beforeDamage(SimulatedNode node, ChunkId id) {
        lastDataLossAt = world.timeline.millis();
        histories.values().stream().filter(history -> history.has(id))
                .forEach(history -> history.isStored &= isPinnedElsewhere(node, history, id));
    }

    /** Checks that another node has the chunk with all needed pins, before this node gives up its copy. */
    void beforeRelease(SimulatedNode node, ChunkId id, String what) {
        boolean isExcused = wasLiedTo || lastDataLossAt + CONCURRENT_MILLIS > world.timeline.millis();
        for (ObjectHistory history : histories.values()) {
            if (isKept(history) && history.has(id) && node.disk.hasPin(id, history.pin)
                    && !isPinnedElsewhere(node, history, id)) {
                if (!isExcused) {
                    fail(history, id, "was " + what + " on " + node + " while no other node has it with this pin");
                }
                history.isStored = false;
            }
        }
    }

    /** Checks that other nodes have the pinned chunks of a drained node that is switched off. */
    void beforeSwitchOff(SimulatedNode node) {
        histories.values().stream().flatMap(history -> history.chunks.stream()).map(Chunk::id).distinct().toList()
                .forEach(id -> beforeRelease(node, id, "switched off"));
    }

    // The final state

    /**
     * Whether all chunks of the object must still exist. A liar may release its own pins, and an open network keeps
     * none for a node that is gone.
     */
    private boolean isKept(ObjectHistory history) {
        return history.isStored && isOwned(history) && !history.owner.lied;
    }

    /** Whether the owner has the object. If the owner is permanently gone, only a closed network keeps its objects. */
    private boolean isOwned(ObjectHistory history) {
        return history.owner.disk.directory.objects().contains(history.pin)
                && (world.isClosed() || !history.owner.isGone);
    }

    private boolean isReleased(ObjectHistory history) {
        return history.owner.disk.directory.isReleased(history.pin)
                || world.nodes.stream().anyMatch(node -> node.disk.knowsRelease(history.pin));
    }

    /**
     * Whether the node has a pin that others know to be released, and cannot ask the owner, which is gone or has lost
     * its disk.
     */
    boolean hasMissedRelease(SimulatedNode node) {
        return histories.values().stream()
                .anyMatch(history -> isReleased(history)
                        && (history.owner.isGone || !history.owner.disk.directory.isReleased(history.pin))
                && history.chunks.stream().anyMatch(chunk -> node.disk.pins(chunk.id()).contains(history.pin)));
    }

    /** Describes what has not converged yet after the faults ended. The list must become empty. */
    List<String> unsettled() {
        List<String> problems = new ArrayList<>();
        histories.values().stream().filter(this::isKept)
                .forEach(history -> history.chunks.forEach(chunk -> lacking(history, chunk.id(), problems)));
        return problems;
    }

    /** Describes the pins and chunks of deleted objects that still exist. After some months there must be none. */
    List<String> unreleased() {
        List<String> problems = new ArrayList<>();
        histories.values().stream().filter(this::mustBeReleased).forEach(history -> history.chunks.forEach(chunk -> {
            Set<String> pinning = names(node -> node.disk.pins(chunk.id()).contains(history.pin));
            if (!pinning.isEmpty()) {
                problems.add(name(history, chunk.id()) + " is deleted and pinned on " + pinning);
            }
        }));
        expected().forEach((chunk, isKept) -> {
            Set<String> keeping = names(node -> node.disk.hasCopy(chunk.id(), node.instant()));
            if (!isKept && !keeping.isEmpty()) {
                problems.add(Oracle.name(chunk.id()) + ", which no object contains, is on " + keeping);
            }
        });
        return problems;
    }

    /** Whether all nodes must release the object's pin. A closed network keeps all pins of a node that is gone. */
    private boolean mustBeReleased(ObjectHistory history) {
        return !isOwned(history) && (!history.owner.isGone || !world.isClosed());
    }

    private void lacking(ObjectHistory history, ChunkId id, List<String> problems) {
        List<SimulatedNode> keeping = world.members().stream()
                .filter(node -> node.disk.hasCopy(id, node.instant())).toList();
        int wanted = keeping.stream().flatMap(node -> node.disk.chunks.find(List.of(id), node.instant()).stream())
                .mapToInt(InventoryEntry::copies).max().orElse(world.copies());
        List<NodeId> replicas = world.placement().replicas(id, wanted);
        Set<String> lacking = names(node -> replicas.contains(node.id) && !node.disk.hasPin(id, history.pin));
        if (!lacking.isEmpty()) {
            problems.add(name(history, id) + ", promised, is missing on " + lacking);
        }
        Set<String> strays = names(node -> keeping.contains(node) && !replicas.contains(node.id) && !node.isDraining);
        if (!strays.isEmpty()) {
            problems.add(name(history, id) + " has surplus copies on " + strays);
        }
    }

    /**
     * What clients get months later: true for chunks of kept objects, false for those that only deleted objects
     * contained.
     */
    Map<Chunk, Boolean> expected() {
        Map<Chunk, List<ObjectHistory>> having = new LinkedHashMap<>();
        histories.values().forEach(history -> history.chunks.forEach(chunk ->
                having.computeIfAbsent(chunk, _ -> new ArrayList<>()).add(history)));
        Map<Chunk, Boolean> expected = new LinkedHashMap<>();
        having.forEach((chunk, some) -> {
            if (some.stream().anyMatch(this::isKept)) {
                expected.put(chunk, true);
            } else if (some.stream().allMatch(this::mustBeReleased) && !hasCorruptPin(chunk.id())) {
                expected.put(chunk, false);
            }
        });
        return expected;
    }

    /** Whether a pin was corrupted in transit, so that it has no owner to release it. */
    private boolean hasCorruptPin(ChunkId id) {
        return world.members().stream().flatMap(node -> node.disk.pins(id).stream())
                .anyMatch(pin -> world.owner(pin).isEmpty());
    }

    /** Whether each chunk has an intact copy with the pin on a member other than {@code node}, which may be null. */
    private boolean isPinnedElsewhere(SimulatedNode node, ObjectHistory history) {
        return history.chunks.stream().allMatch(chunk -> isPinnedElsewhere(node, history, chunk.id()));
    }

    private boolean isPinnedElsewhere(SimulatedNode node, ObjectHistory history, ChunkId id) {
        return world.members().stream().anyMatch(other -> other != node && other.disk.hasPin(id, history.pin));
    }

    private void fail(ObjectHistory history, ChunkId id, String what) {
        world.oracle.fail(name(history, id) + " " + what);
    }

    private static String name(ObjectHistory history, ChunkId id) {
        return Oracle.name(id) + " of " + ObjectClients.name(history.pin);
    }

    private Set<String> names(Predicate<SimulatedNode> which) {
        return names(world.members().stream().filter(which));
    }

    private Set<String> names(List<NodeId> ids) {
        return names(ids.stream().map(world::node));
    }

    private static Set<String> names(Stream<SimulatedNode> nodes) {
        return nodes.map(SimulatedNode::toString).collect(Collectors.toCollection(TreeSet::new));
    }
}

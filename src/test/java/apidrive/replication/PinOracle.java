package apidrive.replication;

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
import apidrive.replication.write.WriteResult;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;

/**
 * Knows which objects clients stored, and searches all disks at once for the pins of their chunks. While the owner of
 * an object has a row for it, each of its chunks has a copy with the pin of the object, however much time passes and
 * whatever clocks show. A chunk may be lost only where faults destroyed its last such copy. In the end no node has a
 * pin that its owner does not know. It tells the {@link Oracle} what is wrong.
 */
final class PinOracle {
    private static final long AT_ONCE_MILLIS = 300_000;

    private static final class Book {
        private final UUID pin;
        private final SimulatedNode owner;
        private final List<Chunk> chunks;
        private final long began;
        private boolean isStored;  // all of it, and no fault has destroyed the last copy of a chunk since

        private Book(UUID pin, SimulatedNode owner, List<Chunk> chunks, long began) {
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
    private final Map<UUID, Book> books = new LinkedHashMap<>();
    private boolean wasLiedTo;
    private long hurtAt = -AT_ONCE_MILLIS;

    PinOracle(World world) {
        this.world = world;
    }

    /** Whether an object contains the chunk, so that clients store it only as part of objects. */
    boolean has(ChunkId id) {
        return books.values().stream().anyMatch(book -> book.has(id));
    }

    // What clients did

    void storing(UUID pin, SimulatedNode owner, List<Chunk> chunks) {
        books.put(pin, new Book(pin, owner, chunks, world.timeline.millis()));
    }

    /** Invariant 1: an acknowledged chunk is on as many disks as the answer says, with its pin. */
    void acknowledged(UUID pin, Chunk chunk, WriteResult stored) {
        Book book = books.get(pin);
        long sound = world.members().stream().filter(node -> node.disk.hasPin(chunk.id(), pin)).count();
        if (!isExcused(book) && sound < stored.holders().size()) {
            fail(book, chunk.id(), "was acknowledged on " + names(stored.holders()) + " and is pinned on " + sound);
        }
    }

    /** All of its chunks are acknowledged, and the owner has recorded it. */
    void kept(UUID pin) {
        Book book = books.get(pin);
        book.isStored = isPinnedBeside(null, book);
        if (book.isStored) {
            world.oracle.count("objects kept");
        } else if (!isExcused(book)) {
            fail(book, book.chunks.get(0).id(), "was kept, and some chunk is pinned nowhere");
        }
    }

    private boolean isExcused(Book book) {
        return wasLiedTo || hurtAt >= book.began;
    }

    // What happened to disks

    /** A node lies: it says that it has chunks and pins that it has not, and that it has released its pins. */
    void nodeLies() {
        wasLiedTo = true;
    }

    /**
     * All that the node has is about to be lost. If a backup replaces it, objects that were deleted since are there
     * again, unless their pins were released before.
     */
    void losing(SimulatedNode node) {
        hurtAt = world.timeline.millis();
        books.values().forEach(book -> book.isStored &= isPinnedBeside(node, book) && !isReleased(book));
    }

    /** The node's copy of the chunk is about to be damaged. */
    void damaging(SimulatedNode node, ChunkId id) {
        hurtAt = world.timeline.millis();
        books.values().stream().filter(book -> book.has(id))
                .forEach(book -> book.isStored &= isPinnedBeside(node, book, id));
    }

    /**
     * The node is about to delete its copy, or to be switched off: another node has the chunk with all pins that keep
     * it.
     */
    void lettingGo(SimulatedNode node, ChunkId id, String what) {
        boolean isExcused = wasLiedTo || hurtAt + AT_ONCE_MILLIS > world.timeline.millis();
        for (Book book : books.values()) {
            if (isKept(book) && book.has(id) && node.disk.hasPin(id, book.pin) && !isPinnedBeside(node, book, id)) {
                if (!isExcused) {
                    fail(book, id, "was " + what + " on " + node + " while no other node has it with this pin");
                }
                book.isStored = false;
            }
        }
    }

    /** As {@link #losing}, of a node that is drained. */
    void switchedOff(SimulatedNode node) {
        books.values().stream().flatMap(book -> book.chunks.stream()).map(Chunk::id).distinct().toList()
                .forEach(id -> lettingGo(node, id, "switched off"));
    }

    // What is so in the end

    /**
     * Whether all of its chunks have to be there. A liar may release its own pins, and an open network keeps none for a
     * node that is gone.
     */
    private boolean isKept(Book book) {
        return book.isStored && isOwned(book) && !book.owner.lied;
    }

    /** Whether its owner has it, or had it until that was gone for good; then only closed networks keep it. */
    private boolean isOwned(Book book) {
        return book.owner.disk.chunks.releases().objects().contains(book.pin)
                && (world.isClosed() || !book.owner.isGone);
    }

    private boolean isReleased(Book book) {
        return world.nodes.stream().anyMatch(node -> node.disk.knowsRelease(book.pin));
    }

    /**
     * Whether the node has a pin that others know to be released, and cannot ask the owner, which is gone or has lost
     * its disk.
     */
    boolean hasMissedRelease(SimulatedNode node) {
        return books.values().stream()
                .anyMatch(book -> isReleased(book) && (book.owner.isGone || !book.owner.disk.knowsRelease(book.pin))
                && book.chunks.stream().anyMatch(chunk -> node.disk.pins(chunk.id()).contains(book.pin)));
    }

    /** What is not as it should be once faults have ended; none in the end. */
    List<String> unsettled() {
        List<String> open = new ArrayList<>();
        books.values().stream().filter(this::isKept)
                .forEach(book -> book.chunks.forEach(chunk -> lacking(book, chunk.id(), open)));
        return open;
    }

    /** Months later: which pins there are although their owners do not know them. */
    List<String> unreleased() {
        List<String> open = new ArrayList<>();
        books.values().stream().filter(this::isOver).forEach(book -> book.chunks.forEach(chunk -> {
            Set<String> pinning = names(node -> node.disk.pins(chunk.id()).contains(book.pin));
            if (!pinning.isEmpty()) {
                open.add(name(book, chunk.id()) + " is deleted and pinned on " + pinning);
            }
        }));
        expected().forEach((chunk, isKept) -> {
            Set<String> keeping = names(node -> node.disk.keeps(chunk.id(), node.instant()));
            if (!isKept && !keeping.isEmpty()) {
                open.add(Oracle.name(chunk.id()) + ", which no object contains, lies on " + keeping);
            }
        });
        return open;
    }

    /** Whether no node may have its pin in the end: a closed network keeps all pins of a node that is gone. */
    private boolean isOver(Book book) {
        return !isOwned(book) && (!book.owner.isGone || !world.isClosed());
    }

    private void lacking(Book book, ChunkId id, List<String> open) {
        List<SimulatedNode> keeping = world.members().stream()
                .filter(node -> node.disk.keeps(id, node.instant())).toList();
        int wanted = keeping.stream().flatMap(node -> node.disk.chunks.held(List.of(id), node.instant()).stream())
                .mapToInt(InventoryEntry::copies).max().orElse(world.copies());
        List<NodeId> holders = world.placement().holders(id, wanted);
        Set<String> lacking = names(node -> holders.contains(node.id) && !node.disk.hasPin(id, book.pin));
        if (!lacking.isEmpty()) {
            open.add(name(book, id) + ", promised, lacks on " + lacking);
        }
        Set<String> strays = names(node -> keeping.contains(node) && !holders.contains(node.id) && !node.isDraining);
        if (!strays.isEmpty()) {
            open.add(name(book, id) + " strays on " + strays);
        }
    }

    /**
     * What clients get months later: true for chunks of kept objects, false for those that only deleted objects
     * contained.
     */
    Map<Chunk, Boolean> expected() {
        Map<Chunk, List<Book>> having = new LinkedHashMap<>();
        books.values().forEach(book -> book.chunks.forEach(chunk ->
                having.computeIfAbsent(chunk, one -> new ArrayList<>()).add(book)));
        Map<Chunk, Boolean> expected = new LinkedHashMap<>();
        having.forEach((chunk, some) -> {
            if (some.stream().anyMatch(this::isKept)) {
                expected.put(chunk, true);
            } else if (some.stream().allMatch(this::isOver) && !hasStrangePin(chunk.id())) {
                expected.put(chunk, false);
            }
        });
        return expected;
    }

    /** Whether a pin was garbled on its way so that no node may release it. */
    private boolean hasStrangePin(ChunkId id) {
        return world.members().stream().flatMap(node -> node.disk.pins(id).stream())
                .anyMatch(pin -> world.owner(pin).isEmpty());
    }

    /**
     * Whether each chunk of the object has a sound copy with the pin on some member but {@code node}; null for all of
     * them.
     */
    private boolean isPinnedBeside(SimulatedNode node, Book book) {
        return book.chunks.stream().allMatch(chunk -> isPinnedBeside(node, book, chunk.id()));
    }

    private boolean isPinnedBeside(SimulatedNode node, Book book, ChunkId id) {
        return world.members().stream().anyMatch(other -> other != node && other.disk.hasPin(id, book.pin));
    }

    private void fail(Book book, ChunkId id, String what) {
        world.oracle.fail(name(book, id) + " " + what);
    }

    private static String name(Book book, ChunkId id) {
        return Oracle.name(id) + " of " + Owners.name(book.pin);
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

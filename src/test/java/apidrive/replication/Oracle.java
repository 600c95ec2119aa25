package apidrive.replication;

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
import apidrive.replication.write.WriteConcern;
import apidrive.replication.write.WriteResult;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;

/**
 * Knows what users were promised, by books of its own, and looks at all disks at once, which no node can. It is the judge of
 * a run: what it finds wrong first is what the run fails with.
 */
final class Oracle {
    /** A store and a change of the block list this close to each other have no order, since either may still be on its way. */
    private static final long AT_ONCE_MILLIS = 300_000;
    private static final int ALL = 10_000;
    private static final Duration SOON = Duration.ofHours(2);

    private enum State { UNCLAIMED, LIVE }

    /** What is known of one chunk. */
    private static final class Book {
        private final Chunk chunk;
        private State state = State.UNCLAIMED;
        private long damaged = -AT_ONCE_MILLIS;
        private long released = -AT_ONCE_MILLIS;
        private int stores;  // begun, acknowledged or not
        private Instant promised = Instant.EPOCH;  // by the last of them
        private int copies;
        private Instant copiesUntil = Instant.EPOCH;  // as long as the lease of the store that wished for so many
        private int credit;  // copies that there have been: so many disks may be lost before it may be
        private Instant until = Instant.EPOCH;  // as a store promised
        private Instant renewedUntil = Instant.EPOCH;  // as a retrieval did: known to one holder for a time
        private Duration gained = Duration.ZERO;
        private long blocked = -AT_ONCE_MILLIS;  // when it was last blocked or unblocked; negative while it never was

        private Book(Chunk chunk) {
            this.chunk = chunk;
        }
    }

    /** When a store began, in {@link Timeline#millis} and by true time, and what clocks had gained until then. */
    record Begun(long at, Instant time, Duration gained) {
    }

    private final World world;
    private final Map<ChunkId, Book> books = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private Duration gained = Duration.ZERO;
    private double fastest = 1;
    private boolean wasLiedTo;
    private String failure;
    private Throwable cause;

    Oracle(World world) {
        this.world = world;
    }

    /** The first thing that went wrong; empty while nothing has. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    Throwable cause() {
        return cause;
    }

    /** What begins now. */
    Begun begun() {
        return new Begun(world.timeline.millis(), world.timeline.time(), gained);
    }

    /** How often things happened. */
    Map<String, Integer> counts() {
        return counts;
    }

    void fail(String what) {
        fail(what, null);
    }

    void fail(String what, Throwable why) {
        if (failure == null) {
            world.timeline.tell("WRONG: " + what);
            failure = what;
            cause = why;
        }
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /**
     * A clock jumped, and runs so fast from now on.
     */
    void clockAdjusted(Duration jump, double rate) {
        gained = jump.isNegative() ? gained : gained.plus(jump);
        fastest = Math.max(fastest, rate);
    }

    /** A node lies: what it confirms need not be so. */
    void nodeLies() {
        wasLiedTo = true;
        world.pins.nodeLies();
    }

    // What users did

    Begun storing(Chunk chunk) {
        Book book = book(chunk);
        book.stores++;
        return begun();
    }

    /**
     * The store that {@code begun} tells of was acknowledged: invariant 1 is checked here. Its lease is promised from then on, for
     * days may pass before the answer does, and clocks jump.
     */
    void acknowledged(Chunk chunk, WriteConcern writeConcern, int promised, WriteResult stored, Begun begun) {
        long at = begun.at();
        count("acknowledged");
        Book book = book(chunk);
        long sound = stored.holders().stream().map(world::node).filter(node -> !node.lied && keeps(node, chunk.id())).count();
        boolean isExcused = wasLiedTo || book.blocked + AT_ONCE_MILLIS > at || lostSince(stored.holders(), at) || book.damaged >= at;
        if (stored.holders().size() < promised || Set.copyOf(stored.holders()).size() != stored.holders().size()) {
            fail(name(chunk.id()) + " was acknowledged on " + names(stored.holders()) + ", promised were " + promised);
        }
        boolean isHandedOver = book.released >= at && copies(chunk.id()) >= stored.holders().size();  // by one that stood in for holders
        if (!isExcused && !isHandedOver && sound < stored.holders().size()) {
            fail(name(chunk.id()) + " was acknowledged on " + names(stored.holders()) + " and lies on " + sound + " of them");
        }
        stored.holders().stream().map(world::node).filter(node -> !node.lied && keeps(node, chunk.id())).forEach(node -> leased(node, chunk.id(), begun));
        if (book.blocked + AT_ONCE_MILLIS > at || isBlockedAnywhere(chunk.id())) {
            book.state = State.UNCLAIMED;
            return;
        }
        if (sound == 0) {
            return;  // who said so lied: what was promised before holds still
        }
        boolean isMoreWished = book.state == State.LIVE && book.copies > writeConcern.copies() && book.copiesUntil.isAfter(world.timeline.time());
        book.copies = isMoreWished ? book.copies : writeConcern.copies();
        book.copiesUntil = isMoreWished ? book.copiesUntil : begun.time().plus(world.lease().lifetime());
        book.credit = book.state == State.LIVE ? Math.max(book.credit, (int) sound) : (int) sound;
        book.state = State.LIVE;
        book.until = begun.time().plus(world.lease().lifetime()).minus(world.lease().step()).minusSeconds(60);
        book.promised = book.until;
        book.renewedUntil = book.until;
        book.gained = begun.gained();
    }

    private void leased(SimulatedNode node, ChunkId id, Begun begun) {
        Duration left = Duration.between(node.instant(), node.disk.chunks.held(List.of(id), node.instant()).get(0).leasedUntil());
        Duration gone = Duration.between(begun.time(), world.timeline.time()).plus(faster(begun.time(), begun.gained()));
        if (left.plus(gone).plusMillis(AT_ONCE_MILLIS).compareTo(world.lease().lifetime().minus(world.lease().step())) < 0) {
            fail(name(id) + " was acknowledged on " + node + " with a lease of " + left);
        }
    }

    /** An administrator changes whether the chunk is blocked: until it is stored again nothing is promised of it. */
    void blocking(Chunk chunk) {
        count("blocked or unblocked");
        Book book = book(chunk);
        book.blocked = world.timeline.millis();
        book.state = State.UNCLAIMED;
    }

    /** The node has the disk of a backup, and may believe that chunks are blocked that were unblocked since. */
    void restored(SimulatedNode node) {
        books.values().stream().filter(book -> node.disk.blocks.isBlocked(book.chunk.id())).forEach(book -> book.state = State.UNCLAIMED);
    }

    /** Invariant 2. */
    void retrieved(Chunk asked, Optional<Chunk> got) {
        count(got.isPresent() ? "retrieved" : "not found");
        if (got.isPresent() && !Arrays.equals(got.get().data(), asked.data())) {
            fail(name(asked.id()) + " was retrieved with other bytes");
        }
    }

    /** A retrieval or renewal at one node, so that the lease goes on there at least. */
    void renewed(Chunk chunk) {
        Book book = book(chunk);
        if (book.state == State.LIVE) {
            book.renewedUntil = world.timeline.time().plus(world.lease().lifetime()).minus(world.lease().step().multipliedBy(2));
        }
    }

    // What happened to disks

    /** All that the node has is about to be lost. */
    void losing(SimulatedNode node) {
        count("disks lost");
        node.lostDiskAt = world.timeline.millis();
        world.pins.losing(node);
        for (ChunkId id : books.keySet()) {
            losing(node, id);
        }
    }

    /** The node's copy of the chunk, if it has one, is about to be lost. */
    void losing(SimulatedNode node, ChunkId id) {
        Book book = books.get(id);
        if (book.state == State.LIVE) {
            book.credit = Math.max(book.credit, Math.min(book.copies, copies(id)));
            book.renewedUntil = book.until;
            if (keeps(node, id)) {
                lostCopy(node, book);
            }
        }
    }

    /** The node's copy is about to be damaged, and nobody will know before it is read. */
    void damaging(SimulatedNode node, ChunkId id) {
        if (world.pins.has(id)) {
            world.pins.damaging(node, id);
            return;
        }
        books.get(id).damaged = world.timeline.millis();
        losing(node, id);
    }

    /** What only that copy knew, a longer lease or more copies wanted, may be lost with it. */
    private void lostCopy(SimulatedNode node, Book book) {
        ChunkId id = book.chunk.id();
        Duration left = Duration.ZERO;
        int copies = 1;
        for (SimulatedNode other : world.members()) {
            if (other != node && keeps(other, id)) {
                InventoryEntry row = other.disk.chunks.held(List.of(id), other.instant()).get(0);
                Duration there = Duration.between(other.instant(), row.leasedUntil());
                left = left.compareTo(there) > 0 ? left : there;
                copies = Math.max(copies, row.copies());
            }
        }
        Instant known = world.timeline.time().plus(left).minusSeconds(60);
        book.until = book.until.isBefore(known) ? book.until : known;
        book.renewedUntil = book.until;
        book.copies = Math.min(book.copies, copies);
        if (--book.credit <= 0) {
            world.timeline.tell(name(id) + " may be lost from now on");
            count("lost with its disks");
            book.state = State.UNCLAIMED;
        }
    }

    /** Invariant 7: a copy is let go of only where all that are wanted lie elsewhere. */
    void released(SimulatedNode node, ChunkId id) {
        count("released");
        if (world.pins.has(id)) {
            world.pins.lettingGo(node, id, "let go");
            return;
        }
        List<InventoryEntry> row = node.disk.chunks.held(List.of(id), node.instant());
        if (!row.isEmpty()) {
            books.get(id).released = world.timeline.millis();
            if (!isOutdated()) {
                enoughElsewhere(node, row.get(0), "let go");
            }
            excuseLies(node, row.get(0));
        }
    }

    /** A drained node is switched off for good, since it said that it may be. */
    void switchedOff(SimulatedNode node) {
        count("drained");
        world.pins.switchedOff(node);
        for (InventoryEntry held : node.disk.sound(node.instant())) {
            if (world.pins.has(held.id())) {
                continue;
            }
            if (!isOutdated()) {
                enoughElsewhere(node, held, "switched off");
            }
            excuseLies(node, held);
        }
    }

    /** Whether some disk was lost of which others may have been told a moment before. */
    private boolean isOutdated() {
        return world.nodes.stream().anyMatch(other -> other.lostDiskAt + AT_ONCE_MILLIS > world.timeline.millis());
    }

    /** Fewer copies than there were are enough where no more are wanted, or where a liar confirmed the others. */
    private void excuseLies(SimulatedNode node, InventoryEntry held) {
        Book book = books.get(held.id());
        if (wasLiedTo) {  // a liar may be the only one who was told how many copies are wanted
            int wanted = world.members().stream().filter(other -> other != node && keeps(other, held.id()))
                    .mapToInt(other -> other.disk.chunks.held(List.of(held.id()), other.instant()).get(0).copies()).max().orElse(1);
            book.copies = Math.min(book.copies, wanted);
        }
        book.credit = Math.min(book.credit, copies(held.id()) - 1);
        if (book.credit <= 0) {
            book.state = State.UNCLAIMED;
        }
    }

    private void enoughElsewhere(SimulatedNode node, InventoryEntry held, String what) {
        long liars = world.nodes.stream().filter(other -> other.isLying || other.lied).count();
        int takers = (int) world.members().stream().filter(other -> other.offersRoom() && other != node
                && other.joined + AT_ONCE_MILLIS < world.timeline.millis()).count();
        int others = copies(held.id()) - (keeps(node, held.id()) ? 1 : 0);
        Book book = books.get(held.id());
        boolean isExcused = book.damaged + AT_ONCE_MILLIS > world.timeline.millis() || book.state != State.LIVE && book.blocked >= 0;
        if (others < Math.min(held.copies(), takers) - liars && !isExcused) {
            fail(name(held.id()) + " was " + what + " on " + node + " while " + others + " of " + held.copies() + " copies lie elsewhere");
        }
    }

    // What is to hold in the end

    /** What is not yet as it is to be once faults have ended; none in the end. */
    List<String> unsettled() {
        List<String> open = new ArrayList<>();
        for (SimulatedNode node : world.members()) {
            long needs = node.disk.heals.backlog(node.instant()).needs();
            boolean isRefused = world.pins.hasMissedRelease(node)  // copies that are offered again and again
                    || !world.isClosed() && books.values().stream().anyMatch(book -> book.blocked >= 0);
            if (needs > 0 && !isRefused) {
                open.add("the heal queue of " + node + " has " + needs + " needs: " + node.disk.heals);
            }
            if (world.isClosed() && !node.disk.blocks.after(ChunkId.LOWEST, ALL).equals(blocks())) {
                open.add("the block list of " + node + " is not that of the others");
            }
            if (node.isDraining && !isRefused) {
                open.add(node + " is not drained yet");
            }
        }
        books.values().forEach(book -> unsettled(book, open));
        return open;
    }

    private void unsettled(Book book, List<String> open) {
        ChunkId id = book.chunk.id();
        if (isBlockedAnywhere(id) || !world.isClosed() && book.blocked >= 0) {
            return;  // in an open network each node has a list of its own
        }
        Map<SimulatedNode, InventoryEntry> rows = new HashMap<>();
        for (SimulatedNode node : world.members()) {
            node.disk.chunks.held(List.of(id), node.instant()).stream().filter(held -> !node.disk.damaged.contains(id))
                    .forEach(held -> rows.put(node, held));
        }
        boolean isPromised = isPromised(book);
        Duration left = rows.entrySet().stream().map(row -> Duration.between(row.getKey().instant(), row.getValue().leasedUntil()))
                .max(Duration::compareTo).orElse(Duration.ZERO);
        if (!isPromised && left.compareTo(SOON) < 0) {
            return;
        }
        int wanted = rows.values().stream().mapToInt(InventoryEntry::copies).max().orElse(0);
        boolean isWished = book.copiesUntil.minus(faster(book)).isAfter(world.timeline.time().plus(SOON));
        if (isPromised && isWished && wanted < book.copies) {
            open.add(name(id) + " is wanted " + wanted + " times only, not " + book.copies);
            wanted = book.copies;
        }
        List<SimulatedNode> holders = world.placement().holders(id, wanted).stream().map(world::node).toList();
        if (isPromised && book.stores == 1 && book.until.equals(book.promised)) {
            Duration least = rows.entrySet().stream().filter(row -> holders.contains(row.getKey()))
                    .map(row -> Duration.between(row.getKey().instant(), row.getValue().leasedUntil())).min(Duration::compareTo).orElse(Duration.ZERO);
            if (world.timeline.time().plus(least).plus(SOON).isBefore(book.until.minus(faster(book)))) {
                open.add(name(id) + " has a lease that ends in " + least + ", promised was " + book.until);
            }
        }
        List<SimulatedNode> lacking = holders.stream().filter(holder -> !rows.containsKey(holder)).toList();
        if (!lacking.isEmpty()) {
            open.add(name(id) + (isPromised ? ", promised" : "") + ", lies on " + names(rows.keySet()) + " and lacks on " + names(lacking));
        }
        List<SimulatedNode> strays = rows.keySet().stream().filter(node -> !holders.contains(node) && !node.isDraining).toList();
        if (!strays.isEmpty()) {
            open.add(name(id) + " lies on " + names(holders) + " and strays on " + names(strays));
        }
    }

    /** What users are to get in the end, wherever they ask: true for what is to be found, false for what is not. */
    Map<Chunk, Boolean> expected() {
        Map<Chunk, Boolean> expected = new HashMap<>();
        books.values().stream().filter(this::isPromised).forEach(book -> expected.put(book.chunk, true));
        books.values().stream().filter(book -> world.isClosed() && isBlockedAnywhere(book.chunk.id()))
                .forEach(book -> expected.put(book.chunk, false));
        return expected;
    }

    private boolean isPromised(Book book) {
        Instant now = world.timeline.time();
        Instant until = book.renewedUntil.isAfter(book.until) ? book.renewedUntil : book.until;
        return book.state == State.LIVE && until.minus(faster(book)).isAfter(now.plus(SOON));
    }

    /** By how much a lease may end sooner than promised, since clocks went faster than time. */
    private Duration faster(Book book) {
        return faster(book.until.minus(world.lease().lifetime()), book.gained);
    }

    /** By how much some clock may have gone further than time since then, when {@code before} was gained. */
    Duration faster(Instant since, Duration before) {
        long millis = Duration.between(since, world.timeline.time()).toMillis();
        return gained.minus(before).plusMillis((long) (millis * (fastest - 1)));
    }

    private boolean isBlockedAnywhere(ChunkId id) {
        return world.members().stream().anyMatch(node -> node.disk.blocks.isBlocked(id));
    }

    /** What every list is to be in the end: of each chunk the entry with the highest version. */
    private List<BlockList.Entry> blocks() {
        BlockList all = new MemoryBlockList();
        world.members().forEach(node -> all.merge(node.disk.blocks.after(ChunkId.LOWEST, ALL), Instant.EPOCH));
        return all.after(ChunkId.LOWEST, ALL);
    }

    private int copies(ChunkId id) {
        return (int) world.members().stream().filter(node -> keeps(node, id)).count();
    }

    private static boolean keeps(SimulatedNode node, ChunkId id) {
        return !node.isGone && node.disk.keeps(id, node.instant());
    }

    private boolean lostSince(List<NodeId> holders, long at) {
        return holders.stream().anyMatch(holder -> world.node(holder).lostDiskAt >= at);
    }

    private Book book(Chunk chunk) {
        return books.computeIfAbsent(chunk.id(), id -> new Book(chunk));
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

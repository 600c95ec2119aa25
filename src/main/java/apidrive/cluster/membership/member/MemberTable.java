package apidrive.cluster.membership.member;

import static apidrive.cluster.membership.member.IdIndex.NONE;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.wire.NodeId;

/**
 * All known nodes, including this one, in less than 300 bytes of heap each. Ages use the clock of
 * {@link apidrive.cluster.membership.swim.Swim}, which stops while this process is paused. Thread-safe; each method
 * holds the lock briefly.
 */
public final class MemberTable {
    /** The maximum number of members in a page. */
    public static final int MAX_PAGE = 1_000;
    /** Limits the heap that an attacker can fill by flooding an open network with identities. */
    public static final int MAX_MEMBERS = 2_000_000;
    private static final NodeId HIGHEST = new NodeId(new UUID(-1, -1));
    private static final long TENTH = 100_000_000;  // the unit of ages, a tenth of a second, in nanoseconds

    private final IdIndex index = new IdIndex();
    private final MemberColumns columns = new MemberColumns();
    private final MemberDigests digests = new MemberDigests();
    private final int[] counts = new int[ObservedState.values().length];
    private final int healDelay;
    private final int forgetAfter;
    private BiConsumer<NodeId, Supplier<Optional<Member>>> listener = (id, member) -> { };
    private int now;
    private int left;
    private long version;
    private long revision;

    /**
     * Creates an empty table.
     *
     * @param healDelay how long a dead member stays in the placement
     * @param forgetAfter how long a dead or departed member stays listed; it then remains as a tombstone for the same
     *                    time
     */
    public MemberTable(Duration healDelay, Duration forgetAfter) {
        this.healDelay = tenths(healDelay);
        this.forgetAfter = tenths(forgetAfter);
    }

    /**
     * Restores a saved member without verifying it again. Call this before creating
     * {@link apidrive.cluster.membership.swim.Swim}. Suspects are restored as alive, because their accusers are not
     * saved.
     */
    public synchronized void restore(byte[] announcement, ObservedState observed, Duration since) {
        put(Announcement.of(announcement), observed == ObservedState.SUSPECT ? ObservedState.ALIVE : observed, since);
    }

    /**
     * Sets the listener for changes that should be saved; the member is empty once it is removed. The listener runs
     * with the table's lock held, so it should only record the id.
     */
    public synchronized void onChange(BiConsumer<NodeId, Optional<Member>> listener) {
        this.listener = (id, member) -> listener.accept(id, member.get());
    }

    /** Returns the member; empty if it is unknown or forgotten. */
    public synchronized Optional<Member> find(NodeId id) {
        int slot = index.find(id);
        return slot == NONE || columns.observed(slot) == ObservedState.FORGOTTEN ? Optional.empty()
                : Optional.of(member(slot));
    }

    /**
     * Returns at most {@code limit} members (capped at {@link #MAX_PAGE}) with ids above {@code after}, in ascending
     * order. Skips forgotten members.
     */
    public synchronized List<Member> page(NodeId after, int limit) {
        List<Member> page = new ArrayList<>();
        int wanted = Math.min(limit, MAX_PAGE);
        int[] slots = index.between(after, HIGHEST, wanted);
        while (slots.length > 0) {
            Arrays.stream(slots).filter(slot -> columns.observed(slot) != ObservedState.FORGOTTEN)
                    .forEach(slot -> page.add(member(slot)));
            slots = index.between(index.id(slots[slots.length - 1]), HIGHEST, wanted - page.size());
        }
        return page;
    }

    /** Returns all members, which it reads page by page. */
    public Stream<Member> all() {
        return Stream.iterate(page(NodeId.LOWEST, MAX_PAGE), page -> !page.isEmpty(),
                page -> page(page.getLast().id(), MAX_PAGE)).flatMap(List::stream);
    }

    /** The number of members that are not forgotten. */
    public synchronized int size() {
        return index.size() - count(ObservedState.FORGOTTEN);
    }

    /** The number of members in this state. */
    public synchronized int count(ObservedState observed) {
        return counts[observed.ordinal()];
    }

    /** How long until the first of the dead members leaves the placement; empty while no dead member is in it. */
    public synchronized Optional<Duration> untilReplaced() {
        return deadInPlacement().map(slot -> Math.max(0, healDelay - (now - columns.since(slot)))).min().stream()
                .mapToObj(left -> Duration.ofNanos(left * TENTH)).findFirst();
    }

    /** The sum of {@link LoadReport#lacking} over the latest reports of all reachable peers. */
    public synchronized double lacking() {
        return occupiedSlots().filter(slot -> columns.isReachable(slot) && columns.hasLoadReport(slot))
                .mapToDouble(slot -> columns.loadReport(slot).lacking()).sum();
    }

    /**
     * Whether every reachable peer's load report arrived at least {@code delay} after the most recent death of a
     * member that is still in the placement.
     */
    public synchronized boolean allReportedSinceDeath(Duration delay) {
        OptionalInt death = deadInPlacement().map(columns::since).max();
        return death.isEmpty()
                || occupiedSlots().filter(slot -> columns.isReachable(slot) && columns.hasLoadReport(slot))
                        .allMatch(slot -> columns.heard(slot) - death.getAsInt() >= tenths(delay));
    }

    /** Increases whenever the set of placed members or one of their profiles changes. */
    public synchronized long version() {
        return version;
    }

    /** Increases with every change except load reports; used as the ETag of the list. */
    public synchronized long revision() {
        return revision;
    }

    /** Forgets a member that is dead or has left; returns false for any other. Peers learn of it through exchanges. */
    public synchronized boolean forget(NodeId id) {
        int slot = index.find(id);
        if (slot == NONE || !isForgettable(slot)) {
            return false;
        }
        setState(slot, ObservedState.FORGOTTEN);
        return true;
    }

    /** Forgets a dead or departed member that a peer has forgotten, unless it is still in the placement. */
    public synchronized void forgetIfUnplaced(NodeId id) {
        int slot = index.find(id);
        if (slot != NONE && !columns.isPlaced(slot)) {
            forget(id);
        }
    }

    /** Sets the current time, from which ages are computed. */
    public synchronized void advance(long nanos) {
        now = (int) (nanos / TENTH);
    }

    /** Stores an announcement and marks its node alive; returns false if it is not newer or the table is full. */
    public synchronized boolean putAlive(Announcement announcement) {
        boolean stored = put(announcement, ObservedState.ALIVE, Duration.ZERO);
        if (stored) {
            columns.heard(index.find(announcement.id()), now);
        }
        return stored;
    }

    /**
     * Stores an announcement with an observed state and its age; returns false if it is not newer or the table is
     * full. A node that has left is never marked dead or suspect.
     */
    public synchronized boolean put(Announcement announcement, ObservedState observed, Duration since) {
        int slot = index.find(announcement.id());
        boolean isNew = slot == NONE;
        if (isNew ? index.size() == MAX_MEMBERS : announcement.sequence() <= columns.sequence(slot)) {
            return false;
        }
        Profile profile = announcement.profile();
        boolean leaves = profile.declared() == AnnouncedState.LEFT;
        ObservedState state = leaves && observed != ObservedState.FORGOTTEN ? ObservedState.ALIVE : observed;
        boolean sameProfile = !isNew && announcement(slot).profile().equals(profile);
        boolean sameState = !isNew && columns.observed(slot) == state && columns.hasLeft(slot) == leaves;
        if (isNew) {
            slot = index.add(announcement.id());
            columns.grow(index.capacity());
        } else {
            tally(slot, -1);
        }
        if (!isNew && !sameProfile && !url(slot).equals(profile.url())) {
            columns.clearLoadReport(slot);  // it has not answered at the new URL
        }
        columns.announcement(slot, announcement);
        columns.observed(slot, state);
        if (!sameState) {
            columns.since(slot, now - tenths(since));
        }
        tally(slot, 1);
        afterChange(slot, profile, sameProfile);
        return true;
    }

    /** Sets the observed state of a known member. */
    public synchronized void observe(NodeId id, ObservedState observed) {
        setState(index.find(id), observed);
    }

    /** Records a direct answer from the node, with its load report. */
    public synchronized void recordLoad(NodeId id, LoadReport loadReport) {
        int slot = index.find(id);
        if (slot != NONE) {
            columns.heard(slot, now);
            columns.loadReport(slot, loadReport);
        }
    }

    /** The newest sequence stored for a node, forgotten or not; -1 when it is unknown. */
    public synchronized long sequence(NodeId id) {
        int slot = index.find(id);
        return slot == NONE ? -1 : columns.sequence(slot);
    }

    /** A node's observed state; FORGOTTEN if it is unknown. */
    public synchronized ObservedState observed(NodeId id) {
        int slot = index.find(id);
        return slot == NONE ? ObservedState.FORGOTTEN : columns.observed(slot);
    }

    /** Whether a node is {@link Member#reachable() reachable}. */
    public synchronized boolean reachable(NodeId id) {
        int slot = index.find(id);
        return slot != NONE && columns.isReachable(slot);
    }

    /** The number of reachable members, including this node. */
    public synchronized int reachable() {
        return count(ObservedState.ALIVE) + count(ObservedState.SUSPECT) - left;
    }

    /** The number of slots for {@link #reachableAt} and {@link #deadAt}; each member is in exactly one. */
    public synchronized int slots() {
        return index.slots();
    }

    /** The member in this slot if it is reachable. */
    public synchronized Optional<NodeId> reachableAt(int slot) {
        return slot < index.slots() && columns.isReachable(slot) ? Optional.of(index.id(slot)) : Optional.empty();
    }

    /** The member in this slot if it is dead. */
    public synchronized Optional<NodeId> deadAt(int slot) {
        return slot < index.slots() && columns.isOccupied(slot) && columns.observed(slot) == ObservedState.DEAD
                ? Optional.of(index.id(slot)) : Optional.empty();
    }

    /** A node's entry for an exchange, forgotten or not; empty when it is unknown. */
    public synchronized Optional<MemberEntry> entry(NodeId id) {
        int slot = index.find(id);
        return slot == NONE ? Optional.empty() : Optional.of(entry(slot));
    }

    /** Up to {@code limit} entries with ids in ({@code after}, {@code last}], ascending, including forgotten ones. */
    public synchronized List<MemberEntry> entries(NodeId after, NodeId last, int limit) {
        return Arrays.stream(index.between(after, last, limit)).mapToObj(this::entry).toList();
    }

    /** The digests of the 256 ranges of ids, a copy. */
    public synchronized long[] digests() {
        return digests.all();
    }

    /** Applies the timeouts: removes dead members from the placement, later forgets them, and finally drops them. */
    public synchronized void sweep() {
        if (count(ObservedState.DEAD) + count(ObservedState.FORGOTTEN) + left == 0) {
            return;
        }
        for (int slot = 0; slot < index.slots(); slot++) {
            if (columns.isOccupied(slot) && !columns.isReachable(slot)) {
                sweep(slot, now - columns.since(slot));
            }
        }
    }

    /**
     * Forgets dead members whose URL now belongs to {@code self}, or to a peer that has answered: a machine that has
     * lost its disk returns under a new id, and its old copies are not worth waiting for. Parses all announcements,
     * and so does nothing in a table of more than {@link #MAX_PAGE} members.
     */
    public synchronized void forgetReplaced(NodeId self) {
        if (index.size() > MAX_PAGE || count(ObservedState.DEAD) == 0) {
            return;
        }
        int own = index.find(self);
        Set<URI> inUse = occupiedSlots()
                .filter(slot -> slot == own || columns.isReachable(slot) && columns.hasLoadReport(slot))
                .mapToObj(this::url).collect(Collectors.toSet());
        occupiedSlots().filter(slot -> columns.observed(slot) == ObservedState.DEAD && inUse.contains(url(slot)))
                .forEach(slot -> setState(slot, ObservedState.FORGOTTEN));
    }

    private void sweep(int slot, int age) {
        if (age > forgetAfter && columns.observed(slot) == ObservedState.FORGOTTEN) {
            tally(slot, -1);
            listener.accept(index.id(slot), Optional::empty);
            columns.clear(slot);
            index.remove(slot);
        } else if (age > forgetAfter) {
            setState(slot, ObservedState.FORGOTTEN);
        } else if (age > healDelay && columns.isPlaced(slot)) {
            afterChange(slot, announcement(slot).profile(), true);
        }
    }

    private boolean isForgettable(int slot) {
        return switch (columns.observed(slot)) {
            case DEAD -> true;
            case ALIVE, SUSPECT -> columns.hasLeft(slot);
            case FORGOTTEN -> false;
        };
    }

    private void setState(int slot, ObservedState observed) {
        tally(slot, -1);
        columns.observed(slot, observed);
        columns.since(slot, now);
        tally(slot, 1);
        afterChange(slot, announcement(slot).profile(), true);
    }

    /** Recomputes whether a member is placed, and notifies the listener. */
    private void afterChange(int slot, Profile profile, boolean sameProfile) {
        boolean placed = profile.offersRoom() && switch (columns.observed(slot)) {
            case ALIVE, SUSPECT -> true;
            case DEAD -> now - columns.since(slot) <= healDelay;
            case FORGOTTEN -> false;
        };
        if (placed != columns.isPlaced(slot) || placed && !sameProfile) {
            version++;
        }
        columns.placed(slot, placed);
        revision++;
        listener.accept(index.id(slot), () -> Optional.of(member(slot)));
    }

    /** Adds the member to the counts and digests (1), or removes it (-1). */
    private void tally(int slot, int delta) {
        ObservedState observed = columns.observed(slot);
        counts[observed.ordinal()] += delta;
        left += columns.hasLeft(slot) && observed != ObservedState.FORGOTTEN ? delta : 0;
        digests.toggle(index.id(slot), columns.sequence(slot), observed);
    }

    private IntStream deadInPlacement() {
        return occupiedSlots().filter(slot -> columns.observed(slot) == ObservedState.DEAD && columns.isPlaced(slot));
    }

    private IntStream occupiedSlots() {
        return IntStream.range(0, index.slots()).filter(columns::isOccupied);
    }

    private Member member(int slot) {
        return new Member(announcement(slot), columns.observed(slot), age(columns.since(slot)),
                columns.isHeard(slot) ? Optional.of(age(columns.heard(slot))) : Optional.empty(),
                columns.hasLoadReport(slot) ? Optional.of(columns.loadReport(slot)) : Optional.empty(),
                columns.isPlaced(slot));
    }

    private MemberEntry entry(int slot) {
        return new MemberEntry(announcement(slot), columns.observed(slot), age(columns.since(slot)));
    }

    private Announcement announcement(int slot) {
        return Announcement.wrap(columns.packed(slot), index.id(slot));
    }

    private URI url(int slot) {
        return announcement(slot).profile().url();
    }

    private Duration age(int then) {
        return Duration.ofNanos(Math.max(0, now - then) * TENTH);
    }

    private static int tenths(Duration duration) {
        return (int) Math.min(Integer.MAX_VALUE / 2, duration.toMillis() / 100);
    }
}

package apidrive.cluster.membership.swim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.common.wire.NodeId;

/**
 * Applies rumours to the member table and queues them for spreading. A newer announcement overrides every rumour about
 * an older one; otherwise dead overrides suspect, and suspect overrides alive (SWIM §4.2). Not thread-safe:
 * {@link Swim} holds the lock.
 */
final class Gossip {
    /** Limits both the announcements waiting for {@link Swim#admitPending} and the queue of priority probes. */
    private static final int MAX_WAITING = 1_024;

    private final SwimSettings settings;
    private final LocalMember self;
    private final MemberTable table;
    private final RejectionCounts rejections;
    private final LocalHealth health;
    private final Rumours rumours = new Rumours();
    private final Map<NodeId, Suspicion> suspicions = new HashMap<>();
    private final Set<Announcement> waiting = new LinkedHashSet<>();
    /** Members to probe out of turn; the value is true if a peer already considers the member dead. */
    private final Map<NodeId, Boolean> priorityProbes = new LinkedHashMap<>();
    private long mayRefuteAt;
    private boolean isRefutationPending;

    Gossip(SwimSettings settings, LocalMember self, MemberTable table, RejectionCounts rejections,
            LocalHealth health) {
        this.settings = settings;
        this.self = self;
        this.table = table;
        this.rejections = rejections;
        this.health = health;
        announceSelf();
    }

    void receive(List<Rumour> received, long now) {
        received.forEach(rumour -> receive(rumour, now));
    }

    private void receive(Rumour rumour, long now) {
        boolean isAboutSelf = rumour.about().equals(self.id());
        long known = isAboutSelf ? self.sequence() : table.sequence(rumour.about());
        if (rumour.sequence() < known) {
            rejections.count(RejectionReason.OLDER_SEQUENCE);
        } else if (rumour instanceof Rumour.Announced announced) {
            if (rumour.sequence() > known && waiting.size() < MAX_WAITING) {
                waiting.add(announced.announcement());
            }
        } else if (known < 0 || rumour.sequence() > known) {
            rejections.count(RejectionReason.UNKNOWN_NODE);
        } else if (isAboutSelf) {
            refute(now);
        } else if (rumour instanceof Rumour.Suspected suspected) {
            suspect(rumour.about(), known, suspected.by(), now);
        } else {
            markDead(rumour);
        }
    }

    /** Reacts to a row of a peer's list, if it has the same sequence as the local one. */
    void compare(NodeId id, long sequence, ObservedState theirs, long now) {
        if (id.equals(self.id())) {
            if (sequence == self.sequence() && theirs != ObservedState.ALIVE) {
                refute(now);
            }
        } else if (sequence == table.sequence(id) && theirs.compareTo(ObservedState.DEAD) >= 0) {
            if (table.reachable(id)) {
                probeSoon(id, true);
            } else if (theirs == ObservedState.FORGOTTEN) {
                table.forgetIfUnplaced(id);
            }
        }
    }

    /** Stores an admitted announcement, and gossips it if {@code spread} is set. */
    void accept(Announcement announcement, boolean spread) {
        NodeId id = announcement.id();
        if (id.equals(self.id())) {
            reconcileSelf(announcement);
        } else if (table.putAlive(announcement)) {
            suspicions.remove(id);
            if (spread) {
                rumours.add(new Rumour.Announced(announcement));
            }
        } else if (announcement.sequence() > table.sequence(id)) {
            rejections.count(RejectionReason.TABLE_FULL);
        }
    }

    /**
     * Merges an entry of a peer's list. If the entry says dead but the member is reachable here, it is probed first.
     */
    void learn(MemberEntry entry, boolean spread) {
        Announcement announcement = entry.announcement();
        NodeId id = announcement.id();
        if (entry.observed() != ObservedState.DEAD || id.equals(self.id())) {
            accept(announcement, spread);
        } else if (table.reachable(id)) {
            accept(announcement, spread);
            probeSoon(id, true);
        } else {
            table.put(announcement, ObservedState.DEAD, entry.since());
        }
    }

    /** Suspects a member after this node's own probe failed. */
    void accuse(NodeId id, long sequence, long now) {
        if (table.sequence(id) == sequence) {
            suspect(id, sequence, self.id(), now);
        }
    }

    /** Announces {@code profile} with a new sequence. */
    void announce(Profile profile) {
        self.supersede(profile, 0);
        announceSelf();
    }

    /** Sends a postponed refutation, and declares dead the suspects whose time has expired. */
    void tick(long now) {
        if (isRefutationPending) {
            refute(now);
        }
        List<NodeId> expired = new ArrayList<>();
        suspicions.forEach((id, suspicion) -> {
            if (suspicion.deadline() <= now) {
                expired.add(id);
            }
        });
        expired.stream().sorted().forEach(id -> markDead(new Rumour.Died(id, table.sequence(id), self.id())));
    }

    /** When {@link #tick} has something to do next. */
    long due() {
        return suspicions.values().stream().mapToLong(Suspicion::deadline).min().orElse(Long.MAX_VALUE);
    }

    /** Removes and returns the announcements that wait to be admitted. */
    List<Announcement> drainWaiting() {
        List<Announcement> drained = List.copyOf(waiting);
        waiting.clear();
        return drained;
    }

    /**
     * Removes and returns the next priority probe, if any. If a peer considers the member dead, the ping says so. The
     * member can then refute it, and the refutation reaches all other nodes.
     */
    Optional<PriorityProbe> pollPriorityProbe() {
        while (!priorityProbes.isEmpty()) {
            Map.Entry<NodeId, Boolean> first = priorityProbes.entrySet().iterator().next();
            NodeId id = first.getKey();
            boolean reportedDead = first.getValue();
            priorityProbes.remove(id);
            if (table.reachable(id)) {
                return Optional.of(new PriorityProbe(id, reportedDead
                        ? List.of(new Rumour.Died(id, table.sequence(id), self.id())) : warning(id)));
            }
        }
        return Optional.empty();
    }

    /** Queues a member to be probed out of turn, unless it is this node. */
    void probeSoon(NodeId id, boolean reportedDead) {
        if (priorityProbes.size() < MAX_WAITING && !id.equals(self.id())) {
            priorityProbes.merge(id, reportedDead, Boolean::logicalOr);
        }
    }

    /** The rumours to piggyback on a message, starting with {@code first}. */
    List<Rumour> rumoursToSend(List<Rumour> first) {
        int bytes = first.stream().mapToInt(MessageCodec::size).sum();
        List<Rumour> news = new ArrayList<>(first);
        news.addAll(rumours.select(settings.rumourBytes() - bytes,
                settings.retransmissions() * (Integer.SIZE - Integer.numberOfLeadingZeros(table.reachable()))));
        return news;
    }

    /** The rumour that warns a node that it is suspect or dead: Lifeguard's buddy system (§IV.C). */
    List<Rumour> warning(NodeId id) {
        return switch (table.observed(id)) {
            case SUSPECT -> List.of(new Rumour.Suspected(id, table.sequence(id), self.id()));
            case DEAD -> List.of(new Rumour.Died(id, table.sequence(id), self.id()));
            case ALIVE, FORGOTTEN -> List.of();
        };
    }

    private void suspect(NodeId id, long sequence, NodeId by, long now) {
        if (!table.reachable(id)) {
            return;
        }
        Suspicion suspicion = suspicions.get(id);
        if (suspicion == null) {
            table.observe(id, ObservedState.SUSPECT);
            long shortest = (long) (settings.suspicionMultiplier() * Math.max(1, Math.log10(table.reachable()))
                    * settings.period().toNanos());
            suspicions.put(id, new Suspicion(by, now, shortest, settings.maxSuspicionMultiplier() * shortest,
                    Math.min(settings.confirmations(), table.reachable() - 2)));
        } else if (!table.reachable(by) || !suspicion.confirm(by)) {
            return;
        }
        rumours.add(new Rumour.Suspected(id, sequence, by));
    }

    private void markDead(Rumour rumour) {
        if (table.reachable(rumour.about())) {
            suspicions.remove(rumour.about());
            table.observe(rumour.about(), ObservedState.DEAD);
            rumours.add(rumour);
        }
    }

    /**
     * Refutes an accusation with a newer announcement, at most once per period so that a liar cannot cause a flood.
     */
    private void refute(long now) {
        isRefutationPending = now < mayRefuteAt;
        if (!isRefutationPending) {
            mayRefuteAt = now + settings.period().toNanos();
            health.worsen(1);
            announce(self.announcement().profile());
        }
    }

    /** Handles this node's own announcement, which may predate a restore or come from another of its processes. */
    private void reconcileSelf(Announcement newer) {
        if (newer.sequence() > self.sequence()) {
            if (newer.profile().equals(self.announcement().profile())) {
                self.adopt(newer);
                table.putAlive(newer);
            } else {
                self.supersede(self.announcement().profile(), newer.sequence());
                announceSelf();
            }
        }
    }

    private void announceSelf() {
        isRefutationPending = false;
        if (table.putAlive(self.announcement())) {
            rumours.add(new Rumour.Announced(self.announcement()));
        }
    }

    /** A member to probe out of turn, and the rumours about it that the ping carries first. */
    record PriorityProbe(NodeId id, List<Rumour> first) {
    }
}

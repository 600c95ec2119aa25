package apidrive.cluster.membership.swim;

import java.util.Optional;
import java.util.function.Consumer;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.Profile;
import apidrive.common.wire.NodeId;

/** This node's key and newest announcement. Not thread-safe: {@link Swim} holds the lock. */
public final class LocalMember {
    private final NodeKey key;
    private final String network;
    private final Consumer<Announcement> persist;
    private Announcement announcement;

    /**
     * Reuses this node's announcement in {@code table} if it has the same profile and is not older than
     * {@code lastSequence}, so that a restart causes no gossip. Otherwise signs one with a higher sequence than both.
     *
     * @param lastSequence the highest sequence saved; 0 if there is none
     * @param persist receives every new announcement before it is sent; may run with Swim's lock held
     */
    public LocalMember(NodeKey key, String network, Profile profile, long lastSequence, MemberTable table,
         Consumer<Announcement> persist) {
        this.key = key;
        this.network = network;
        this.persist = persist;
        Optional<Announcement> restored = table.entry(key.id()).map(MemberEntry::announcement);
        long last = Math.max(lastSequence, restored.map(Announcement::sequence).orElse(0L));
        announcement = restored.filter(previous -> previous.sequence() == last && previous.profile().equals(profile))
                .orElseGet(() -> sign(profile, last + 1));
    }

    NodeId id() {
        return key.id();
    }

    Announcement announcement() {
        return announcement;
    }

    long sequence() {
        return announcement.sequence();
    }

    /** Announces {@code profile} with a sequence above both the current one and {@code sequence}. */
    Announcement supersede(Profile profile, long sequence) {
        return sign(profile, Math.max(sequence, announcement.sequence()) + 1);
    }

    /** Adopts an announcement that this node made before a restore, or in another process on the same database. */
    void adopt(Announcement newer) {
        announcement = newer;
        persist.accept(newer);
    }

    private Announcement sign(Profile profile, long sequence) {
        announcement = Announcement.sign(key, network, profile, sequence);
        persist.accept(announcement);
        return announcement;
    }
}

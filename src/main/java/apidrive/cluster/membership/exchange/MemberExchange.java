package apidrive.cluster.membership.exchange;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.AnnouncementPolicy;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberDigests;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberSummary;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeIdRange;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.cluster.membership.swim.Swim;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/**
 * Compares the whole member list with a peer and repairs differences in both directions. A new node joins the same
 * way. Each side verifies the entries it receives. The answering side has no state between requests. Thread-safe.
 */
public final class MemberExchange {
    /** The maximum size of a request or answer; callers must not read more. */
    public static final int MAX_BYTES = 1 << 20;
    static final int FORMAT = 1;
    /** Asks whether the lists are the same. */
    static final int GREET = 1;
    /** Asks for the digests of the subranges of some ranges. */
    static final int SPLIT = 2;
    /** Sends all rows of some ranges; the answer lists the differences. */
    static final int ROWS = 3;
    /** Sends the entries that the peer asked for. */
    static final int GIVE = 4;
    /** Asks for a page of the whole list. */
    static final int PAGE = 5;
    /** The maximum number of rows in a request. */
    static final int MAX_ROWS = 4_096;
    /** The maximum number of ranges to split in a request; each costs 2 KiB of digests. */
    static final int MAX_SPLIT = 16;
    private static final NodeId HIGHEST = new NodeIdRange(1, MemberDigests.RANGES - 1).last();

    private final Swim swim;
    private final MemberTable table;
    private final AnnouncementPolicy policy;
    private final RejectionCounts rejections;

    public MemberExchange(Swim swim, MemberTable table, AnnouncementPolicy policy, RejectionCounts rejections) {
        this.swim = swim;
        this.table = table;
        this.policy = policy;
        this.rejections = rejections;
    }

    /**
     * Picks the peer for the next {@link apidrive.cluster.membership.swim.SwimSettings#exchange periodic exchange};
     * empty if none is known. Sometimes picks a dead one, so that the halves of a split network find each other again.
     */
    public Optional<Member> partner() {
        return swim.partner().flatMap(table::find);
    }

    /** Starts a conversation with a peer or a seed. */
    public Conversation begin() {
        return new MemberListComparison(this, swim, table);
    }

    /**
     * Answers a request in a peer's conversation. May block on DNS. Throws MALFORMED, or FORBIDDEN if the peer's
     * announcement is rejected.
     */
    public byte[] answer(byte[] request, long nanos) {
        try {
            Unpacker in = unpacker(request);
            return switch (in.get8()) {
                case GREET -> answerGreet(in, nanos);
                case SPLIT -> answerSplit(in);
                case ROWS -> answerRows(in, nanos);
                case GIVE -> answerGive(in, nanos);
                case PAGE -> answerPage(in.getId());
                default -> throw MALFORMED.because("unknown kind of exchange request");
            };
        } catch (ProblemException e) {
            if (e.problem() == MALFORMED) {
                rejections.count(RejectionReason.MALFORMED);
            }
            throw e;
        }
    }

    /**
     * The calling side of an exchange. Send each request and pass in its answer until no request is left. Stop at the
     * first failure; entries received so far remain in the table. Not thread-safe.
     */
    public interface Conversation {
        /** The next request, at most {@link #MAX_BYTES}; empty when the exchange is complete. */
        Optional<byte[]> request();

        /**
         * Processes the answer to the last request. May block on DNS. Throws MALFORMED, or FORBIDDEN if the peer's
         * announcement is rejected.
         */
        void receive(byte[] answer, long nanos);

        /** The peer's announcement; empty before the first answer. */
        Optional<Announcement> partner();
    }

    static Unpacker unpacker(byte[] body) {
        Unpacker in = Unpacker.bounded(body, MAX_BYTES);
        if (in.get8() != FORMAT) {
            throw MALFORMED.because("the exchange does not have format " + FORMAT);
        }
        return in;
    }

    static Packer newRequest(int kind) {
        return new Packer().put8(FORMAT).put8(kind);
    }

    static void pack(List<MemberSummary> rows, Packer out) {
        out.putCount(rows.size());
        rows.forEach(row -> out.putId(row.id()).putCount(row.sequence()).put8(row.observed().ordinal()));
    }

    static List<MemberSummary> rows(Unpacker in) {
        int count = in.getCount(2 * MAX_ROWS);
        List<MemberSummary> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rows.add(new MemberSummary(in.getId(), in.getCount(), in.getOneOf(ObservedState.values())));
        }
        return rows;
    }

    /** Reads and admits the peer's announcement; throws FORBIDDEN if it is rejected. */
    Announcement admitPeer(Unpacker in, long nanos) {
        Announcement other = Announcement.of(in.getBytes(Announcement.MAX_BYTES));
        if (other.sequence() > table.sequence(other.id())) {
            Announcement admitted = policy.admit(other)
                    .orElseThrow(() -> FORBIDDEN.because("the announcement of " + other.id() + " is refused"));
            swim.learn(List.of(new MemberEntry(admitted, ObservedState.ALIVE, Duration.ZERO)), true, nanos);
        }
        return other;
    }

    /** Verifies the entries that are new and adds them to the table. */
    void learn(List<MemberEntry> entries, boolean spread, long nanos) {
        List<MemberEntry> admitted = new ArrayList<>();
        for (MemberEntry entry : entries) {
            if (entry.announcement().sequence() > table.sequence(entry.announcement().id())) {
                policy.admit(entry.announcement()).ifPresent(announcement ->
                        admitted.add(new MemberEntry(announcement, entry.observed(), entry.since())));
            }
        }
        swim.learn(admitted, spread, nanos);
    }

    private byte[] answerGreet(Unpacker in, long nanos) {
        admitPeer(in, nanos);
        in.getCount();
        long[] digests = table.digests();
        Packer out = new Packer().put8(FORMAT).putBytes(swim.self().packed()).putCount(table.size());
        if (in.get64() == MemberDigests.root(digests)) {
            return out.put8(0).toBytes();
        }
        out.put8(1);
        for (long digest : digests) {
            out.put64(digest);
        }
        return out.toBytes();
    }

    private byte[] answerSplit(Unpacker in) {
        int count = in.getCount(MAX_SPLIT);
        Packer out = new Packer().put8(FORMAT);
        for (int i = 0; i < count; i++) {
            for (long digest : MemberDigests.subranges(entries(new NodeIdRange(1, in.get8()), Integer.MAX_VALUE))) {
                out.put64(digest);
            }
        }
        return out.toBytes();
    }

    private byte[] answerRows(Unpacker in, long nanos) {
        List<NodeIdRange> ranges = ranges(in);
        List<MemberSummary> theirs = rows(in);
        Map<NodeId, MemberSummary> missing = new HashMap<>();
        theirs.forEach(row -> missing.put(row.id(), row));
        List<MemberSummary> differing = new ArrayList<>();
        List<MemberEntry> newer = new ArrayList<>();
        int budget = 2 * MAX_ROWS;
        for (NodeIdRange range : ranges) {
            List<MemberEntry> mine = entries(range, budget);
            budget -= mine.size();
            for (MemberEntry entry : mine) {
                MemberSummary own = MemberSummary.of(entry);
                MemberSummary row = missing.get(own.id());
                if (row != null && row.sequence() <= own.sequence()) {
                    missing.remove(own.id());
                }
                boolean peerLacksIt = row == null && own.observed() != ObservedState.FORGOTTEN;
                boolean peerHasOlder = row != null && row.sequence() < own.sequence();
                if (peerLacksIt || peerHasOlder) {
                    newer.add(entry);
                } else if (row != null && row.sequence() == own.sequence() && row.observed() != own.observed()) {
                    differing.add(own);
                }
            }
        }
        swim.compare(theirs, nanos);
        Packer out = new Packer().put8(FORMAT);
        pack(differing, out);
        List<NodeId> wanted = missing.values().stream().filter(row -> row.observed() != ObservedState.FORGOTTEN)
                .map(MemberSummary::id).sorted().toList();
        out.putCount(wanted.size());
        wanted.forEach(out::putId);
        MemberPageCodec.pack(MemberPageCodec.fitting(newer), out);
        return out.toBytes();
    }

    private byte[] answerGive(Unpacker in, long nanos) {
        learn(MemberPageCodec.unpack(in), true, nanos);
        return new byte[] {FORMAT};
    }

    private byte[] answerPage(NodeId after) {
        List<MemberEntry> entries =
                MemberPageCodec.fitting(table.entries(after, HIGHEST, MemberPageCodec.MAX_ENTRIES));
        NodeId last = entries.isEmpty() ? HIGHEST : entries.get(entries.size() - 1).announcement().id();
        Packer out = new Packer().put8(FORMAT).putId(last);
        List<MemberEntry> listed =
                entries.stream().filter(entry -> entry.observed() != ObservedState.FORGOTTEN).toList();
        MemberPageCodec.pack(listed, out);
        return out.toBytes();
    }

    private List<MemberEntry> entries(NodeIdRange range, int limit) {
        return table.entries(range.after(), range.last(), limit);
    }

    private static List<NodeIdRange> ranges(Unpacker in) {
        int bytes = in.getCount(2);
        int count = in.getCount(MAX_ROWS);
        List<NodeIdRange> ranges = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ranges.add(new NodeIdRange(bytes, in.getCount(bytes == 1 ? 0xFF : 0xFFFF)));
        }
        return ranges;
    }
}

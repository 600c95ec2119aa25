package apidrive.cluster.membership.exchange;

import static apidrive.cluster.membership.exchange.ExchangeFormat.FORMAT;
import static apidrive.cluster.membership.exchange.ExchangeFormat.GIVE;
import static apidrive.cluster.membership.exchange.ExchangeFormat.GREET;
import static apidrive.cluster.membership.exchange.ExchangeFormat.MAX_ROWS;
import static apidrive.cluster.membership.exchange.ExchangeFormat.MAX_SPLIT;
import static apidrive.cluster.membership.exchange.ExchangeFormat.PAGE;
import static apidrive.cluster.membership.exchange.ExchangeFormat.ROWS;
import static apidrive.cluster.membership.exchange.ExchangeFormat.SPLIT;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    private static final NodeId HIGHEST = new NodeIdRange(1, MemberDigests.RANGES - 1).last();

    private final Swim swim;
    private final MemberTable table;
    private final MemberAdmission admission;
    private final RejectionCounts rejections;

    public MemberExchange(Swim swim, MemberTable table, AnnouncementPolicy policy, RejectionCounts rejections) {
        this.swim = swim;
        this.table = table;
        this.admission = new MemberAdmission(swim, table, policy);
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
    public MemberListComparison begin() {
        return new MemberListComparison(admission, swim, table);
    }

    /**
     * Answers a request in a peer's conversation. May block on DNS. Throws MALFORMED, or FORBIDDEN if the peer's
     * announcement is rejected.
     */
    public byte[] answer(byte[] request, long nanos) {
        try {
            Unpacker in = ExchangeFormat.unpacker(request);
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

    private byte[] answerGreet(Unpacker in, long nanos) {
        admission.admitPeer(in, nanos);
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
        List<MemberSummary> theirs = ExchangeFormat.rows(in);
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
        ExchangeFormat.pack(differing, out);
        List<NodeId> wanted = missing.values().stream().filter(row -> row.observed() != ObservedState.FORGOTTEN)
                .map(MemberSummary::id).sorted().toList();
        out.putCount(wanted.size());
        wanted.forEach(out::putId);
        MemberPageCodec.pack(MemberPageCodec.fitting(newer), out);
        return out.toBytes();
    }

    private byte[] answerGive(Unpacker in, long nanos) {
        admission.learn(MemberPageCodec.unpack(in), true, nanos);
        return new byte[] {FORMAT};
    }

    private byte[] answerPage(NodeId after) {
        List<MemberEntry> entries =
                MemberPageCodec.fitting(table.entries(after, HIGHEST, MemberPageCodec.MAX_ENTRIES));
        NodeId last = entries.isEmpty() ? HIGHEST : entries.getLast().announcement().id();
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

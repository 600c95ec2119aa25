package apidrive.cluster.membership.exchange;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberDigests;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberSummary;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeIdRange;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.cluster.membership.swim.Swim;
import apidrive.common.wire.NodeId;

/**
 * The calling side of a member exchange. If the greeting shows that the peer knows far more members, pages through its
 * list. Otherwise finds the id ranges that differ, sends their rows, and trades the newer entries. The rounds are
 * limited, so ranges are compared in random order and later exchanges cover the rest.
 *
 * <p>Send each request and pass in its answer until no request is left. Stop at the first failure; entries received so
 * far remain in the table. Not thread-safe.
 */
public final class MemberListComparison {
    /** If either side has more members than this, ranges are split before rows are sent. */
    private static final int SPLIT_ABOVE = 16_384;
    /** If the peer has this many times more members, its whole list is fetched in pages. */
    private static final int PAGING_FACTOR = 2;
    private static final int PAGING_MARGIN = 64;
    /** Limits the cost of one exchange in a large network with many changes. */
    private static final int MAX_ROUNDS = 4;
    /** Protects against a peer that sends an endless list. */
    private static final int MAX_PAGES = 8_192;

    private final MemberAdmission admission;
    private final Swim swim;
    private final MemberTable table;
    private final SplittableRandom random;
    private int requestKind = ExchangeFormat.GREET;
    private byte[] request;
    private Announcement partner;
    /** Differing ranges that wait for their round. They are split first if {@code splits} is set. */
    private List<NodeIdRange> differing = List.of();
    private boolean splits;
    private int rounds;
    private List<NodeIdRange> splitting = List.of();
    private Set<NodeId> sentIds = Set.of();
    private NodeId pageAfter = NodeId.LOWEST;
    private int pages;

    MemberListComparison(MemberAdmission admission, Swim swim, MemberTable table) {
        this.admission = admission;
        this.swim = swim;
        this.table = table;
        this.random = new SplittableRandom(swim.nextSeed());
        this.request = ExchangeFormat.newRequest(ExchangeFormat.GREET).putBytes(swim.self().packed())
                .putCount(table.size()).put64(MemberDigests.root(table.digests())).toBytes();
    }

    /** The next request, at most {@link ExchangeFormat#MAX_BYTES}; empty when the exchange is complete. */
    public Optional<byte[]> request() {
        return Optional.ofNullable(request);
    }

    /** The peer's announcement; empty before the first answer. */
    public Optional<Announcement> partner() {
        return Optional.ofNullable(partner);
    }

    /**
     * Processes the answer to the last request. May block on DNS. Throws MALFORMED, or FORBIDDEN if the peer's
     * announcement is rejected.
     */
    public void receive(byte[] answer, long nanos) {
        request = null;
        Unpacker in = ExchangeFormat.unpacker(answer);
        switch (requestKind) {
            case ExchangeFormat.GREET -> onGreetAnswer(in, nanos);
            case ExchangeFormat.SPLIT -> onSplitAnswer(in);
            case ExchangeFormat.ROWS -> onRowsAnswer(in, nanos);
            case ExchangeFormat.PAGE -> onPageAnswer(in, nanos);
            default -> nextRound();
        }
    }

    private void onGreetAnswer(Unpacker in, long nanos) {
        partner = admission.admitPeer(in, nanos);
        long members = in.getCount();
        if (in.get8() == 0) {
            return;
        }
        if (members > (long) PAGING_FACTOR * table.size() + PAGING_MARGIN) {
            requestPage();
            return;
        }
        long[] mine = table.digests();
        differing = new ArrayList<>();
        for (int range = 0; range < MemberDigests.RANGES; range++) {
            if (in.get64() != mine[range]) {
                differing.add(new NodeIdRange(1, range));
            }
        }
        shuffle(differing);
        splits = Math.max(members, table.size()) > SPLIT_ABOVE;
        nextRound();
    }

    private void nextRound() {
        if (rounds++ < MAX_ROUNDS && !differing.isEmpty()) {
            if (splits) {
                requestSplit();
            } else {
                differing = sendRows(1, differing);
            }
        }
    }

    private void requestSplit() {
        requestKind = ExchangeFormat.SPLIT;
        int count = Math.min(ExchangeFormat.MAX_SPLIT, differing.size());
        splitting = differing.subList(0, count);
        differing = differing.subList(count, differing.size());
        Packer out = ExchangeFormat.newRequest(requestKind).putCount(splitting.size());
        splitting.forEach(range -> out.put8(range.prefix()));
        request = out.toBytes();
    }

    private void onSplitAnswer(Unpacker in) {
        List<NodeIdRange> subranges = new ArrayList<>();
        for (NodeIdRange range : splitting) {
            long[] mine = MemberDigests.subranges(table.entries(range.after(), range.last(), Integer.MAX_VALUE));
            for (int subrange = 0; subrange < MemberDigests.RANGES; subrange++) {
                if (in.get64() != mine[subrange]) {
                    subranges.add(range.subrange(subrange));
                }
            }
        }
        shuffle(subranges);
        sendRows(2, subranges);
        if (request == null) {
            nextRound();
        }
    }

    /** Prepares a request with the rows of as many ranges as fit; returns the remaining ranges. */
    private List<NodeIdRange> sendRows(int bytes, List<NodeIdRange> ranges) {
        requestKind = ExchangeFormat.ROWS;
        List<MemberSummary> rows = new ArrayList<>();
        Packer prefixes = new Packer();
        int count = 0;
        for (NodeIdRange range : ranges) {
            List<MemberEntry> mine = table.entries(range.after(), range.last(), ExchangeFormat.MAX_ROWS);
            if (rows.size() + mine.size() > ExchangeFormat.MAX_ROWS || count == ExchangeFormat.MAX_ROWS) {
                break;
            }
            mine.forEach(entry -> rows.add(MemberSummary.of(entry)));
            prefixes.putCount(range.prefix());
            count++;
        }
        sentIds = new HashSet<>();
        rows.forEach(row -> sentIds.add(row.id()));
        Packer out = ExchangeFormat.newRequest(requestKind).putCount(bytes).putCount(count).putRaw(prefixes.toBytes());
        ExchangeFormat.pack(rows, out);
        request = count == 0 ? null : out.toBytes();
        return ranges.subList(count, ranges.size());
    }

    private void onRowsAnswer(Unpacker in, long nanos) {
        List<MemberSummary> differingRows = ExchangeFormat.rows(in);
        int count = in.getCount(ExchangeFormat.MAX_ROWS);
        List<NodeId> wanted = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            wanted.add(in.getId());
        }
        admission.learn(MemberPageCodec.unpack(in), true, nanos);
        swim.compare(differingRows, nanos);
        List<MemberEntry> entries = new ArrayList<>();
        for (NodeId id : wanted) {
            table.entry(id).filter(_ -> sentIds.contains(id)).ifPresent(entries::add);
        }
        if (!entries.isEmpty()) {
            requestKind = ExchangeFormat.GIVE;
            Packer out = ExchangeFormat.newRequest(requestKind);
            MemberPageCodec.pack(MemberPageCodec.fitting(entries), out);
            request = out.toBytes();
        } else {
            nextRound();
        }
    }

    private void requestPage() {
        requestKind = ExchangeFormat.PAGE;
        request = ExchangeFormat.newRequest(requestKind).putId(pageAfter).toBytes();
    }

    private void onPageAnswer(Unpacker in, long nanos) {
        NodeId last = in.getId();
        List<MemberEntry> entries = MemberPageCodec.unpack(in);
        if (last.compareTo(pageAfter) <= 0) {
            throw MALFORMED.because("the page does not advance beyond the previous one");
        }
        admission.learn(entries, false, nanos);
        pageAfter = last;
        pages++;
        if (last.high() != -1 && pages < MAX_PAGES) {
            requestPage();
        }
    }

    /** Fisher-Yates shuffle. */
    private void shuffle(List<NodeIdRange> ranges) {
        for (int i = ranges.size() - 1; i > 0; i--) {
            ranges.set(i, ranges.set(random.nextInt(i + 1), ranges.get(i)));
        }
    }
}

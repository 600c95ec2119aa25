package apidrive.peer.exchange;

import static apidrive.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

import apidrive.peer.member.Announcement;
import apidrive.peer.member.MemberDigests;
import apidrive.peer.member.MemberEntry;
import apidrive.peer.member.MemberSummary;
import apidrive.peer.member.MemberTable;
import apidrive.peer.member.NodeIdRange;
import apidrive.peer.member.Packer;
import apidrive.peer.member.Unpacker;
import apidrive.peer.swim.Swim;
import apidrive.wire.NodeId;

/**
 * The asking side of a conversation: greet; if the other knows far more, page through its list; otherwise narrow down
 * to the spans that differ, tell their rows, take what is newer there and give what is newer here. Where that takes
 * more than a few rounds, what is compared is drawn at random, so that the next conversations get to the rest.
 */
final class MemberListComparison implements MemberExchange.Conversation {
    /** Above so many members on either side, ranges are split before rows are told. */
    private static final int SPLIT_ABOVE = 16_384;
    /** So many times as many members on the other side make this one page through all. */
    private static final int FAR_MORE = 2;
    private static final int FEW = 64;
    /** Most rounds of rows: bounds what a large network with much in flight spends on a conversation. */
    private static final int MAX_ROUNDS = 4;
    /** Most pages, lest another's list have no end. */
    private static final int MAX_PAGES = 8_192;

    private final MemberExchange exchange;
    private final Swim swim;
    private final MemberTable table;
    private final SplittableRandom random;
    private int asked = MemberExchange.GREET;
    private byte[] request;
    private Announcement partner;
    /** What is known to differ and waits for its round: ranges to split where {@code splits}, spans to tell of else. */
    private List<NodeIdRange> differing = List.of();
    private boolean splits;
    private int rounds;
    private List<NodeIdRange> splitting = List.of();
    private Set<NodeId> told = Set.of();
    private NodeId pageAfter = NodeId.LOWEST;
    private int pages;

    MemberListComparison(MemberExchange exchange, Swim swim, MemberTable table) {
        this.exchange = exchange;
        this.swim = swim;
        this.table = table;
        this.random = new SplittableRandom(swim.draw());
        this.request = MemberExchange.begun(MemberExchange.GREET).putBytes(swim.self().packed()).putCount(table.size())
                .put64(MemberDigests.root(table.digests())).toBytes();
    }

    @Override
    public Optional<byte[]> request() {
        return Optional.ofNullable(request);
    }

    @Override
    public Optional<Announcement> partner() {
        return Optional.ofNullable(partner);
    }

    @Override
    public void take(byte[] answer, long nanos) {
        request = null;
        Unpacker in = MemberExchange.opened(answer);
        switch (asked) {
            case MemberExchange.GREET -> greeted(in, nanos);
            case MemberExchange.SPLIT -> split(in);
            case MemberExchange.ROWS -> compared(in, nanos);
            case MemberExchange.PAGE -> paged(in, nanos);
            default -> nextRound();
        }
    }

    private void greeted(Unpacker in, long nanos) {
        partner = exchange.met(in, nanos);
        long members = in.getCount();
        if (in.get8() == 0) {
            return;
        }
        if (members > (long) FAR_MORE * table.size() + FEW) {
            askPage();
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
                askSplit();
            } else {
                differing = tellRows(1, differing);
            }
        }
    }

    private void askSplit() {
        asked = MemberExchange.SPLIT;
        int count = Math.min(MemberExchange.MAX_SPLIT, differing.size());
        splitting = differing.subList(0, count);
        differing = differing.subList(count, differing.size());
        Packer out = MemberExchange.begun(asked).putCount(splitting.size());
        splitting.forEach(span -> out.put8(span.prefix()));
        request = out.toBytes();
    }

    private void split(Unpacker in) {
        List<NodeIdRange> parts = new ArrayList<>();
        for (NodeIdRange span : splitting) {
            long[] mine = MemberDigests.parts(table.entries(span.after(), span.last(), Integer.MAX_VALUE));
            for (int part = 0; part < MemberDigests.RANGES; part++) {
                if (in.get64() != mine[part]) {
                    parts.add(span.part(part));
                }
            }
        }
        shuffle(parts);
        tellRows(2, parts);
        if (request == null) {
            nextRound();
        }
    }

    /** Tells the rows of as many spans as fit; returns the others. */
    private List<NodeIdRange> tellRows(int bytes, List<NodeIdRange> differ) {
        asked = MemberExchange.ROWS;
        List<MemberSummary> rows = new ArrayList<>();
        Packer spans = new Packer();
        int count = 0;
        for (NodeIdRange span : differ) {
            List<MemberEntry> mine = table.entries(span.after(), span.last(), MemberExchange.MAX_ROWS);
            if (rows.size() + mine.size() > MemberExchange.MAX_ROWS || count == MemberExchange.MAX_ROWS) {
                break;
            }
            mine.forEach(entry -> rows.add(MemberSummary.of(entry)));
            spans.putCount(span.prefix());
            count++;
        }
        told = new HashSet<>();
        rows.forEach(row -> told.add(row.id()));
        Packer out = MemberExchange.begun(asked).putCount(bytes).putCount(count).putRaw(spans.toBytes());
        MemberExchange.pack(rows, out);
        request = count == 0 ? null : out.toBytes();
        return differ.subList(count, differ.size());
    }

    private void compared(Unpacker in, long nanos) {
        List<MemberSummary> otherwise = MemberExchange.rows(in);
        int count = in.getCount(MemberExchange.MAX_ROWS);
        List<NodeId> wanted = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            wanted.add(in.getId());
        }
        exchange.learn(MemberPageCodec.unpack(in), true, nanos);
        swim.compare(otherwise, nanos);
        List<MemberEntry> given = new ArrayList<>();
        for (NodeId id : wanted) {
            table.entry(id).filter(entry -> told.contains(id)).ifPresent(given::add);
        }
        if (!given.isEmpty()) {
            asked = MemberExchange.GIVE;
            Packer out = MemberExchange.begun(asked);
            MemberPageCodec.pack(MemberPageCodec.fitting(given), out);
            request = out.toBytes();
        } else {
            nextRound();
        }
    }

    private void askPage() {
        asked = MemberExchange.PAGE;
        request = MemberExchange.begun(asked).putId(pageAfter).toBytes();
    }

    private void paged(Unpacker in, long nanos) {
        NodeId last = in.getId();
        List<MemberEntry> entries = MemberPageCodec.unpack(in);
        if (last.compareTo(pageAfter) <= 0) {
            throw MALFORMED.because("a page that does not go on");
        }
        exchange.learn(entries, false, nanos);
        pageAfter = last;
        pages++;
        if (last.high() != -1 && pages < MAX_PAGES) {
            askPage();
        }
    }

    /** A random order (Fisher and Yates). */
    private void shuffle(List<NodeIdRange> spans) {
        for (int i = spans.size() - 1; i > 0; i--) {
            spans.set(i, spans.set(random.nextInt(i + 1), spans.get(i)));
        }
    }
}

package apidrive.cluster.membership.exchange;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;

import apidrive.cluster.membership.member.MemberSummary;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;

/** The kinds, limits and encoding of the messages of a member exchange. */
public final class ExchangeFormat {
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

    private ExchangeFormat() {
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
}

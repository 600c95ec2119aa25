package apidrive.cluster.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.exchange.MemberListComparison;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.swim.LocalMember;
import apidrive.cluster.membership.swim.Swim;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.common.wire.NodeId;

/**
 * Measures the cost of a large member list: heap, look-up time, and the bytes transferred when a node joins. Run it
 * with 2 GiB of heap; the argument is the number of members, 1,000,000 by default.
 */
public final class MemberScale {
    private static final int LOOKUPS = 1_000_000;
    private static final int SIGNATURES = 500;

    private MemberScale() {
    }

    public static void main(String[] arguments) {
        int members = arguments.length == 0 ? 1_000_000 : Integer.parseInt(arguments[0]);
        MemberTable table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
        long before = heap();
        List<NodeId> sample = fill(table, members, 1);
        long heap = heap() - before;
        System.out.println("| members | heap | heap per member | look-up | joining transfers | per member "
                + "| signature check |");
        System.out.println("| ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        long transfer = transfer(table);
        System.out.printf(Locale.ROOT, "| %,d | %.0f MB | %.0f B | %.2f us | %.1f MB | %.1f B | %.2f ms |%n", members,
                heap / 1e6, (double) heap / members, lookup(table, sample), transfer / 1e6,
                (double) transfer / members, verification());
    }

    /** Fills the table with generated members and returns a thousandth of their ids. */
    public static List<NodeId> fill(MemberTable table, int members, long seed) {
        MemberGenerator generator = new MemberGenerator(seed);
        List<NodeId> sample = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            Announcement announcement = generator.next();
            table.put(announcement, ObservedState.ALIVE, Duration.ofSeconds(i % 5_000));
            table.recordLoad(announcement.id(), new LoadReport(i, 0.3f, 0, false));
            if (i % 1_000 == 0) {
                sample.add(announcement.id());
            }
        }
        return sample;
    }

    /** The bytes sent both ways, without HTTP overhead, when a new node joins through one with this table. */
    public static long transfer(MemberTable full) {
        SimNetwork network = new SimNetwork(1, SwimSettings.DEFAULT);
        MemberExchange seed = exchange(network, full, 0);
        MemberTable empty = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
        MemberListComparison joining = exchange(network, empty, 1).begin();
        long bytes = 0;
        for (Optional<byte[]> request = joining.request(); request.isPresent(); request = joining.request()) {
            byte[] answer = seed.answer(request.get(), 0);
            bytes += request.get().length + answer.length;
            joining.receive(answer, 0);
        }
        if (empty.size() != full.size()) {
            throw new IllegalStateException("joined with " + empty.size() + " of " + full.size());
        }
        return bytes;
    }

    /** The heap bytes in use after garbage collection. */
    public static long heap() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Microseconds to find a member by its id. */
    static double lookup(MemberTable table, List<NodeId> ids) {
        SplittableRandom random = new SplittableRandom(1);
        long found = 0;
        long nanos = 0;
        for (int round = 0; round < 2; round++) {
            long began = System.nanoTime();
            for (int i = 0; i < LOOKUPS; i++) {
                found += table.find(ids.get(random.nextInt(ids.size()))).isPresent() ? 1 : 0;
            }
            nanos = System.nanoTime() - began;
        }
        if (found != 2L * LOOKUPS) {
            throw new IllegalStateException("a member was not found");
        }
        return nanos / 1e3 / LOOKUPS;
    }

    public static MemberExchange exchange(SimNetwork network, MemberTable table, int key) {
        RejectionCounts rejections = new RejectionCounts();
        LocalMember self = new LocalMember(SimKeys.get(key), SimNetwork.NAME, SimNode.profile(key), 0, table,
                _ -> { });
        Swim swim = new Swim(network.settings, self, table, Optional::of, rejections, new SplittableRandom(key),
                () -> LoadReport.NONE, 0);
        return new MemberExchange(swim, table, Optional::of, rejections);
    }

    private static double verification() {
        Announcement announcement = Announcement.sign(SimKeys.get(0), SimNetwork.NAME, SimNode.profile(0), 1);
        long nanos = 0;
        for (int round = 0; round < 3; round++) {
            long began = System.nanoTime();
            for (int i = 0; i < SIGNATURES; i++) {
                announcement.verify(SimNetwork.NAME);
            }
            nanos = System.nanoTime() - began;
        }
        return nanos / 1e6 / SIGNATURES;
    }
}

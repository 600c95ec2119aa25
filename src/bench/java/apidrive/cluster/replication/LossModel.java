package apidrive.cluster.replication;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.common.placement.Placement;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * {@code LossModel [nodes] [zones]} prints the expected fraction of chunks and files lost per year, as a Markdown
 * table. It uses both a formula and a simulation with the real placement of three copies. Nodes fail with their disks,
 * independently and at a constant rate. After a fixed repair time, a failed node is replaced and has its copies again.
 * A partition is lost if all its replicas are down at the same time.
 *
 * <p>The formula: with a failure rate r, a repair time t and c copies, a node is down for the fraction q = rt / (1 +
 * rt) of the time. A partition is lost if one of its c replicas fails while the others are down, which happens
 * c·r·q^(c−1)·(1 − q) times a year. A file of k chunks is spread over k random partitions. Partitions with the same
 * replicas are lost together.
 */
final class LossModel {
    private static final double DAYS_A_YEAR = 365.25;
    private static final int COPIES = 3;
    private static final int[] FILE_CHUNKS = {16, 16_384};  // 1 MiB and 1 GiB
    private static final double[] RATES = {0.05, 0.5, 5, 50};  // failures per node per year
    private static final List<Duration> REPAIRS = List.of(Duration.ofMinutes(30), Duration.ofHours(6),
            Duration.ofDays(2));
    private static final int LOSSES = 4_000_000;  // node failures per simulation
    private static final int MIN_EVENTS = 50;  // with fewer lost replica sets, the result is mostly noise

    private final int nodes;
    private final int partitionCount;
    private final Map<List<Integer>,
            Integer> replicaSets = new TreeMap<>((one, other) -> one.toString().compareTo(other.toString()));

    private record Loss(double chunks, double[] files, long events) {
    }

    private record Event(double at, int node, boolean isLoss) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return Double.compare(at, other.at);
        }
    }

    private LossModel(int nodes, int zones) {
        this.nodes = nodes;
        Random random = new Random(1);
        List<Placement.Server> servers = IntStream.range(0, nodes).mapToObj(i -> new Placement.Server(
                new NodeId(new UUID(random.nextLong(), random.nextLong())), "zone " + i % zones, 1)).toList();
        List<NodeId> ids = servers.stream().map(Placement.Server::id).toList();
        Placement placement = Placement.of(Placement.DEFAULT_BITS, servers);
        this.partitionCount = 1 << placement.bits();
        for (int partition = 0; partition < partitionCount; partition++) {
            List<Integer> replicas = placement.ranking(new IdPrefix(placement.bits(), partition))
                    .stream().limit(COPIES)
                    .map(ids::indexOf).sorted().toList();
            replicaSets.merge(replicas, 1, Integer::sum);
        }
    }

    public static void main(String[] arguments) {
        int nodes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10;
        int zones = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
        LossModel model = new LossModel(nodes, zones);
        System.out.printf("%d nodes in %d zones, %d partitions on %d replica sets.%n%n", nodes, zones,
                model.partitionCount, model.replicaSets.size());
        System.out.println(
                "| node losses a year, each | repair time | chunks lost a year, simulated | by formula"
                + " | files of 1 MiB, simulated | by formula | files of 1 GiB, simulated | by formula |");
        System.out.println("| --- | --- | --- | --- | --- | --- | --- | --- |");
        for (double rate : RATES) {
            for (Duration repair : REPAIRS) {
                System.out.println(model.row(rate, repair));
            }
        }
    }

    private String row(double rate, Duration repair) {
        double years = repair.toSeconds() / 86_400.0 / DAYS_A_YEAR;
        Loss formula = formula(rate, years);
        double expected = formula.events() * 1e-9 * LOSSES / (nodes * rate);
        Loss simulated = expected < MIN_EVENTS ? null : simulated(rate, years);
        StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "| %s | %s | %s | %s |", rate,
                repair.toString().substring(2).replace("48H", "2 d").replace("H", " h").replace("M", " min"),
                simulated == null ? "too rare" : number(simulated.chunks()), number(formula.chunks())));
        for (int i = 0; i < FILE_CHUNKS.length; i++) {
            row.append(' ').append(simulated == null ? "too rare" : number(simulated.files()[i])).append(" | ")
                    .append(number(formula.files()[i])).append(" |");
        }
        return row.toString();
    }

    /** Computes the loss by formula. Its {@code events} are per billion years. */
    private Loss formula(double rate, double repair) {
        double q = rate * repair / (1 + rate * repair);
        double each = COPIES * rate * Math.pow(q, COPIES - 1) * (1 - q);
        double[] files = new double[FILE_CHUNKS.length];
        double chunks = 0;
        for (int partitions : replicaSets.values()) {
            chunks += each * partitions / partitionCount;
            add(files, partitions, each);
        }
        return new Loss(chunks, files, Math.round(each * replicaSets.size() * 1e9));
    }

    private Loss simulated(double rate, double repair) {
        Random random = new Random(2);
        PriorityQueue<Event> next = new PriorityQueue<>();
        for (int node = 0; node < nodes; node++) {
            next.add(new Event(exponential(random, rate), node, true));
        }
        boolean[] isLost = new boolean[nodes];
        int lostNow = 0;
        double chunks = 0;
        double[] files = new double[FILE_CHUNKS.length];
        long events = 0;
        double now = 0;
        for (int losses = 0; losses < LOSSES;) {
            Event one = next.remove();
            now = one.at();
            isLost[one.node()] = one.isLoss();
            lostNow += one.isLoss() ? 1 : -1;
            if (one.isLoss()) {
                losses++;
                next.add(new Event(now + repair, one.node(), false));
                if (lostNow >= COPIES) {
                    for (Map.Entry<List<Integer>, Integer> set : replicaSets.entrySet()) {
                        if (set.getKey().contains(one.node())
                                && set.getKey().stream().allMatch(node -> isLost[node])) {
                            chunks += (double) set.getValue() / partitionCount;
                            add(files, set.getValue(), 1);
                            events++;
                        }
                    }
                }
            } else {
                next.add(new Event(now + exponential(random, rate), one.node(), true));
            }
        }
        double years = now;
        return new Loss(chunks / years, Arrays.stream(files).map(lost -> lost / years).toArray(), events);
    }

    /** Adds, for each file size, the fraction of files that have a chunk in the lost partitions. */
    private void add(double[] files, int partitions, double times) {
        for (int i = 0; i < files.length; i++) {
            files[i] += times * (1 - Math.pow(1 - (double) partitions / partitionCount, FILE_CHUNKS[i]));
        }
    }

    private static double exponential(Random random, double rate) {
        return -Math.log(1 - random.nextDouble()) / rate;
    }

    private static String number(double share) {
        return String.format(Locale.ROOT, "%.1e", share);
    }
}

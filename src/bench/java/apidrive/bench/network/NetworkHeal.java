package apidrive.bench.network;

import static apidrive.bench.measure.Markdown.atLeast;
import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.NodeRetrieve;
import apidrive.bench.contender.RoundRobin;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.Statistics;
import apidrive.bench.measure.WarmUp;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Testbed;
import apidrive.common.job.Background;
import apidrive.common.wire.ChunkId;
import org.postgresql.PGConnection;

/** Compares healing after the loss of one of five nodes with COPY from one database into another. */
public final class NetworkHeal implements Section {
    private static final int NODES = 5;
    private static final int SCALE = 6;  // multiplies --network-chunks, for about ten seconds of healing
    private static final int PIPE = 1 << 20;
    private static final double TARGET = 0.5;
    private static final String COPIED = "bench_copied";
    private static final String TABLE = "CREATE TABLE copied (id uuid PRIMARY KEY, data bytea NOT NULL)";
    private static final String STORAGE = "ALTER TABLE copied ALTER COLUMN data SET STORAGE EXTERNAL";
    private static final String EMPTY = "TRUNCATE copied";
    private static final String OUT =
            "COPY (SELECT id, data FROM apidrive.chunk_data LIMIT %d) TO STDOUT (FORMAT binary)";
    private static final String IN = "COPY copied FROM STDIN (FORMAT binary)";

    private final Testbed testbed;
    private final Plan plan;

    public NetworkHeal(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("network: healing after the loss of one of five nodes");
    }

    @Override
    public String measure() throws Exception {
        NodeNetwork network = new NodeNetwork(testbed, "bench_heal", NODES, 2);
        network.start();
        int perNode = SCALE * plan.networkChunks() / NODES;
        int chunks = perNode * NODES;
        List<ChunkId> ids = new ArrayList<>();
        for (int number = 0; number < NODES; number++) {
            ids.addAll(network.host(number).fill(perNode));
        }
        network.settle();
        warmUp(network, ids);
        testbed.databases().with(COPIED).execute(COPIED, TABLE, STORAGE);
        long allCopies = (long) NodeNetwork.COPIES * chunks;
        long left = network.copiesWithoutLast();
        long lost = allCopies - left;
        List<Double> copied = new ArrayList<>();
        for (int round = 0; round <= plan.rounds(); round++) {
            double rate = copyRate(network.database(0), lost);
            if (round > 0) {
                copied.add(rate);
            }
        }
        testbed.databases().checkpoint();
        network.loseLast();
        NodeNetwork.await("healing begins", () -> network.copiesWithoutLast() > left);
        double seconds = Seconds.of(() -> NodeNetwork.await("all is healed",
                () -> network.copiesWithoutLast() >= allCopies && network.hintsWithoutLast() == 0));
        double healed = lost / seconds;
        double ratio = healed / Statistics.median(copied);
        Markdown table = new Markdown("what", "chunks/s", "of COPY", "target");
        table.row("COPY of " + lost + " chunks from one database into another", spread(copied, "%.0f"), "", "");
        table.row("healing them on 4 nodes after the loss of the fifth", format("%.0f", healed), format("%.2f", ratio),
                atLeast(TARGET, ratio, "%.2f"));
        return "### Healing\n\n" + table;
    }

    /** Warms up once per node, because all JIT compilers share the same cores. */
    private void warmUp(NodeNetwork network, List<ChunkId> ids) throws Exception {
        Contender reads = new RoundRobin("reads", plan.clients(),
                IntStream.range(0, NODES).mapToObj(number -> new NodeRetrieve(
                NodeRetrieve.Encoding.RAW, "cold", network.host(number), plan.clients(),
                new Lazy<>(() -> ids))).toList());
        WarmUp.run(reads, plan.warmUp().multipliedBy(NODES), testbed.databases().pid());
    }

    private double copyRate(String from, long max) throws Exception {
        testbed.databases().execute(COPIED, EMPTY);
        testbed.databases().checkpoint();
        long[] copied = new long[1];
        double seconds = Seconds.of(() -> {
            try (Connection source = testbed.databases().superuser(from);
                    Connection target = testbed.databases().superuser(COPIED);
                 PipedOutputStream out = new PipedOutputStream();
                         PipedInputStream in = new PipedInputStream(out, PIPE)) {
                CompletableFuture<Void> reading = Background.run(() -> {
                    try (out) {
                        source.unwrap(PGConnection.class).getCopyAPI().copyOut(OUT.formatted(max), out);
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                });
                copied[0] = target.unwrap(PGConnection.class).getCopyAPI().copyIn(IN, in);
                reading.join();
            }
        });
        return copied[0] / seconds;
    }
}

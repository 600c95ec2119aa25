package apidrive.bench;

import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.RandomBlock;
import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.LiveHeap;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;
import apidrive.common.job.Background;

/** Measures a node's heap usage while it transfers a large object, and the time to the first byte. */
final class ObjectCosts implements Section {
    private static final String NAME = "bench_object";
    private static final double MAX_HEAP_MB = 64;
    private static final double MAX_COLD_DELAY_MS = 30;
    private static final int OTHER_MEBIBYTES = 16;
    private static final int WARM_UP = OTHER_MEBIBYTES * ObjectTransfer.CHUNKS_PER_MIB;  // one read per chunk
    private static final int WARM = 9;  // repeated reads of the large object

    private final Testbed testbed;
    private final Plan plan;

    ObjectCosts(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return plan.objectMebibytes() == 0 ? List.of() : List.of("object: heap during a transfer, time to first byte");
    }

    @Override
    public String measure() throws Exception {
        try {
            return measureHeapAndLatency();
        } finally {
            testbed.databases().drop(NAME);
        }
    }

    private String measureHeapAndLatency() throws Exception {
        int mebibytes = plan.objectMebibytes();
        Path folder = testbed.folder().resolve("object");
        String large;
        String other;
        double idle;
        double in;
        double out;
        try (NodeProcess node = node(folder.resolve("heap"), "--cache-bytes=0")) {
            other = ObjectTransfer.store(node.port(), OTHER_MEBIBYTES);
            ObjectTransfer.fetch(node.port(), other, OTHER_MEBIBYTES);
            idle = LiveHeap.bytes(node);
            List<String> stored = new ArrayList<>();
            in = peakHeap(node, () -> stored.add(ObjectTransfer.store(node.port(), mebibytes)));
            large = stored.get(0);
            out = peakHeap(node, () -> ObjectTransfer.fetch(node.port(), large, mebibytes));
        }
        List<Double> cold = new ArrayList<>();
        List<Double> warm = new ArrayList<>();
        for (int round = 0; round < plan.rounds(); round++) {
            try (NodeProcess node = node(folder.resolve("first-" + round))) {
                for (int i = 0; i < WARM_UP; i++) {
                    firstByte(node, other, i);
                }
                cold.add(firstByte(node, large, 0));
                List<Double> again = new ArrayList<>();
                for (int i = 0; i < WARM; i++) {
                    again.add(firstByte(node, large, 0));
                }
                warm.add(Statistics.median(again));
            }
        }
        return table(in - idle, out - idle, cold, warm);
    }

    private String table(double in, double out, List<Double> cold, List<Double> warm) {
        double coldDelay = Statistics.median(cold) - Statistics.median(warm);
        return "### An object of " + plan.objectMebibytes() + " MiB\n\n" + new Markdown("what", "value", "target")
                .row("extra live heap during the upload, MB", format("%.1f", in / 1e6),
                        atMost(MAX_HEAP_MB, in / 1e6, "%.0f"))
                .row("extra live heap during the download, MB", format("%.1f", out / 1e6),
                        atMost(MAX_HEAP_MB, out / 1e6, "%.0f"))
                .row("first byte, node just started and warm from another object, ms", spread(cold, "%.1f"), "")
                .row("first byte once it has been read, ms", spread(warm, "%.1f"), "")
                .row("difference, ms", format("%.1f", coldDelay), atMost(MAX_COLD_DELAY_MS, coldDelay, "%.0f"));
    }

    private NodeProcess node(Path folder, String... options) throws Exception {
        return new NodeProcess(folder, testbed.databases().with(NAME), NAME, testbed.options(options));
    }

    /** Samples the live heap while the work runs, and returns its maximum. */
    private static double peakHeap(NodeProcess node, BackgroundLoad.Work work) throws Exception {
        CompletableFuture<Void> done = Background.run(() -> {
            try {
                work.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        double peak = 0;
        while (!done.isDone()) {
            peak = Math.max(peak, LiveHeap.bytes(node));
        }
        done.get();
        return peak;
    }

    /** Requests the range that starts at a leaf; returns the milliseconds until the first byte of the body. */
    private static double firstByte(NodeProcess node, String path, int leaf) throws IOException {
        long began = System.nanoTime();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.getOutputStream().write(
                    ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nRange: bytes=" + (long) leaf * RandomBlock.BYTES
                    + "-\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            InputStream in = new BufferedInputStream(socket.getInputStream(), HttpConnection.SMALL);
            int lineEnds = 0;
            while (lineEnds < 4) {
                int next = in.read();
                char expected = lineEnds % 2 == 0 ? '\r' : '\n';
                lineEnds = next == expected ? lineEnds + 1 : 0;
                requireMore(next);
            }
            requireMore(in.read());
            return (System.nanoTime() - began) / 1e6;
        }
    }

    private static void requireMore(int next) throws EOFException {
        if (next < 0) {
            throw new EOFException("the object is empty");
        }
    }
}

package apidrive.bench;

import java.util.ArrayList;
import java.util.List;

import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.bench.contender.SpaceTransfer;
import apidrive.bench.contender.SpaceTransfer.Body;
import apidrive.bench.measure.Entry;
import apidrive.bench.measure.RateTables;
import apidrive.bench.measure.Rounds;
import apidrive.bench.server.Testbed;

/** Compares S3 and WebDAV with the native API, in one private space. */
record ProtocolRates(Testbed testbed, Plan plan) implements Section {
    private static final String SMALL = "protocols: rates of 64 KiB";
    private static final String LARGE = "protocols: rates of 64 MiB";
    private static final double TARGET = 0.85;

    @Override
    public List<String> names() {
        return List.of(SMALL, LARGE);
    }

    @Override
    public String measure() throws Exception {
        SpaceClient client = new SpaceClient(testbed.jetty("rates", "bench_protocols", "--registration=true").get());
        List<Entry> entries = new ArrayList<>();
        if (plan.wants(SMALL)) {
            entries.addAll(prepare(client, Body.ofBlocks(1), plan.clients()));
        }
        if (plan.wants(LARGE)) {
            entries.addAll(prepare(client, Body.ofBlocks(64 * ObjectTransfer.CHUNKS_PER_MIB), 1));
        }
        new Rounds(testbed, plan, () -> { }).run(entries);
        return RateTables.of(entries, List.of());
    }

    private static List<Entry> prepare(SpaceClient client, Body body, int clients) throws Exception {
        List<Entry> entries = new ArrayList<>();
        for (String method : List.of("PUT", "GET")) {
            Entry baseline = new Entry(new SpaceTransfer(client, Protocol.NATIVE, method, body, clients));
            baseline.contender().prepare();
            Entry.Comparison target = Entry.atLeast(TARGET, baseline);
            entries.add(new Entry(new SpaceTransfer(client, Protocol.S3, method, body, clients), target));
            entries.add(baseline);
            entries.add(new Entry(new SpaceTransfer(client, Protocol.DAV, method, body, clients), target));
        }
        return entries;
    }
}

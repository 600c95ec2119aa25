package apidrive.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import apidrive.client.chunks.ReplicaCounter;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.http.Http;
import apidrive.common.manifest.Manifest;
import apidrive.common.placement.Placement;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code verify}: counts the live copies of each chunk. */
@Command(name = "verify", description = {"Counts the live copies of the chunks of a manifest.",
        "Exit code 4 if a chunk has too few.",
        "Downloads no chunks and renews no leases, unless a server supports no other check. Counts the copies on "
                + "all servers of the network, not only on those in the manifest."})
final class VerifyCommand extends ManifestCommand {
    private static final int WORST_SHOWN = 10;

    @Option(names = "--deep", description = "Retrieve every copy and check its bytes (this renews the leases).")
    private boolean deep;

    @Option(names = "--copies", paramLabel = "N", defaultValue = "1", description = "How many live copies are enough. "
            + "Default: ${DEFAULT-VALUE}.")
    private int copies;

    @Override
    public Integer call() throws InterruptedException {
        LocalArguments.require(spec, "to see whether your files are safe, run: apidrive storage");
        if (copies < 1) {
            throw new ParameterException(spec.commandLine(), "--copies must be at least 1");
        }
        return runOnEachFile();
    }

    @Override
    void run(Manifest manifest, Http http, Report report) throws IOException, InterruptedException {
        ReplicaCounter counter;
        try (Progress progress = transfer.itemProgress("verify " + manifest.name(), manifest.listedCopies())) {
            counter = new ReplicaCounter(http, manifest, deep, options.servers(), transfer, progress);
            counter.run(Placement.MAX_RANKED, transfer.connections(manifest.endpoints().size()));
        }
        Map<Integer, Integer> histogram = new TreeMap<>();
        IntStream.range(0, manifest.count()).forEach(order -> histogram.merge(counter.live(order), 1, Integer::sum));
        List<Integer> worst = IntStream.range(0, manifest.count())
                .filter(order -> counter.live(order) < copies).boxed()
                .sorted((one, other) -> counter.live(one) - counter.live(other)).limit(WORST_SHOWN).toList();
        int code = worst.isEmpty() ? ExitCode.DONE : ExitCode.COPIES_MISSING;
        report.addResult(document(manifest, counter, histogram, worst), text(manifest, counter, histogram, worst),
                code);
    }

    private Document document(Manifest manifest, ReplicaCounter counter, Map<Integer, Integer> histogram,
            List<Integer> worst) {
        List<Document> counts = new ArrayList<>();
        histogram.forEach((live, chunks) -> counts.add(new Document().with("Copies", live).with("Chunks", chunks)));
        return new Document().with("File", manifest.name()).with("Chunks", manifest.count()).with("Wanted", copies)
                .with("LiveCopies", counts)
                .with("Worst", worst.stream().map(order -> new Document().with("Order", order)
                        .with("Id", manifest.id(order)).with("Copies", counter.live(order))
                        .with("Named", manifest.endpointsOf(order).length)).toList())
                .with("Servers", counter.counts().stream().map(count -> new Document().with("Url", count.server())
                        .with("Live", count.live()).with("Missing", count.missing())).toList());
    }

    private String text(Manifest manifest, ReplicaCounter counter, Map<Integer, Integer> histogram,
            List<Integer> worst) {
        StringBuilder text = new StringBuilder(Table.printable(manifest.name()) + ": " + manifest.count() + " chunks");
        histogram.forEach((live, chunks) -> text.append(String.format("%n  %d with %d live %s", chunks, live,
                live == 1 ? "copy" : "copies")));
        counter.counts().forEach(count -> text.append(String.format("%n  %s: %d live, %d missing", count.server(),
                count.live(), count.missing())));
        worst.forEach(order -> text.append(String.format("%n  worst: chunk %d, %s: %d of %d copies live", order,
                manifest.id(order), counter.live(order), copies)));
        return text.toString();
    }
}

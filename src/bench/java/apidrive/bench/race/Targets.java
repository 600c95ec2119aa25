package apidrive.bench.race;

import java.util.List;

import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Statistics;

/** The ratios that API Drive aims at. */
final class Targets {
    private static final double MAX_MEMORY = 1;  // relative to MinIO

    /** API Drive's rate in {@code workload}, divided by that of {@code other} in {@code otherWorkload}. */
    record Target(String workload, String other, String otherWorkload, double ratio) {
        Target(String workload, String other, double ratio) {
            this(workload, other, workload, ratio);
        }
    }

    static final List<Target> ONE_NODE = List.of(
            new Target("PUT 4 KiB", Minio.NAME, 1),
            new Target("GET 4 KiB", Minio.NAME, 1),
            new Target("HEAD 4 KiB", Minio.NAME, 0.75),
            new Target("DELETE 4 KiB", Minio.NAME, 0.7),
            new Target("PUT 64 KiB", Minio.NAME, 0.7),
            new Target("GET 64 KiB", Minio.NAME, 0.7),
            new Target("list 1,000 keys, 1 client", Minio.NAME, 3),
            new Target(RcloneCopy.NAME, Minio.NAME, 0.7),
            new Target("PUT 256 MiB", ApiDrive.NAME, "PUT 256 MiB, PostgreSQL alone", 0.85),
            new Target("GET 256 MiB", ApiDrive.NAME, "GET 256 MiB, PostgreSQL alone", 0.85));
    static final List<Target> NETWORK = List.of(
            new Target("PUT 4 KiB", Garage.NAME, 1),
            new Target("PUT 1 MiB", Garage.WITH_FSYNC, 0.8));

    private Targets() {
    }

    static List<Target> ofObjectStore(String store) {
        return List.of(new Target("PUT 256 MiB", store, 0.6), new Target("GET 256 MiB", store, 0.6));
    }

    /** Returns a table of the targets for which the race has measured both sides. */
    static String table(List<Target> targets, Results results) {
        Markdown table = new Markdown("workload", "compared with", "ratio", "target");
        for (Target target : targets) {
            List<Double> ratios = Statistics.ratios(results.rates(ApiDrive.NAME, target.workload()),
                    results.rates(target.other(), target.otherWorkload()));
            if (!ratios.isEmpty()) {
                table.row(target.workload(),
                        target.other().equals(ApiDrive.NAME) ? target.otherWorkload() : target.other(),
                        Markdown.spread(ratios, "%.2f"),
                        Markdown.atLeast(target.ratio(), Statistics.median(ratios), "%.2f"));
            }
        }
        results.memory().peak(ApiDrive.NAME).ifPresent(own -> results.memory().peak(Minio.NAME).ifPresent(minio -> {
            double ratio = own.total() / minio.total();
            table.row("memory with PostgreSQL", Minio.NAME, Markdown.format("%.2f", ratio),
                    Markdown.atMost(MAX_MEMORY, ratio, "%.2f"));
        }));
        return "### Targets\n\n" + table;
    }
}

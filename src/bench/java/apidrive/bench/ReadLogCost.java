package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import apidrive.bench.client.SpaceClient;
import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.contender.NumberedRequests;
import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/**
 * Measures what the log of reads costs: one node takes turns with the log on and off. Each turn has a new app
 * password, so each of its first reads makes a row, and the turn ends when the rows are written.
 */
record ReadLogCost(Testbed testbed, Plan plan) implements Section {
    private static final String DATABASE = "bench_reads";
    private static final int PAIRS_IN_A_ROUND = 4;
    private static final double TARGET = 1.05;
    private static final String TYPE = "application/octet-stream";
    private static final int MAX_FILES = 2_000;  // in a folder; --many can lower it

    private record Folder(int kibibytes, int files) {
        String url(int file) {
            return TestFiles.FILES + "ada/" + kibibytes + "/" + file;
        }
    }

    /** {@code cpu} is the processor time of the node and PostgreSQL, which other work on the machine changes less. */
    private record Cost(double seconds, double cpu) {
    }

    /** The cost of reading each file of a folder, and of reading each again. */
    private record Turn(Cost first, Cost again) {
    }

    @Override
    public List<String> names() {
        return List.of("reads: cost of their log");
    }

    @Override
    public String measure() throws Exception {
        Server node = testbed.jetty("reads", DATABASE, "--registration=true").get();
        SpaceClient client = new SpaceClient(node);
        testbed.databases().execute(DATABASE, "UPDATE directory.account SET is_administrator = (name = 'ada')");
        TestClient stranger = TestClient.of(URI.create("http://127.0.0.1:" + node.port()));
        TestClient admin = stranger.session(
                stranger.json("POST", "/api/drive/session", "Name", "ada", "Password", SpaceClient.PASSWORD));
        Markdown table = new Markdown("GET", "a second, log off", "time with the log ÷ without", "target",
                "CPU with ÷ without");
        int files = Math.min(MAX_FILES, plan.many());
        for (Folder folder : List.of(new Folder(4, files), new Folder(64, files))) {
            byte[] body = TestFiles.random(folder.kibibytes() << 10);
            send(client, folder, file -> client.request("PUT", folder.url(file), client.basic(), TYPE, body));
            testbed.databases().execute(DATABASE, "VACUUM ANALYZE", "CHECKPOINT");
            compare(client, admin, folder, table);
        }
        long rows = testbed.databases().number(DATABASE, "SELECT count(*) FROM directory.file_read");
        long bytes = testbed.databases().number(DATABASE, "SELECT pg_total_relation_size('directory.file_read')");
        return "### Cost of the log of reads\n\n" + table + format("\n%,d rows of %d bytes\n", rows, bytes / rows);
    }

    /** The first round only warms up. The order within a pair alternates, so that a trend favours neither. */
    private void compare(SpaceClient client, TestClient admin, Folder folder, Markdown table) throws Exception {
        List<Turn> on = new ArrayList<>();
        List<Turn> off = new ArrayList<>();
        for (int pair = -PAIRS_IN_A_ROUND; pair < PAIRS_IN_A_ROUND * plan.rounds(); pair++) {
            for (boolean isOn : List.of(pair % 2 == 0, pair % 2 != 0)) {
                Turn turn = turn(client, admin, folder, isOn);
                if (pair >= 0) {
                    (isOn ? on : off).add(turn);
                }
            }
        }
        row(table, folder, "first", on.stream().map(Turn::first).toList(), off.stream().map(Turn::first).toList());
        row(table, folder, "again", on.stream().map(Turn::again).toList(), off.stream().map(Turn::again).toList());
    }

    private Turn turn(SpaceClient client, TestClient admin, Folder folder, boolean isOn) throws Exception {
        admin.ok("PUT", "/api/admin/policy", "ReadLogDays", isOn ? 90 : 0);
        Map<String, String> reader = Map.of("Authorization", "Basic " + Base64.getEncoder()
                .encodeToString(("ada:" + TestAccounts.appPassword(admin)).getBytes(US_ASCII)));
        BackgroundLoad.Work readAll = () -> {
            send(client, folder, file -> client.head("GET", folder.url(file), reader, TYPE, 0));
            admin.read("/api/admin/reads?file=0");  // writes the rows that wait
        };
        Cpu.Meter meter = new Cpu.Meter(List.of(client.node()), testbed.databases().pid());
        return new Turn(cost(readAll, meter), cost(readAll, meter));
    }

    private static Cost cost(BackgroundLoad.Work work, Cpu.Meter meter) throws Exception {
        Cpu before = meter.read();
        double seconds = Seconds.of(work);
        Cpu used = meter.read().minus(before);
        return new Cost(seconds, used.server() - used.compilers() + used.database());
    }

    private void send(SpaceClient client, Folder folder, NumberedRequests.Request request) throws Exception {
        new NumberedRequests("", client.node(), plan.clients(), request).sendAll(folder.files());
    }

    private static void row(Markdown table, Folder folder, String kind, List<Cost> on, List<Cost> off) {
        List<Double> without = off.stream().map(Cost::seconds).toList();
        List<Double> time = Statistics.ratios(on.stream().map(Cost::seconds).toList(), without);
        List<Double> cpu =
                Statistics.ratios(on.stream().map(Cost::cpu).toList(), off.stream().map(Cost::cpu).toList());
        table.row(folder.kibibytes() + " KiB, " + kind, format("%,.0f", folder.files() / Statistics.median(without)),
                Markdown.spread(time, "%.3f"), Markdown.atMost(TARGET, Statistics.median(time), "%.2f"),
                Markdown.spread(cpu, "%.3f"));
    }
}

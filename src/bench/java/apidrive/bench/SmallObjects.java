package apidrive.bench;

import static apidrive.bench.measure.Markdown.atLeast;
import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.contender.NumberedRequests;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.WarmUp;
import apidrive.bench.server.FileKind;
import apidrive.bench.server.FileServer;
import apidrive.bench.server.FileServerProcess;
import apidrive.bench.server.ForeignServer;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;

/** Measures creating many small files (compared with file servers), listing them, and deleting a large object. */
final class SmallObjects implements Section {
    private static final String NAME = "bench_small_objects";
    private static final String TYPE = "application/octet-stream";
    private static final String FOLDER = "/api/drive/files/public/bench/";
    private static final int BYTES = 1024;
    private static final double MAX_LISTING_S = 1;
    private static final double MAX_FREEING_S = 2;
    private static final long POLL_MILLIS = 20;
    private static final int MAX_POLLS = 30_000;  // ten minutes
    private static final Pattern NEXT = Pattern.compile("\"Next\" *: *\"([^\"]+)\"");
    private static final Pattern LISTED = Pattern.compile("\"Name\" *:");
    private static final List<String> TABLES = List.of("apidrive.chunk", "apidrive.chunk_data", "apidrive.pin",
            "apidrive.object", "directory.entry", "directory.content", "directory.version", "directory.right");
    private static final String OBJECTS = "SELECT count(*) FROM apidrive.object";
    private static final String USED = "SELECT used FROM apidrive_view.slots";

    private final Testbed testbed;
    private final Plan plan;

    SmallObjects(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return plan.smallObjects() == 0 ? List.of()
                : List.of("objects: many small ones created and listed, a large one deleted");
    }

    @Override
    public String measure() throws Exception {
        Path folder = testbed.folder().resolve("small-objects");
        int count = plan.smallObjects();
        try (NodeProcess node = new NodeProcess(folder.resolve("node"), testbed.databases().with(NAME), NAME,
                testbed.options());
             FileServerProcess servlet = new FileServerProcess(folder.resolve("servlet"));
             FileServerProcess flushed = new FileServerProcess(folder.resolve("flushed"), FileServer.FLUSHED)) {
            List<Baseline> baselines = baselines(servlet, flushed);
            for (Baseline baseline : baselines) {
                WarmUp.run(baseline.numbered(plan.clients(), -1), plan.warmUp(), testbed.databases().pid());
            }
            WarmUp.run(new NumberedRequests("the node", node, plan.clients(),
                    number -> putFile("warm-up/" + number, -1 - number)), plan.warmUp(),
                    testbed.databases().pid());
            testbed.databases().checkpoint();
            List<Double> written = new ArrayList<>();
            for (Baseline baseline : baselines) {
                written.add(count / Seconds.of(() -> baseline.numbered(plan.clients(), 1).sendAll(count)));
            }
            testbed.databases().checkpoint();
            double created = count / Seconds.of(() -> new NumberedRequests("files", node, plan.clients(),
                    number -> putFile("%08d".formatted(number), 1 + number)).sendAll(count));
            list(node, count);
            double listing = Seconds.of(() -> list(node, count));
            double copied = bulkInsertRate();
            double freeing = free(node);
            Markdown table = new Markdown("what", "value", "target")
                    .row("created at the node, per second", format("%.0f", created), "");
            for (int other = 0; other < baselines.size(); other++) {
                table.row("created at " + baselines.get(other).name() + ", per second",
                        format("%.0f", written.get(other)), "");
                table.row("the node, relative to that", format("%.2f", created / written.get(other)),
                        atLeast(1, created / written.get(other), "%.2f"));
            }
            return "### " + count + " objects of " + BYTES + " bytes\n\n" + table
                    .row("their rows inserted by PostgreSQL alone, in bulk, objects per second",
                            format("%.0f", copied), "")
                    .row("all files listed, s", format("%.2f", listing), atMost(MAX_LISTING_S, listing, "%.0f"))
                    .row("slots of an object of " + plan.objectMebibytes() + " MiB free after its deletion, s",
                            format("%.2f", freeing),
                            atMost(MAX_FREEING_S, freeing, "%.0f"));
        } finally {
            testbed.databases().drop(NAME);
        }
    }

    private List<Baseline> baselines(Server servlet, Server flushed) throws IOException {
        List<Baseline> baselines = new ArrayList<>();
        baselines.add(new Baseline("a file server that flushes nothing", servlet, ""));
        baselines.add(new Baseline("a file server that flushes each file, as the node does", flushed, ""));
        if (plan.foreign() != null && plan.foreignKind() == FileKind.SOS) {
            ForeignServer foreign = ForeignServer.at(plan.foreign(), plan.foreignPid());
            baselines.add(new Baseline(plan.foreign().getAuthority(), foreign, foreign.path()));
        }
        return baselines;
    }

    /** A file server with the SOS protocol; {@code path} is the URL prefix of its names. */
    private record Baseline(String name, Server server, String path) {
        /** Returns uploads numbered upwards from 1 or downwards from -1, depending on {@code sign}. */
        NumberedRequests numbered(int clients, int sign) {
            return new NumberedRequests(name, server, clients, number -> blob(path, sign * (1 + number)));
        }
    }

    private static byte[] putFile(String name, int number) {
        return HttpConnection.request("PUT", FOLDER + name, TYPE, bytes(number));
    }

    private static byte[] blob(String path, int number) {
        byte[] bytes = bytes(number);
        String name = new String(FileKind.SOS.name(bytes, 0, bytes.length), StandardCharsets.US_ASCII);
        return HttpConnection.request(FileKind.SOS.method, path + FileKind.SOS.prefix + name, TYPE, bytes);
    }

    /** Returns different bytes for each number. */
    private static byte[] bytes(int number) {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(number).nextBytes(bytes);
        return bytes;
    }

    /**
     * Copies the rows of all objects into empty tables with the same indexes, one statement per table; returns objects
     * per second.
     */
    private double bulkInsertRate() throws Exception {
        for (String table : TABLES) {
            testbed.databases()
                    .execute(NAME, "CREATE TABLE " + table + "_copy (LIKE " + table + " INCLUDING ALL)");
        }
        testbed.databases().checkpoint();
        double seconds = Seconds.of(() -> {
            for (String table : TABLES) {
                testbed.databases().execute(NAME, "INSERT INTO " + table + "_copy SELECT * FROM " + table);
            }
        });
        for (String table : TABLES) {
            testbed.databases().execute(NAME, "DROP TABLE " + table + "_copy");
        }
        return testbed.databases().number(NAME, OBJECTS) / seconds;
    }

    /** Reads all pages of the listing; throws if files are missing. */
    private static void list(Server node, int count) throws IOException {
        int listed = 0;
        String after = "";
        try (HttpConnection connection = new HttpConnection(node.port())) {
            while (after != null) {
                connection.exchange(HttpConnection.get(FOLDER + "?limit=1000&prefix=0"
                        + (after.isEmpty() ? "" : "&after=" + after)));
                String page = new String(connection.body(), StandardCharsets.UTF_8);
                listed += (int) LISTED.matcher(page).results().count();
                Matcher next = NEXT.matcher(page);
                after = next.find() ? next.group(1) : null;
            }
        }
        if (listed != count) {
            throw new IllegalStateException(listed + " of " + count + " files were listed");
        }
    }

    /** Stores and deletes a large object; returns the seconds from the DELETE until its slots are free. */
    private double free(NodeProcess node) throws Exception {
        long before = testbed.databases().number(NAME, USED);
        String path = ObjectTransfer.store(node.port(), plan.objectMebibytes());
        testbed.databases().checkpoint();
        return Seconds.of(() -> {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                connection.exchange(("DELETE " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
            }
            for (int poll = 0; testbed.databases().number(NAME, USED) > before; poll++) {
                if (poll == MAX_POLLS) {
                    throw new IllegalStateException("the slots of a deleted object are not free");
                }
                Thread.sleep(POLL_MILLIS);
            }
        });
    }
}

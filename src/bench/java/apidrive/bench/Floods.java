package apidrive.bench;

import static apidrive.bench.Markdown.format;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Measures one client's sign-in, listing and small upload, alone and while another address floods a route. */
final class Floods implements Section {
    private static final String FOLDER = "/api/drive/files/ben/";
    private static final int FACTOR = 3;  // a request may take this many times its usual time, plus the margin
    private static final double MARGIN_MILLIS = 1_000;

    /** The times of sign-ins, listings and uploads in ms, and the number of these requests that failed. */
    private record Probes(List<List<Double>> millis, int failures) {
    }

    private final Plan plan;
    private final String container;
    private final Lazy<Server> node;
    private final FloodedRoutes routes = new FloodedRoutes();
    private final Document account = new Document().with("Name", "ben").with("Password", SpaceClient.PASSWORD);

    private Floods(Plan plan, String container, Lazy<Server> node) {
        this.plan = plan;
        this.container = container;
        this.node = node;
    }

    static Floods inJetty(Testbed testbed, Plan plan) {
        return new Floods(plan, "Jetty", testbed.jetty("floods", "bench_floods", "--registration=true"));
    }

    /** Returns no section if Tomcat is not installed. */
    static List<Section> inTomcat(Testbed testbed, Plan plan) {
        return TomcatProcess.missing().isPresent() ? List.of() : List.of(new Floods(plan, "Tomcat",
                testbed.tomcat("tomcat-floods", "bench_tomcat_floods", "--registration=true")));
    }

    @Override
    public List<String> names() {
        return routes.all().keySet().stream().map(this::name).toList();
    }

    @Override
    public String measure() throws Exception {
        SpaceClient client = new SpaceClient(node.get());
        routes.prepare(client);
        client.post("registration", Map.of(), account);
        probe(client, signIn(client), plan.warmUp());
        List<Double> usual =
                probe(client, signIn(client), plan.turn()).millis().stream().map(Statistics::median).toList();
        Markdown table = new Markdown("flooded route", "answers to the flood", "sign-in, ms", "listing, ms",
                "upload of 4 KiB, ms", "failed", "slowest, as a part of its limit", "target")
                .row("none", "", format("%.0f", usual.get(0)), format("%.0f", usual.get(1)),
                        format("%.0f", usual.get(2)), "", "", "");
        int host = 0;
        for (Map.Entry<String, Flood.Requests> route : routes.all().entrySet()) {
            if (plan.wants(name(route.getKey()))) {
                Map<String, String> token = signIn(client);
                // Each flood has a new address, because some get theirs locked out.
                Flood flood = new Flood(client.node().port(), InetAddress.getByName("127.0.1." + ++host),
                        route.getValue());
                Probes probes = probe(client, token, plan.turn());
                addRow(table, route.getKey(), flood.stop(), probes, usual);
            }
        }
        return "### Floods in " + container + "\n\nOne address floods a route from " + Flood.CONNECTIONS
                + " connections. Meanwhile another client signs in, lists and uploads, one request after another.\n"
                + "The limit of each request is " + FACTOR + " times the median without a flood, plus a second.\n\n"
                + table;
    }

    private String name(String route) {
        return "floods: " + container + ": " + route;
    }

    private Map<String, String> signIn(SpaceClient client) throws IOException {
        String jwt = client.post("jwt", Map.of(), account).text("AccessToken").orElseThrow();
        return Map.of("Authorization", "Bearer " + jwt);
    }

    private Probes probe(SpaceClient client, Map<String, String> token, Duration time) {
        List<List<Double>> millis = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int failures = 0;
        long end = System.nanoTime() + time.toNanos();
        do {
            List<byte[]> requests = List.of(
                    client.request("POST", "/api/drive/jwt", Map.of(), Format.JSON_TYPE, Format.JSON.write(account)),
                    client.request("GET", FOLDER + "?limit=20", token, FileStore.TYPE, new byte[0]),
                    client.request("PUT", FOLDER + UUID.randomUUID(), token, FileStore.TYPE,
                            FloodedRoutes.random(4_096)));
            for (int i = 0; i < requests.size(); i++) {
                long start = System.nanoTime();
                failures += succeeds(client.node(), requests.get(i)) ? 0 : 1;
                millis.get(i).add((System.nanoTime() - start) / 1e6);
            }
        } while (System.nanoTime() - end < 0);
        return new Probes(millis, failures);
    }

    /** Uses a new connection, which the container must accept during the flood. */
    private static boolean succeeds(Server node, byte[] request) {
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.exchange(request);
            return true;
        } catch (IOException e) {
            System.err.println("the other client failed: " + e.getMessage());
            return false;
        }
    }

    private static void addRow(Markdown table, String route, Map<String, Integer> answers, Probes probes,
            List<Double> usual) {
        List<String> cells = new ArrayList<>(List.of(route, answers.entrySet().stream()
                .map(count -> count.getValue() + " × " + count.getKey()).collect(Collectors.joining(", "))));
        double slowest = 0;
        for (int i = 0; i < usual.size(); i++) {
            cells.add(Markdown.spread(probes.millis().get(i), "%.0f"));
            double limit = FACTOR * usual.get(i) + MARGIN_MILLIS;
            slowest = Math.max(slowest, Collections.max(probes.millis().get(i)) / limit);
        }
        cells.addAll(List.of(Integer.toString(probes.failures()), format("%.2f", slowest),
                Markdown.atMost(1, probes.failures() == 0 ? slowest : Double.POSITIVE_INFINITY, "%.0f")));
        System.err.println(String.join(" | ", cells));
        table.row(cells.toArray(String[]::new));
    }
}

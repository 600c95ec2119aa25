package apidrive.bench.office;

import static apidrive.bench.measure.Markdown.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.client.Endpoint;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.measure.Markdown;
import apidrive.bench.office.OfficePhase.Kind;
import apidrive.bench.office.OfficePhase.Outcome;
import apidrive.bench.server.NginxProcess;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;
import apidrive.bench.server.TomcatProcess;

/** Measures 200 people behind one address, alone and while another address floods a class of routes. */
public final class Office implements Section {
    private static final int PEOPLE = 200;
    private static final double TARGET_MILLIS = 1_000;  // for 99 of 100 small requests
    private static final String DIRECTLY = "directly";
    private static final String NO_FLOOD = "none";
    private static final String[] OPTIONS = {"--registration=true", "--trusted-proxies=127.0.0.1"};

    private final Testbed testbed;
    private final Plan plan;
    private final String title;
    private final Lazy<Server> node;
    private final FloodedRoutes routes = new FloodedRoutes();
    private int floodsSoFar;

    private Office(Testbed testbed, Plan plan, String title, Lazy<Server> node) {
        this.testbed = testbed;
        this.plan = plan;
        this.title = title;
        this.node = node;
    }

    /** The node has the heap that the documentation recommends. */
    public static Office inJetty(Testbed testbed, Plan plan) {
        String database = "bench_office";
        return new Office(testbed, plan, "office", testbed.lazy("office", folder -> new NodeProcess(folder, 0,
                testbed.databases().with(database), database, List.of("-Xmx2g"), testbed.options(OPTIONS))));
    }

    /** Returns no section if Tomcat is not installed. */
    public static List<Section> inTomcat(Testbed testbed, Plan plan) {
        return TomcatProcess.missing().isPresent() ? List.of() : List.of(new Office(testbed, plan, "office in Tomcat",
                testbed.tomcat("tomcat-office", "bench_tomcat_office", OPTIONS)));
    }

    @Override
    public List<String> names() {
        return ways().stream().flatMap(way -> floods().map(flood -> name(way, flood))).toList();
    }

    @Override
    public String measure() throws Exception {
        OfficePhase.Setup setup = prepare();
        Markdown table = new Markdown("way", "flood", "requests", "refused", "small: median, ms", "small: 99 %, ms",
                "video: 99 %, ms", "backup, MB/s", "answers to the flood", "target");
        for (String way : ways()) {
            List<String> floods = floods().filter(flood -> plan.wants(name(way, flood))).toList();
            if (!floods.isEmpty()) {
                Endpoint endpoint = way.equals(DIRECTLY) ? new Endpoint(node.get().port(), SocketFactory.getDefault())
                        : NginxProcess.inFrontOf(node.get(), testbed);
                if (!plan.warmUp().isZero()) {
                    OfficePhase warmUp = new OfficePhase(setup, endpoint, plan.warmUp());
                    warmUp.run();
                    warmUp.outcomes();
                }
                for (String flood : floods) {
                    table.row(measure(setup, endpoint, way, flood));
                }
            }
        }
        return format("""
                ### An %s

                %d accounts behind one address sync, browse, upload slowly and watch a video, beside one S3 backup.
                Target: none refused, and 99 of 100 small requests under a second.
                While another address floods a class of routes from %d connections: none refused.

                %s""", title, PEOPLE, Flood.CONNECTIONS, table);
    }

    private static List<String> ways() {
        return NginxProcess.missing().isPresent() ? List.of(DIRECTLY) : List.of(DIRECTLY, "nginx");
    }

    private Stream<String> floods() {
        return Stream.concat(Stream.of(NO_FLOOD), routes.byClass().keySet().stream());
    }

    private String name(String way, String flood) {
        return title + ": " + way + ", flood: " + flood;
    }

    private OfficePhase.Setup prepare() throws Exception {
        SpaceClient flooder = new SpaceClient(node.get());
        routes.prepare(flooder);
        byte[] photo = FloodedRoutes.photo();
        List<Employee> employees = new ArrayList<>();
        for (int number = 0; number < PEOPLE; number++) {
            employees.add(new Employee(flooder, number, photo));
        }
        OfficePhase.Setup setup = new OfficePhase.Setup(flooder, employees,
                employees.get(0).share("video.mp4", FloodedRoutes.random(OfficePhase.VIDEO_BYTES)),
                new Employee(flooder, PEOPLE, photo).createKey());
        try (HttpConnection connection = new HttpConnection(node.get().port())) {
            connection.exchange(setup.s3Put(OfficePhase.BUCKET, new byte[0]));
        }
        System.err.println(title + ": the accounts are ready");
        return setup;
    }

    /** Runs one phase, and returns its row. Each flood has a new address, which no earlier limit holds back. */
    private String[] measure(OfficePhase.Setup setup, Endpoint endpoint, String way, String flooded)
            throws InterruptedException {
        OfficePhase phase = new OfficePhase(setup, endpoint, plan.officePhase());
        Optional<Flood> flood = Optional.ofNullable(routes.byClass().get(flooded))
                .map(requests -> new Flood(endpoint, "127.0.1." + ++floodsSoFar, requests));
        phase.run();
        long backedUp = phase.successesSoFar(Kind.BACKUP) * OfficePhase.BACKUP_BYTES;
        Map<String, Integer> answers = flood.isPresent() ? flood.get().stop() : Map.of();
        List<Outcome> outcomes = phase.outcomes();

        Map<String, Integer> refused = new TreeMap<>();
        outcomes.forEach(outcome -> outcome.failure()
                .ifPresent(failure -> refused.merge(outcome.kind() + " " + failure, 1, Integer::sum)));
        double slow = percentile(outcomes, Kind::isSmall, 99);
        boolean isMet = refused.isEmpty() && (flood.isPresent() || slow < TARGET_MILLIS);
        String[] row = {way, flooded, format("%,d", outcomes.size()), refused.isEmpty() ? "0" : counts(refused),
                format("%,.0f", percentile(outcomes, Kind::isSmall, 50)), format("%,.0f", slow),
                format("%,.0f", percentile(outcomes, Kind.VIDEO::equals, 99)),
                format("%.1f", backedUp / 1e6 / plan.officePhase().toSeconds()), counts(answers),
                isMet ? "met" : "**missed**"};
        System.err.println(String.join(" | ", row) + "\n    median/99 % in ms: " + timesByKind(outcomes));
        return row;
    }

    private static String timesByKind(List<Outcome> outcomes) {
        return Stream.of(Kind.values()).map(kind -> format("%s %.0f/%.0f", kind,
                        percentile(outcomes, kind::equals, 50), percentile(outcomes, kind::equals, 99)))
                .collect(Collectors.joining(", "));
    }

    /** Returns milliseconds, by the nearest rank; NaN if there was no such request. */
    private static double percentile(List<Outcome> outcomes, Predicate<Kind> kinds, int percent) {
        double[] sorted = outcomes.stream().filter(outcome -> kinds.test(outcome.kind())).mapToDouble(Outcome::millis)
                .sorted().toArray();
        return sorted.length == 0 ? Double.NaN : sorted[(sorted.length * percent - 1) / 100];
    }

    private static String counts(Map<String, Integer> counts) {
        return counts.entrySet().stream().map(count -> count.getValue() + " × " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}

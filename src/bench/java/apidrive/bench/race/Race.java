package apidrive.bench.race;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.bench.measure.Machine;
import apidrive.bench.measure.Profiler;
import apidrive.bench.server.Programs;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the race and prints its tables; see {@code ops/bench/run race --help}. */
@Command(name = "ops/bench/run race", mixinStandardHelpOptions = true, sortOptions = false, description = {
        "Compares API Drive with MinIO, Garage and SeaweedFS through S3, and prints Markdown tables.",
        "Starts those whose programs (minio, garage, weed) are on the PATH; conda-forge has all three. They listen on "
                + "loopback, and their data is in a temporary folder that is removed at the end."})
public final class Race implements Callable<Integer> {
    private static final Duration WARM_UP_TURN = Duration.ofSeconds(1);
    private static final Duration FIRST_TURN = Duration.ofMillis(200);
    private static final int DISTANT_WARM_UP_DIVISOR = 2;  // it has only four workloads

    @Mixin
    private RaceOptions options;
    private List<String> command;

    public static void main(String[] arguments) {
        Race race = new Race();
        race.command = Stream.concat(Stream.of("race"), Stream.of(arguments)).toList();
        System.exit(new CommandLine(race).setCaseInsensitiveEnumValuesAllowed(true).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        List<Workload> all = !options.files.isEmpty() ? Workloads.ofManyFiles()
                : options.objectStore != null ? Workloads.ofObjectStore()
                : options.nodes > 1 ? Workloads.ofNetwork() : Workloads.ofOneNode(options.tree);
        if (options.list) {
            all.forEach(workload -> System.out.println(workload.name()));
            System.out.println(Flushes.NAME);
            return CommandLine.ExitCode.OK;
        }
        if (!options.files.isEmpty() && options.nodes > 1) {
            System.err.println("--files works only with one node");
            return CommandLine.ExitCode.USAGE;
        }
        Field field = new Field(options);
        Runtime.getRuntime().addShutdownHook(new Thread(field::close));
        System.out.println(Machine.heading(command, "Incompressible files, each new; 16 clients unless noted, and "
                + "one for 256 MiB; every byte that is read is checked"));
        field.omissions().forEach(System.out::println);
        List<Lane> lanes = chosen(all).stream().flatMap(workload -> field.entrants().stream()
                .filter(entrant -> field.runs(entrant, workload)).map(entrant -> new Lane(workload, entrant)))
                .toList();
        if (field.entrants().isEmpty() || lanes.isEmpty() && !options.wants(Flushes.NAME)) {
            System.err.println("no server runs a workload that --only matches; --list shows all names");
            return CommandLine.ExitCode.USAGE;
        }
        field.start();
        for (Entrant entrant : field.entrants()) {
            warmUp(entrant, lanes.stream().filter(lane -> lane.entrant() == entrant).toList());
        }
        print(new Results(field.entrants(), lanes, runRounds(lanes)));
        if (!options.files.isEmpty()) {
            printSizes(field.entrants().stream().map(NodeWithFiles.class::cast).toList(), lanes);
        }
        if (options.profile != null) {
            profile(lanes);
        }
        return CommandLine.ExitCode.OK;
    }

    private List<Workload> chosen(List<Workload> all) {
        Set<String> names = all.stream().filter(workload -> options.wants(workload.name()))
                .flatMap(workload -> Stream.of(workload.name(), workload.baseline()))
                .collect(Collectors.toCollection(HashSet::new));
        if (!Programs.isOnPath(RcloneCopy.PROGRAM) && names.remove(RcloneCopy.NAME)) {
            System.out.println("`rclone copy` is left out: `rclone` is not on the PATH.");
        }
        return all.stream().filter(workload -> names.contains(workload.name())).toList();
    }

    /** Gives each workload a short turn. A JVM then gets more, preferably of workloads with many requests. */
    private void warmUp(Entrant entrant, List<Lane> lanes) throws Exception {
        for (Lane lane : lanes) {
            lane.load().prepare();
            if (!lane.load().isSingleExchange()) {
                lane.run("first turn", FIRST_TURN);
            }
        }
        if (!(entrant instanceof ApiDrive) || lanes.isEmpty()) {
            return;
        }
        List<Lane> timed = lanes.stream().filter(lane -> !lane.load().isSingleExchange()).toList();
        Iterator<Lane> next = Iterators.cycle(timed.isEmpty() ? lanes : timed);
        long until = System.nanoTime() + Duration.ofSeconds(options.warmUp).toNanos()
                / (entrant instanceof DistantDatabase ? DISTANT_WARM_UP_DIVISOR : 1);
        while (System.nanoTime() < until) {
            next.next().run("warm-up", WARM_UP_TURN);
        }
    }

    /** Runs the rounds in alternating order, so that no entrant always follows the same one. */
    private Memory runRounds(List<Lane> lanes) throws Exception {
        Memory memory = new Memory();
        for (int round = 1; round <= options.rounds; round++) {
            for (Lane lane : round % 2 == 1 ? lanes : Lists.reverse(lanes)) {
                lane.turns().add(lane.run("round " + round, options.turn()));
                memory.sample(lane.entrant());
                lane.awaitQuiet();
            }
        }
        return memory;
    }

    private void print(Results results) throws Exception {
        if (!results.lanes().isEmpty()) {
            System.out.println("\n" + results.rateTable());
            if (results.entrants().size() > 1) {
                System.out.println(results.ratioTable());
            }
            System.out.println(results.cpuTable());
            if (options.objectStore != null) {
                String store = Iterables.getLast(results.entrants()).name();
                System.out.println(Targets.table(Targets.ofObjectStore(store), results));
            } else if (options.files.isEmpty()) {
                System.out.println(Targets.table(options.nodes > 1 ? Targets.NETWORK : Targets.ONE_NODE, results));
            }
        }
        Map<String, String> flushes = new HashMap<>();
        if (options.wants(Flushes.NAME)) {
            for (Entrant entrant : results.entrants()) {
                flushes.put(entrant.name(), Flushes.perPut(entrant));
            }
        }
        System.out.println(results.serverTable(flushes));
    }

    private static void printSizes(List<NodeWithFiles> nodes, List<Lane> lanes) throws Exception {
        System.out.println(SizeReport.bufferTable(lanes));
        System.out.println(SizeReport.adminTable(nodes));
        nodes.forEach(node -> System.out.println("- " + node.name() + ": " + node.summary()));
    }

    private void profile(List<Lane> lanes) throws Exception {
        Profiler profiler = new Profiler(options.profile);
        for (Lane lane : lanes) {
            if (lane.entrant() instanceof ApiDrive node) {
                lane.load().prepareTurn(options.turn());
                List<Connection> superusers = new ArrayList<>();
                for (Path server : node.postgresFolders()) {
                    superusers.add(ApiDrive.superuser(server));
                }
                profiler.run(lane.load(), options.turn(), superusers, node.postmasters());
                for (Connection superuser : superusers) {
                    superuser.close();
                }
            }
        }
    }
}

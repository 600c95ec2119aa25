package apidrive.failures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind {@code ops/test/chunk-failures}: injects all faults repeatedly, for a given time. */
@Command(name = "ops/test/chunk-failures", mixinStandardHelpOptions = true, sortOptions = false, description = {
        "Starts a network of nodes, each with its own process and PostgreSQL, and injects faults while clients store "
                + "and retrieve. Fails if an acknowledged chunk is lost or lacks a copy at the end, or if a node ever "
                + "returned wrong bytes."})
public final class Failures implements Callable<Integer> {
    private static final Duration HOLD = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(40);

    @Option(names = "--minutes", defaultValue = "10",
            description = "How long to inject new faults. Default: ${DEFAULT-VALUE}")
    private int minutes;
    @Option(names = "--seed", description = "Determines the order of faults and the affected nodes. With an even "
            + "seed, the nodes share a key. Default: the current time")
    private long seed = System.nanoTime();
    @Option(names = "--nodes", defaultValue = "5", description = "3 to 9. Default: ${DEFAULT-VALUE}")
    private int nodes;
    @Option(names = "--war", defaultValue = "target/apidrive.war",
            description = "The build. Default: ${DEFAULT-VALUE}")
    private Path war;
    @Option(names = "--previous", paramLabel = "WAR", description = "An earlier build to start with; the nodes are "
            + "then upgraded one by one under load. Default: none; rolling restarts use the same build")
    private Path previous;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Failures()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (nodes < Cluster.COPIES || nodes > 9) {
            System.err.println("--nodes is 3 to 9");
            return CommandLine.ExitCode.USAGE;
        }
        System.out.println("--seed " + seed + " --nodes " + nodes + " --minutes " + minutes);
        Path folder = Files.createTempDirectory("apidrive-failures");
        Build build = new Build(war.toAbsolutePath());
        boolean isUpgrade = previous != null;
        Build first = isUpgrade ? new Build(previous.toAbsolutePath()) : build;
        if (!isUpgrade) {
            System.out.println("no --previous build: rolling restarts use the same build");
        } else if (!build.hasSameSchemaAs(first)) {
            System.out.println("the previous build has another schema: downgrades are skipped");
        }
        try (Cluster cluster = new Cluster(folder, nodes, seed % 2 == 0, first)) {
            cluster.start();
            try (FaultRun run = new FaultRun(cluster, seed, HOLD, PAUSE, System.out)) {
                run.start();
                if (isUpgrade) {
                    run.inject(RollingRestart.to(build));
                }
                while (run.age().toMinutes() < minutes) {
                    run.inject(all(build, first), Duration.ofMinutes(minutes));
                }
                return run.verify().isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
            }
        }
    }

    private static List<Fault> all(Build build, Build first) throws IOException {
        List<Fault> all = new ArrayList<>(List.of(new NodeKilled(), new PostgresKilled(), new DiskLost(),
                new NodePaused(), new NetworkCut(),
                PeerMisbehaves.wrongBytes(), PeerMisbehaves.endlessAnswers(), PeerMisbehaves.noAnswers(),
                PeerMisbehaves.slowAnswers(),
                PeerMisbehaves.closedConnections(), new NodeFull(), RollingRestart.of(build)));
        if (first != build && build.hasSameSchemaAs(first)) {
            all.add(RollingRestart.backTo(first, build));
        }
        return all;
    }
}

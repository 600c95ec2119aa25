package apidrive.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

import apidrive.bench.measure.Machine;
import apidrive.bench.network.LargeServer;
import apidrive.bench.network.NetworkHeal;
import apidrive.bench.network.NetworkRetrievals;
import apidrive.bench.network.NetworkStores;
import apidrive.bench.network.NetworkSync;
import apidrive.bench.office.Office;
import apidrive.bench.server.Hosts;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the selected benchmarks and prints their tables; see {@code ops/bench/run --help}. */
@Command(name = "ops/bench/run", mixinStandardHelpOptions = true, sortOptions = false, description = {
        "Compares a node with bare JDBC on the same PostgreSQL, nginx and file servers, and prints Markdown tables.",
        "Starts what it needs on loopback, keeps its data in a temporary folder, and removes all of it at the end.",
        "--list shows all benchmarks, --only selects some. Servers that are not installed are reported and skipped.",
        "'ops/bench/run race' compares files through S3 with MinIO, Garage and SeaweedFS; it has its own --help."})
public final class Bench implements Callable<Integer> {
    @Mixin
    private Plan plan;

    private List<String> command;

    public static void main(String[] arguments) {
        Bench bench = new Bench();
        bench.command = List.of(arguments);
        System.exit(new CommandLine(bench).setCaseInsensitiveEnumValuesAllowed(true).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        NodeProcess.use(plan.war());
        Testbed testbed = new Testbed(plan);
        Runtime.getRuntime().addShutdownHook(new Thread(testbed::close));
        List<List<Section>> groups;
        try {
            groups = groups(testbed);
        } catch (IllegalArgumentException | IOException e) {
            System.err.println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        if (plan.isList()) {
            groups.forEach(group -> group.forEach(section -> section.names().forEach(System.out::println)));
            return CommandLine.ExitCode.OK;
        }
        if (groups.stream().flatMap(List::stream).noneMatch(this::isWanted)) {
            System.err.println("--only matches no benchmark; --list shows all names");
            return CommandLine.ExitCode.USAGE;
        }
        System.out.println(Machine.heading(command, "Chunks of 64 KiB, incompressible, each "
                + "new; PostgreSQL's fsync and the node's digest checks on, nothing else flushes"));
        for (List<Section> group : groups) {
            for (Section section : group.stream().filter(this::isWanted).toList()) {
                System.out.println(section.measure());
            }
            testbed.stopServers();
        }
        return CommandLine.ExitCode.OK;
    }

    private boolean isWanted(Section section) {
        return section.names().stream().anyMatch(plan::wants);
    }

    /** Returns the sections in groups that share their servers. */
    private List<List<Section>> groups(Testbed testbed) throws Exception {
        Hosts hosts = new Hosts(testbed, plan);
        Catalogue catalogue = new Catalogue(testbed, plan, hosts);
        return List.of(
                List.of(new Rates(testbed, plan, catalogue), new Latencies(testbed, plan, catalogue),
                        new Sizes(testbed, hosts)),
                List.of(new ObjectCosts(testbed, plan)),
                List.of(new SmallObjects(testbed, plan)),
                List.of(new ProtocolRates(testbed, plan)),
                List.of(new ManyKeys(testbed), new LargeRewind(testbed), new SyncApps(testbed)),
                List.of(new Searches(testbed)),
                List.of(new LargeImport(testbed)),
                List.of(new LargeLock(testbed)),
                List.of(new ProtocolMemory(testbed, plan)),
                List.of(new IdleConnections(testbed, plan)),
                List.of(Office.inJetty(testbed, plan)),
                Office.inTomcat(testbed, plan),
                List.of(new Expiry(testbed, plan)),
                List.of(new RetentionCost(testbed)),
                List.of(new ReadLogCost(testbed, plan)),
                List.of(new DirectoryDumps(testbed, plan)),
                List.of(new FullDisk(testbed, plan)),
                List.of(new ManyChunks(testbed, plan)),
                List.of(new ReplicationStatusCost(testbed, plan)),
                List.of(new NetworkStores(testbed, plan)),
                List.of(new NetworkRetrievals(testbed, plan)),
                List.of(new NetworkHeal(testbed, plan)),
                List.of(new NetworkSync(testbed, plan)),
                List.of(new LargeServer(testbed, plan)));
    }
}

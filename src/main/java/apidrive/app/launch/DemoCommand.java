package apidrive.app.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.name.UserHome;
import apidrive.common.os.IdleMemory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code demo}: runs a network of several nodes on this machine, until the process ends. */
@Command(name = "demo", description = {
        "Starts a network of several nodes on this machine. Ctrl-C or SIGTERM stops them.",
        "Each node has its own process, address, port and database. With three or more, the drive goes on "
                + "whichever one you kill. A later demo in the same folder reuses the data."})
final class DemoCommand extends Subcommand {
    private static final int MAX_NODES = 20;
    private static final int MAX_PORT = 65_535;
    /** Silenced, so that only the demo's own messages appear. The strong references preserve their levels. */
    private static final List<Logger> NOISY_LOGGERS = List.of(Logger.getLogger("apidrive"),
            Logger.getLogger("com.zaxxer.hikari"));

    private final Path war;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
            description = "The number of nodes, 1 to 20. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--port", paramLabel = "PORT", defaultValue = "8080", description = "The lowest port; "
            + "the others use the following ports. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--zones", paramLabel = "N", defaultValue = "3", description = "The number of zones. "
            + "Nodes are spread over them evenly. Default: ${DEFAULT-VALUE}.")
    private int zones;

    @Option(names = "--data", paramLabel = "FOLDER",
            description = "The folder for all data and logs. Default: ~/.apidrive/demo.")
    private Path data;

    @Option(names = "--heal-delay", paramLabel = "DURATION", defaultValue = "30s",
            description = "How long a node may be dead before its chunks are copied elsewhere; "
                    + "short, so that you can watch. Default: ${DEFAULT-VALUE}.")
    private Duration healDelay;

    @Option(names = "--slots", paramLabel = "SLOTS", defaultValue = "1GiB", description = "The capacity of each node, "
            + "as a size or in slots of 64 KiB. Only used slots need disk space. Default: ${DEFAULT-VALUE}.")
    private String slots;

    @Option(names = "--restart", description = "Restart a node when it exits.")
    private boolean restart;

    DemoCommand(Path war) {
        this.war = war;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        require(nodes >= 1 && nodes <= MAX_NODES, "--nodes must be 1 to " + MAX_NODES);
        require(zones >= 1, "--zones must be at least 1");
        require(port >= 1 && port <= MAX_PORT - nodes + 1, "--port must be 1 to " + (MAX_PORT - nodes + 1));
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.SEVERE));
        PrintWriter out = out();
        Path folder = data != null ? data.toAbsolutePath().normalize()
                : UserHome.path().resolve(".apidrive/demo");
        DemoPlan plan = new DemoPlan(war, folder, nodes, port, zones, slots, healDelay);
        require(Files.notExists(plan.folder(nodes + 1)), "the demo in " + folder + " has more than " + nodes
                + " nodes, and may need them: raise --nodes, or name another folder with --data");
        plan.requireFreePorts();
        out.println("Starting " + nodes + (nodes == 1 ? " node" : " nodes") + ", data and logs in " + folder + " ...");
        try (Demo demo = Demo.start(plan, out)) {
            DemoMessages.greet(out, plan, demo.nodes(), new DemoDrive(plan, demo.nodes()).prepare(out));
            IdleMemory.release();
            demo.watch(restart, out);
            return ExitCode.DONE;
        }
    }

    private void require(boolean condition, String rule) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), rule);
        }
    }
}

package apidrive.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.client.login.AdminOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state}: sets the state of a server in its network. */
@Command(name = "state", description = "Sets the state of a server in its network. The state survives restarts.")
final class StateCommand implements Callable<Integer> {
    static final String DRAINING = "draining";
    private static final List<String> STATES = List.of("active", "read-only", DRAINING, "left");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The states that shell completion offers. */
    static final class States implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return STATES.iterator();
        }
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "STATE", completionCandidates = States.class, description = "active: stores and serves "
            + "chunks. read-only: accepts no new chunks. draining: moves its chunks to other servers. left: is no "
            + "longer part of the network.")
    private String state;

    @Mixin
    private AdminOptions admin;

    @Override
    public Integer call() throws InterruptedException {
        if (!STATES.contains(state)) {
            throw new CommandFailure(ExitCode.USAGE, "the state must be one of " + String.join(", ", STATES));
        }
        setState(admin, state, spec);
        return ExitCode.DONE;
    }

    static void setState(AdminOptions admin, String state, CommandSpec spec) throws InterruptedException {
        Document answer = admin.send("PUT", "state", new Document().with("State", state), TIMEOUT);
        spec.commandLine().getOut().println(Table.value(answer, "State"));
        spec.commandLine().getOut().flush();
    }
}

package apidrive.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code state}: sets the state of a server in its network. */
@Command(name = "state", description = "Sets the state of a server in its network. The state survives restarts.")
final class StateCommand extends Subcommand {
    private static final List<String> STATES = List.of("active", "read-only", "draining", "left");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The states that shell completion offers. */
    static final class States implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return STATES.iterator();
        }
    }

    @Parameters(paramLabel = "STATE", completionCandidates = States.class, description = "active: stores and serves "
            + "chunks. read-only: accepts no new chunks. draining: moves its chunks to other servers. left: is no "
            + "longer part of the network.")
    private String state;

    @Mixin
    private ServerOptions server;

    @Override
    public Integer call() throws InterruptedException {
        if (!STATES.contains(state)) {
            throw new CommandFailure(ExitCode.USAGE, "the state must be one of " + String.join(", ", STATES));
        }
        Document answer = server.admin("PUT", "network/state", new Document().with("State", state), TIMEOUT);
        out().println(Table.value(answer, "State"));
        return ExitCode.DONE;
    }
}

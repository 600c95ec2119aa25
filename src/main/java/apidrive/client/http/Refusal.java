package apidrive.client.http;

import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.problem.Problem;

/** Ends a command because a server has answered with an error. */
public final class Refusal extends CommandFailure {
    private final Optional<Problem> problem;

    public Refusal(ServerUrl server, ServerResponse answer) {
        super(ExitCode.FAILED, server + ": " + answer.describe());
        this.problem = answer.problem();
    }

    public boolean is(Problem wanted) {
        return problem.equals(Optional.of(wanted));
    }
}

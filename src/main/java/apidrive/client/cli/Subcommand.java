package apidrive.client.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command of the program. {@link #call} returns an {@link ExitCode}. */
public abstract class Subcommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    /** Standard output, for results. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Standard error, for notes and warnings. */
    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }
}

package apidrive.app.launch;

import java.io.IOException;
import java.io.OutputStream;

import apidrive.common.job.Threads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Exits this process when its standard input ends. The parent process owns the write end of the pipe, which the
 * system closes when the parent exits, even after kill -9.
 */
final class ExitOnEndOfInput {
    /** Hidden from the help: if standard input is already closed, the program exits at once and seems broken. */
    static final String OPTION = "--end-with-input";

    private ExitOnEndOfInput() {
    }

    static void addTo(CommandSpec spec) {
        spec.addOption(OptionSpec.builder(OPTION).type(boolean.class).arity("0").hidden(true).build());
    }

    /** Starts watching standard input if the option is set. */
    static void watchIfRequested(ParseResult parsed) {
        if (parsed.hasMatchedOption(OPTION)) {
            Threads.start("apidrive-input", ExitOnEndOfInput::watch);
        }
    }

    private static void watch() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // a read error counts as the end of input
        }
        System.exit(0);
    }
}

package apidrive.client.files.rewind;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Moment;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveHistory;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.common.name.ShellWord;
import apidrive.common.wire.Document;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command that previews a rewind, starts it, prints how to undo it, and waits for its end. */
abstract class RewindingCommand extends Subcommand {
    static final String TIME_HELP = "A time such as 2026-12-27T13:00:00Z; a local time such as '2026-12-27 14:00'; "
            + "a date, for its start; or how long ago: 30m, 2h, 3d.";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(names = {"-n", "--dry-run"}, description = "Print what would change, and change nothing.")
    boolean isDryRun;

    @Mixin
    DriveOptions drive;

    /** Returns the arguments of the command that undoes the rewind with this status. */
    abstract List<String> toUndo(DrivePath folder, Document status);

    /** Returns the arguments of the command that runs this rewind again. */
    abstract List<String> toRepeat(DrivePath folder, Instant moment);

    /** Reads the value of an option with {@link #TIME_HELP}. Throws {@link ParameterException}. */
    final Instant moment(String option, String typed) {
        return Moment.parse(typed, ZonedDateTime.now().truncatedTo(ChronoUnit.SECONDS)).orElseThrow(() ->
                new ParameterException(spec.commandLine(), option + " needs a time such as 2026-12-27T13:00:00Z or "
                        + "'2026-12-27 14:00', a date, or a duration such as 30m, 2h or 3d"));
    }

    /** Returns an {@link ExitCode}. {@code filter} continues the query of the requests; empty: all goes back. */
    final int run(DriveFiles files, DrivePath folder, Instant moment, String filter) throws InterruptedException {
        Preview preview = new Preview(files, folder, moment, filter);
        for (Effect effect : Effect.values()) {
            if (isDryRun || effect.isWarning()) {
                preview.printItems(effect, out());
            }
        }
        preview.printSummary(err());
        if (preview.isEmpty()) {
            note("nothing has changed since then");
        }
        return isDryRun || preview.isEmpty() ? ExitCode.DONE : rewind(new DriveHistory(files), folder, moment, filter);
    }

    private int rewind(DriveHistory history, DrivePath folder, Instant moment, String filter)
            throws InterruptedException {
        Document started = history.startRewind(folder, moment, filter);
        if (number(started, "Steps") == 0) {
            note("there is nothing that a rewind can change");
            return ExitCode.DONE;
        }
        // Before the wait, because the server goes on if this command is interrupted.
        out().println("to undo: " + command(toUndo(folder, started)));
        long skipped = number(awaitEnd(history, folder, started), "Skipped");
        if (skipped > 0) {
            note(skipped + " steps were skipped, because files are locked or have changed; to try them again, run "
                    + command(toRepeat(folder, moment)));
            return ExitCode.INCOMPLETE;
        }
        note("the rewind has finished");
        return ExitCode.DONE;
    }

    /** Returns the last known status. The server has only that of the newest rewind, which begins after this one. */
    private Document awaitEnd(DriveHistory history, DrivePath folder, Document started) throws InterruptedException {
        Document status = started;
        try (Progress progress = new Progress(err(), false, Progress.isTerminal(), "rewinding",
                number(started, "Steps") - number(started, "Done"), Progress.PLAIN_COUNT)) {
            while (!status.get("IsFinished", Boolean.class).orElseThrow()) {
                Thread.sleep(POLL_INTERVAL);
                Document next = history.lastRewind(folder);
                if (!next.text("StartedAt").equals(started.text("StartedAt"))) {
                    break;
                }
                progress.advance(number(next, "Done") - number(status, "Done"));
                status = next;
            }
        }
        return status;
    }

    /** The command with these arguments, and with the same server and token. */
    private String command(List<String> arguments) {
        Stream<String> connection = Stream.of("--server", "--token-file").flatMap(name ->
                spec.findOption(name).originalStringValues().stream().flatMap(value -> Stream.of(name, value)));
        return Stream.concat(arguments.stream(), connection).map(ShellWord::of)
                .collect(Collectors.joining(" ", "apidrive ", ""));
    }

    final void note(String text) {
        err().println(Table.printable(text));
    }

    private static long number(Document status, String name) {
        return status.number(name).orElseThrow();
    }
}

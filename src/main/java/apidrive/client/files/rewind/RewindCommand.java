package apidrive.client.files.rewind;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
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
import apidrive.client.http.Http;
import apidrive.common.name.ShellWord;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code rewind}: puts a folder back as it was at an earlier moment. */
@Command(name = "rewind", mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n", description = {
    "Puts a folder of the drive back as it was at an earlier time.",
    "Names, places and contents go back, and what was created since goes to the trash. The command names what cannot "
    + "come back and what returns into a shared folder, and prints the command that undoes the rewind."}, footer = {
    "  apidrive rewind drive:/ --to 2h --dry-run",
    "  apidrive rewind drive:/photos --to '2026-12-27 14:00'"})
public final class RewindCommand extends Subcommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Parameters(paramLabel = "PATH", description = "The folder, which may have been deleted since.")
    private DrivePath path;

    @Option(names = "--to", paramLabel = "TIME", required = true, description = "A time such as 2026-12-27T13:00:00Z; "
            + "a local time such as '2026-12-27 14:00'; a date, for its start; or how long ago: 30m, 2h, 3d.")
    private String to;

    @Option(names = {"-n", "--dry-run"}, description = "Print what would change, and change nothing.")
    private boolean isDryRun;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        Instant moment = Moment.parse(to, ZonedDateTime.now().truncatedTo(ChronoUnit.SECONDS)).orElseThrow(() ->
                new ParameterException(spec.commandLine(), "--to needs a time such as 2026-12-27T13:00:00Z or "
                        + "'2026-12-27 14:00', a date, or a duration such as 30m, 2h or 3d"));
        DrivePath folder = path.asFolder();
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            Preview preview = new Preview(files, folder, moment);
            note((isDryRun ? "a rewind would take " : "rewinding ") + folder + " to " + Table.time(moment));
            for (Effect effect : Effect.values()) {
                if (isDryRun || effect.isWarning()) {
                    preview.printItems(effect, out());
                }
            }
            preview.printSummary(err());
            if (preview.isEmpty()) {
                note("nothing has changed since then");
            }
            return isDryRun || preview.isEmpty() ? ExitCode.DONE : rewind(new DriveHistory(files), folder, moment);
        }
    }

    private int rewind(DriveHistory history, DrivePath folder, Instant moment) throws InterruptedException {
        Document started = history.startRewind(folder, moment);
        if (number(started, "Steps") == 0) {
            note("there is nothing that a rewind can change");
            return ExitCode.DONE;
        }
        // Before the wait, because the server goes on if this command is interrupted.
        out().println("to undo: " + command(folder, started.text("UndoTo").orElseThrow()));
        out().flush();
        long skipped = number(awaitEnd(history, folder, started), "Skipped");
        if (skipped > 0) {
            note(skipped + " steps were skipped, because files are locked or have changed; to try them again, run "
                    + command(folder, moment.toString()));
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
                Thread.sleep(POLL_INTERVAL.toMillis());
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

    /** The command for another moment, with the same server and token. */
    private String command(DrivePath folder, String moment) {
        Stream<String> connection = Stream.of("--server", "--token-file").flatMap(name ->
                spec.findOption(name).originalStringValues().stream().flatMap(value -> Stream.of(name, value)));
        return Stream.concat(Stream.of("apidrive", "rewind", folder.toString(), "--to", moment), connection)
                .map(ShellWord::of).collect(Collectors.joining(" "));
    }

    private void note(String text) {
        err().println(Table.printable(text));
        err().flush();
    }

    private static long number(Document status, String name) {
        return status.number(name).orElseThrow();
    }
}

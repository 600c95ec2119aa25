package apidrive.client.files.rewind;

import java.time.Instant;
import java.util.List;

import apidrive.client.cli.Table;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rewind}: puts a folder back as it was at an earlier moment. */
@Command(name = "rewind", footerHeading = "%nExamples:%n", description = {
    "Puts a folder of the drive back as it was at an earlier time.",
    "Names, places and contents go back, and what was created since goes to the trash. The command names what cannot "
    + "come back and what returns into a shared folder, and prints the command that undoes the rewind."}, footer = {
    "  apidrive rewind drive:/ --to 2h --dry-run",
    "  apidrive rewind drive:/photos --to '2026-12-27 14:00'"})
public final class RewindCommand extends RewindingCommand {
    @Parameters(paramLabel = "PATH", description = "The folder, which may have been deleted since.")
    private DrivePath path;

    @Option(names = "--to", paramLabel = "TIME", required = true, description = TIME_HELP)
    private String to;

    @Override
    public Integer call() throws InterruptedException {
        Instant moment = moment("--to", to);
        DrivePath folder = path.asFolder();
        try (Http http = drive.http()) {
            note((isDryRun ? "a rewind would take " : "rewinding ") + folder + " to " + Table.time(moment));
            return run(drive.files(http), folder, moment, "");
        }
    }

    @Override
    List<String> toUndo(DrivePath folder, Document status) {
        return toRepeat(folder, Instant.parse(status.text("UndoTo").orElseThrow()));
    }

    @Override
    List<String> toRepeat(DrivePath folder, Instant moment) {
        return List.of("rewind", folder.toString(), "--to", moment.toString());
    }
}

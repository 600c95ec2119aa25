package apidrive.client.files;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.Http;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code restore}: lists the trash of the drive, and takes files and folders out of it. */
@Command(name = "restore", mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n", description = {
    "Restores files and folders from the trash of the drive.",
    "Without a path, it lists what you can restore, with the time of removal and the old path. The path "
    + "drive:@NAME/ lists the trash of another space."}, footer = {
    "  apidrive restore",
    "  apidrive restore drive:/photos/cat.jpg"})
public final class RestoreCommand extends Subcommand {
    private static final String ROW = "%-24s  %s%s%n";

    @Parameters(paramLabel = "PATH", arity = "0..*", description = "Old paths of the files and folders.")
    private List<DrivePath> paths = List.of(DrivePath.TOP);

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            return drive.forEach(paths, path -> restoreOrList(path, files));
        }
    }

    private void restoreOrList(DrivePath path, DriveFiles files) throws InterruptedException {
        DrivePath top = path.top();
        List<Document> trash = new ArrayList<>();
        int unreadable = files.listTrash(top, trash::add);
        if (unreadable > 0) {
            err().println("apidrive: " + top + ": " + unreadable + " of the names in its trash "
                    + "cannot be decrypted; they were changed on the server");
        }
        if (path.equals(top)) {
            PrintWriter out = out();
            trash.forEach(item -> out.printf(ROW, Table.value(item, "DeletedAt"), top, Table.value(item, "Path")));
            out.flush();
        } else {
            files.restore(top, last(trash, path).orElseThrow(() -> new CommandFailure(ExitCode.FAILED,
                    path + " is not in the trash; to list the trash, run apidrive restore " + top)));
        }
    }

    /** Returns the item most recently removed from this path, preferring a file to a folder. */
    private static Optional<Document> last(List<Document> trash, DrivePath path) {
        return last(trash, path.path()).or(() -> last(trash, path.asFolder().path()));
    }

    private static Optional<Document> last(List<Document> trash, String path) {
        return trash.stream().filter(item -> item.text("Path").equals(Optional.of(path)))
                .reduce((before, after) -> after.text("DeletedAt").orElse("")
                .compareTo(before.text("DeletedAt").orElse("")) < 0 ? before : after);
    }
}

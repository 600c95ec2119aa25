package apidrive.client.files;

import java.io.PrintWriter;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.Http;
import apidrive.common.text.Formats;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ls}: lists a folder of the drive. */
@Command(name = "ls", description = {"Lists files and folders of the drive.",
    "Prints the size, the time of the last change and the name. Folders end in a slash."},
    footerHeading = "%nExample:%n", footer = "  apidrive ls drive:/photos")
public final class LsCommand extends Subcommand {
    private static final String ROW = "%16s  %18s  %s%n";

    @Parameters(paramLabel = "PATH", arity = "0..1", defaultValue = "drive:/",
            description = "A folder or file. Default: ${DEFAULT-VALUE}.")
    private DrivePath path;

    @Option(names = {"-r", "-R", "--recursive"}, description = "Also list the contents of subfolders.")
    private boolean isRecursive;

    @Option(names = "--bytes", description = "Print exact sizes in bytes.")
    private boolean isExact;

    @Option(names = "--json", description = "Print one JSON document per line, with the SHA-256 of each file as "
            + "its ETag.")
    private boolean isJson;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = out();
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            DriveFile found = files.require(path);
            if (found.isFolder()) {
                files.list(path, isRecursive, file -> print(file, out));
            } else {
                print(found, out);
            }
        }
        return ExitCode.DONE;
    }

    private void print(DriveFile file, PrintWriter out) {
        if (isJson) {
            out.println(Table.json(file.document()));
        } else {
            String size = isExact ? Long.toString(file.size()) : Formats.bytes(file.size());
            out.printf(ROW, file.isFolder() ? "" : size,
                    file.modifiedAt().map(Table::time).orElse(""),
                    Table.printable(file.name()) + (file.isFolder() ? "/" : file.lockNote()));
        }
    }
}

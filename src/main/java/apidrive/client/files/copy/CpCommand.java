package apidrive.client.files.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.UserFolders;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import apidrive.common.name.FileName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code cp}: copies files and folders to the drive, from it, and within it. */
@Command(name = "cp", footerHeading = "%nExamples:%n", description = {
    "Copies files to the drive, from it, or within it.",
    "Paths on the drive begin with drive:/, or with drive:@NAME/ for another space; all others are local.",
    "As with Unix cp, the copies go into "
    + "the target if it is a folder or ends in a slash; otherwise the copy gets the name of the target.",
    "After an interruption, run the same command again: it skips what is there already and continues unfinished "
    + "files."},
    footer = {
    "  apidrive cp cat.jpg drive:/photos/",
    "  apidrive cp -r photos drive:/backup/",
    "  apidrive cp -r drive:/backup/photos .",
    "  apidrive cp drive:/a.txt drive:@team/b.txt"})
public final class CpCommand extends Subcommand {
    @Parameters(paramLabel = "SOURCE... TARGET", arity = "2..*", hideParamSyntax = true,
            description = "The files and folders to copy, followed by the target.")
    private List<String> paths;

    @Option(names = {"-r", "-R", "--recursive"}, description = "Copy folders with everything in them.")
    private boolean isRecursive;

    @Mixin
    private DriveOptions drive;

    @Mixin
    private TransferOptions transfer;

    private final CopyTasks tasks = new CopyTasks();
    private List<String> sources;
    private Report report;

    @Override
    public Integer call() throws IOException, InterruptedException {
        transfer.validate();
        sources = paths.subList(0, paths.size() - 1);
        report = new Report(transfer);
        String target = paths.getLast();
        if (!DrivePath.isOnDrive(target) && !sources.stream().allMatch(DrivePath::isOnDrive)) {
            throw new ParameterException(spec.commandLine(), "either the sources or the target have to be on the "
                    + "drive: write drive:/PATH");
        }
        Path unfinished = UserFolders.resumeFile("cp", drive.server().toString(),
                Path.of("").toAbsolutePath().toString(), String.join("\n", paths));
        try (Http http = transfer.http(drive)) {
            if (DrivePath.isOnDrive(target)) {
                DriveFiles files = drive.writableFiles(http);
                drive.noteIfPublic(drive.path(target), files);
                files.refuseGroupName(drive.path(target));
                addToDrive(drive.path(target), files, unfinished);
            } else {
                addFromDrive(target, drive.files(http), unfinished);
            }
            tasks.run("cp", transfer, report);
        }
        int code = report.finish();
        if (code == ExitCode.DONE || tasks.isEmpty()) {
            Files.deleteIfExists(unfinished);
        }
        return code;
    }

    private void addToDrive(DrivePath target, DriveFiles files, Path unfinished)
            throws IOException, InterruptedException {
        boolean isInto = isInto(target.isFolder(), files.find(target.asFolder()).isPresent(), unfinished);
        CopyToDrive copy = new CopyToDrive(files, new Upload(files, transfer.retryTimeout()), tasks, report);
        for (String source : sources) {
            report.attempt(source, () -> {
                if (DrivePath.isOnDrive(source)) {
                    DrivePath from = drive.path(source);
                    copy.add(from, isInto ? target.child(from.name()) : target, isRecursive);
                } else {
                    Path from = Path.of(source);
                    copy.add(from, isInto ? target.child(name(from)) : target, isRecursive);
                }
            });
        }
    }

    private void addFromDrive(String target, DriveFiles files, Path unfinished)
            throws IOException, InterruptedException {
        Path to = Path.of(target);
        boolean isInto = isInto(target.endsWith("/"), Files.isDirectory(to), unfinished);
        requireFolder(to, isInto);
        Download download = new Download(files.reader(transfer.retryTimeout()));
        CopyFromDrive copy = new CopyFromDrive(files, download, tasks, transfer::note);
        for (String source : sources) {
            DrivePath from = drive.path(source);
            report.attempt(source, () -> {
                boolean isNamed = isInto && !from.name().isEmpty();
                copy.add(from, isNamed ? to.resolve(FileName.local(from.name())) : to, isRecursive);
            });
        }
    }

    /**
     * Whether to copy into the target folder, rather than to the target path itself. If the marker file
     * {@code unfinished} exists, an interrupted run of the same command created the target folder; this run then
     * resumes that copy instead of nesting a second one inside it.
     */
    private boolean isInto(boolean isNamedAsFolder, boolean isFolder, Path unfinished) throws IOException {
        if (isNamedAsFolder || isFolder && !Files.exists(unfinished)) {
            return true;
        }
        if (sources.size() > 1) {
            throw new ParameterException(spec.commandLine(), "several sources need a folder as target: end it "
                    + "with a slash");
        }
        if (isRecursive && !isFolder) {
            Files.createDirectories(unfinished.getParent());
            Files.write(unfinished, new byte[0]);
        }
        return false;
    }

    /** Creates the target folder if {@code isInto} is set; otherwise checks that the target's parent exists. */
    private static void requireFolder(Path target, boolean isInto) throws IOException {
        Path folder = isInto ? target : target.toAbsolutePath().getParent();
        if (isInto) {
            Files.createDirectories(folder);
        } else if (!Files.isDirectory(folder)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no folder " + folder);
        }
    }

    /** The name of the copy in the target; empty for {@code .} and {@code ..}: only their contents are copied. */
    private static String name(Path source) {
        String name = source.getFileName() == null ? "" : source.getFileName().toString();
        return name.equals(".") || name.equals("..") ? "" : name;
    }
}

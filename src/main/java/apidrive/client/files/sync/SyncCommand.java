package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.files.copy.Download;
import apidrive.client.files.copy.Upload;
import apidrive.client.http.Http;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code sync}: makes a folder on the drive equal to a local one, or the other way round. */
@Command(name = "sync", footerHeading = "%nExamples:%n", description = {
    "Copies what is new or different from one folder to another.",
    "One folder is local, the other is on the drive. Files are compared by their SHA-256. The source never changes. "
    + "Changes in the target are reported and kept; if a file has changed on both sides, both versions are kept.",
    "After an interruption, run the same command again."},
    footer = {
    "  apidrive sync photos drive:/photos",
    "  apidrive sync --delete --dry-run drive:/photos photos"})
public final class SyncCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "SOURCE", description = "The folder whose contents are copied.")
    private String source;

    @Parameters(index = "1", paramLabel = "TARGET", description = "The folder that gets them; created if missing.")
    private String target;

    @Option(names = "--delete", description = "If all copies succeed, delete synced files that the source no longer "
            + "has. Files on the drive go to the trash; local files cannot be restored.")
    private boolean isDelete;

    @Option(names = "--allow-mass-delete", description = "Go on even if --delete would delete more than half of the "
            + "synced files.")
    private boolean isMassDeleteAllowed;

    @Option(names = "--exclude", paramLabel = "PATTERN", description = "Neither copy nor delete what matches, such as "
            + "'*.tmp' or /build/. Can be repeated. Further patterns are read from " + Exclusions.IGNORE_FILE
            + " in the local folder.")
    private List<String> patterns = new ArrayList<>();

    @Option(names = {"-n", "--dry-run"}, description = "Print what would change, and change nothing.")
    private boolean isDryRun;

    @Mixin
    private DriveOptions drive;

    @Mixin
    private TransferOptions transfer;

    @Override
    public Integer call() throws InterruptedException {
        transfer.validate();
        if (source.isEmpty() || target.isEmpty()) {  // an unset variable must not mean the current folder
            throw new ParameterException(spec.commandLine(), "a path is empty; write . for the current folder");
        }
        if (DrivePath.isOnDrive(source) == DrivePath.isOnDrive(target)) {
            throw new ParameterException(spec.commandLine(), "one folder has to be local, and the other on the "
                    + "drive: write it as drive:/PATH");
        }
        Report report = new Report(transfer);
        try (Http http = transfer.http(drive)) {
            SyncDirection<?, ?> direction = DrivePath.isOnDrive(target) ? toDrive(http, report)
                    : fromDrive(http, report);
            report.attempt(source, () -> sync(direction, report));
        }
        return report.finish();
    }

    private void sync(SyncDirection<?, ?> direction, Report report) throws IOException, InterruptedException {
        Exclusions excluded = Exclusions.load(Path.of(DrivePath.isOnDrive(target) ? source : target), patterns);
        FolderSync.Request request =
                new FolderSync.Request(source, target, excluded, isDelete, isMassDeleteAllowed, isDryRun);
        SyncState.Side targetSide = DrivePath.isOnDrive(target) ? SyncState.Side.DRIVE : SyncState.Side.LOCAL;
        Path statePath = direction.statePath();
        try (StateFile file = isDryRun ? StateFile.readOnly(statePath) : StateFile.open(statePath)) {
            new FolderSync<>(direction, new SyncState(file, targetSide), request, transfer, report).run();
        }
    }

    private SyncToDrive toDrive(Http http, Report report) throws InterruptedException {
        DriveFiles files = isDryRun ? drive.files(http) : drive.writableFiles(http);
        drive.noteIfPublic(drive.path(target), files);
        files.refuseGroupName(drive.path(target));
        Upload upload = new Upload(files, transfer.retryTimeout());
        return new SyncToDrive(Path.of(source), drive.path(target), files, upload, report);
    }

    private SyncFromDrive fromDrive(Http http, Report report) throws InterruptedException {
        DriveFiles files = drive.files(http);
        if (drive.path(source).space().isEmpty() && !files.isPrivate(drive.path(source))) {
            // After a logout, drive:/ is the public space, whose files must not replace the user's own.
            throw new ParameterException(spec.commandLine(), "without an account, drive:/ is the public space; "
                    + "log in, or write drive:@public/ to sync from there");
        }
        Download download = new Download(files.reader(transfer.retryTimeout()));
        return new SyncFromDrive(drive.path(source), Path.of(target), files, download, report, transfer::note);
    }
}

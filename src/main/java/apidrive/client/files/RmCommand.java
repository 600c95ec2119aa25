package apidrive.client.files;

import java.util.List;
import java.util.Map;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.ChunkId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code rm}: removes files and folders of the drive, objects, or SOS blobs. */
@Command(name = "rm", footerHeading = "%nExamples:%n", description = {
    "Moves files and folders to the trash, or deletes them.",
    "In the public space you can remove what you uploaded; an administrator can remove everything."}, footer = {
    "  apidrive rm drive:/photos/cat.jpg",
    "  apidrive rm -r --forever drive:@public/photos"})
public final class RmCommand extends Subcommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files and folders, such as drive:/photos/cat.jpg.")
    private List<String> paths;

    @Option(names = {"-r", "-R", "--recursive"}, description = "Remove folders with everything in them.")
    private boolean isRecursive;

    @Option(names = "--forever", description = "Delete at once instead of moving to the trash. For public files, "
            + "and for administrators.")
    private boolean isForever;

    @Option(names = "--sos", description = "Delete blobs stored through the SOS protocol: the paths are the ids of "
            + "blobs. Only for administrators.")
    private boolean isSos;

    @Option(names = "--object", description = "Delete objects that you stored with put --object: the paths are their "
            + "roots.")
    private boolean isObject;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        if ((isSos || isObject) && paths.stream().anyMatch(DrivePath::isOnDrive)) {
            throw new ParameterException(spec.commandLine(), "--object and --sos take no path on the drive; "
                    + "to remove a file or folder, run: apidrive rm PATH");
        }
        if (isSos) {
            return deleteBlobs();
        }
        if (isObject) {
            return drive.forEach(paths, this::deleteObject);
        }
        List<DrivePath> parsed = paths.stream().map(drive::path).toList();
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            return drive.forEach(parsed, path -> remove(path, files));
        }
    }

    private void remove(DrivePath path, DriveFiles files) throws InterruptedException {
        boolean isFolder = files.require(path).isFolder();
        if (isFolder && !isRecursive) {
            throw new CommandFailure(ExitCode.FAILED, path + " is a folder; -r removes it with everything in it");
        }
        DrivePath found = isFolder ? path.asFolder() : path;
        if (isForever) {
            files.delete(found);
        } else {
            files.moveToTrash(found);
        }
    }

    private int deleteBlobs() throws InterruptedException {
        NodeQuery query = drive.authenticated();
        return drive.forEach(paths, id -> query.delete(drive.server().admin("sos/" + ServerUrl.encoded(id)),
                Map.of()));
    }

    private void deleteObject(String text) throws InterruptedException {
        ChunkId root = ChunkId.parse(text)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "'" + text + "' is not the root of an object"));
        drive.query().delete(drive.server().object(root),
                SecretFile.ofUser().read().map(secret -> Map.of(SecretFile.HEADER, secret)).orElse(Map.of()));
    }
}

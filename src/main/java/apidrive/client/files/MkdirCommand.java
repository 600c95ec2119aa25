package apidrive.client.files;

import java.util.List;
import java.util.concurrent.Callable;

import apidrive.client.http.Http;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mkdir}: creates folders on the drive. */
@Command(name = "mkdir", footerHeading = "%nExample:%n",
    description = "Creates folders on the drive, including missing parents. Existing folders are left unchanged.",
    footer = "  apidrive mkdir drive:/photos/2026")
public final class MkdirCommand implements Callable<Integer> {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "The folders, such as drive:/photos/2026.")
    private List<DrivePath> paths;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        try (Http http = drive.http()) {
            DriveFiles files = drive.writableFiles(http);
            for (DrivePath path : paths) {
                files.refuseGroupName(path);
            }
            return drive.forEach(paths, files::createFolder);
        }
    }
}

package apidrive.client.files;

import java.util.List;

import apidrive.client.cli.Subcommand;
import apidrive.client.http.Http;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code mv}: renames and moves files and folders of the drive. */
@Command(name = "mv", footerHeading = "%nExamples:%n", description = {
    "Renames files and folders of the drive, or moves them.",
    "They go into the target if it is a folder or ends in a slash; otherwise the source gets the name of the target. "
    + "An overwritten file is kept as an earlier version."}, footer = {
    "  apidrive mv drive:/cat.jpg drive:/dog.jpg",
    "  apidrive mv drive:/cat.jpg drive:/dog.jpg drive:/photos/"})
public final class MvCommand extends Subcommand {
    @Parameters(paramLabel = "SOURCE... TARGET", arity = "2..*", hideParamSyntax = true,
            description = "The files and folders to move, followed by the target; all on the drive.")
    private List<DrivePath> paths;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        List<DrivePath> sources = paths.subList(0, paths.size() - 1);
        DrivePath target = paths.getLast();
        try (Http http = drive.http()) {
            DriveFiles files = drive.writableFiles(http);
            files.refuseGroupName(target);
            boolean isInto = target.isFolder() || files.find(target.asFolder()).isPresent();
            if (!isInto && sources.size() > 1) {
                throw new ParameterException(spec.commandLine(), "several sources need a folder as target: end it "
                        + "with a slash");
            }
            return drive.forEach(sources, source -> {
                DrivePath to = isInto ? target.child(source.name()) : target;
                boolean isFolder = files.require(source).isFolder();
                files.move(isFolder ? source.asFolder() : source, isFolder ? to.asFolder() : to);
            });
        }
    }
}

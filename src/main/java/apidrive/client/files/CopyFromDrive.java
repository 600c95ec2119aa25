package apidrive.client.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.common.manifest.FileName;
import apidrive.common.problem.ProblemException;

/**
 * Finds the files to copy from the drive to this computer, and creates their folders. Names on the drive are
 * untrusted, so each is checked: no file is written outside the target folder.
 */
public final class CopyFromDrive {
    private final DriveFiles files;
    private final Download download;
    private final CopyTasks tasks;

    CopyFromDrive(DriveFiles files, Download download, CopyTasks tasks) {
        this.files = files;
        this.download = download;
        this.tasks = tasks;
    }

    /** Adds a file, or a folder with everything in it. */
    void add(DrivePath source, Path target, boolean isRecursive) throws IOException, InterruptedException {
        DriveFile file = files.require(source);
        if (!file.isFolder()) {
            addFile(source, file, target);
            return;
        }
        CopyTasks.requireRecursive(isRecursive, source);
        Files.createDirectories(target);
        files.list(source, true, entry -> addEntry(source.child(entry.name()), entry, target));
    }

    private void addEntry(DrivePath source, DriveFile entry, Path folder) {
        String name = Table.printable(source.toString());
        try {
            Path target = createFolders(folder, entry);
            if (!entry.isFolder()) {
                addFile(source, entry, target);
            }
        } catch (IOException e) {
            tasks.addFailure(name, Report.describe(e));
        } catch (CommandFailure e) {
            tasks.addFailure(name, e.getMessage());
        }
    }

    private void addFile(DrivePath source, DriveFile file, Path target) {
        tasks.add(source, target, file.size(), progress -> download.run(source, file, target, progress));
    }

    /** Returns the local path of an entry and creates its folders. Follows no symbolic link below {@code folder}. */
    public static Path createFolders(Path folder, DriveFile entry) throws IOException {
        String[] names = entry.name().split("/", -1);
        Path path = folder;
        for (int i = 0; i < names.length; i++) {
            path = path.resolve(localName(names[i]));
            boolean isFolder = entry.isFolder() || i < names.length - 1;
            if (isFolder && !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                createFolder(path);
            }
        }
        return path;
    }

    private static Path localName(String name) {
        try {
            return FileName.of(name);
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.INCOMPLETE,
                    e.detail() + "; rename it on the drive, or copy it alone to a name of your choice");
        }
    }

    private static void createFolder(Path path) throws IOException {
        try {
            Files.createDirectory(path);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {  // another thread may have created it
                throw new CommandFailure(ExitCode.INCOMPLETE,
                        path + " is not a folder, so nothing can be copied into it");
            }
        }
    }
}

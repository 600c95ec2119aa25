package apidrive.client.files.copy;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

import apidrive.client.cli.Report;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileMetadata;

/** Finds the files to copy to the drive, from this computer or from elsewhere on the drive. */
final class CopyToDrive {
    private final DriveFiles files;
    private final Upload upload;
    private final DriveCopy driveCopy;
    private final CopyTasks tasks;
    private final Report report;

    CopyToDrive(DriveFiles files, Upload upload, CopyTasks tasks, Report report) {
        this.files = files;
        this.upload = upload;
        this.driveCopy = new DriveCopy(files);
        this.tasks = tasks;
        this.report = report;
    }

    /** Adds a file or folder of the drive. */
    void add(DrivePath source, DrivePath target, boolean isRecursive) throws InterruptedException {
        DriveFile file = files.require(source);
        if (!file.isFolder()) {
            tasks.add(source, target, 0, progress ->
                    driveCopy.copyFile(source, file, target, files.find(target), progress));
            return;
        }
        CopyTasks.requireRecursive(isRecursive, source);
        tasks.add(source, target, 0, progress -> {
            driveCopy.copyFolder(source.asFolder(), target.asFolder(), progress);
            return true;
        });
    }

    /** Adds a local file, or a folder with everything in it. Follows symbolic links, because the drive has none. */
    void add(Path source, DrivePath target, boolean isRecursive) throws IOException, InterruptedException {
        BasicFileAttributes found = Files.readAttributes(source, BasicFileAttributes.class);
        if (!found.isDirectory()) {
            addFile(new LocalFile(source, found), target, files.find(target));
            return;
        }
        CopyTasks.requireRecursive(isRecursive, source);
        Map<String, DriveFile> existing = files.find(target.asFolder()).isPresent() ? files.listAll(target) : Map.of();
        NavigableMap<String, LocalFile> all =
                LocalListing.of(source, _ -> false, tasks::addFailure, FileVisitOption.FOLLOW_LINKS);
        for (LocalFile file : all.values()) {
            file.reasonToSkip().ifPresent(reason -> report.addSkipped(file.path().toString(), reason));
        }
        all.values().removeIf(file -> file.reasonToSkip().isPresent());
        all.forEach((name, file) -> {
            if (!file.attributes().isDirectory()) {
                addFile(file, target.child(name), Optional.ofNullable(existing.get(name)));
            } else if (LocalFile.isEmptyFolder(all, name) && !existing.containsKey(name)) {
                tasks.add(file.path(), target.child(name), 0, _ -> {
                    files.createFolder(target.child(name));
                    return true;
                });
            }
        });
    }

    private void addFile(LocalFile source, DrivePath target, Optional<DriveFile> existing) {
        tasks.add(source.path(), target, source.attributes().size(), progress -> {
            FileMetadata metadata = LocalMetadata.read(source.regularFile());
            boolean isCopied = upload.run(source.path(), target, existing, metadata.headers(Map.of()), progress);
            if (!isCopied) {
                DriveFile equal = existing.orElseThrow();
                files.touch(target, equal, metadata.changesFor(equal.metadata()), progress);
            }
            return isCopied;
        });
    }
}

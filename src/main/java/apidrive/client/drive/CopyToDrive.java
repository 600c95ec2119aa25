package apidrive.client.drive;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

import apidrive.client.cli.Report;

/** Finds the files to copy to the drive, from this computer or from elsewhere on the drive. */
final class CopyToDrive {
    private final DriveFiles files;
    private final Upload upload;
    private final DriveCopy driveCopy;
    private final CopyTasks tasks;

    CopyToDrive(DriveFiles files, Upload upload, CopyTasks tasks) {
        this.files = files;
        this.upload = upload;
        this.driveCopy = new DriveCopy(files);
        this.tasks = tasks;
    }

    /** Adds a file or folder of the drive. */
    void add(DrivePath source, DrivePath target, boolean isRecursive) throws InterruptedException {
        DriveFile file = files.require(source);
        if (!file.isFolder()) {
            tasks.add(source, target, 0, progress -> driveCopy.copyFile(source, file, target, files.find(target)));
            return;
        }
        CpCommand.requireRecursive(isRecursive, source);
        tasks.add(source, target, 0, progress -> {
            driveCopy.copyFolder(source.asFolder(), target.asFolder());
            return true;
        });
    }

    /** Adds a local file, or a folder with everything in it. Follows symbolic links, because the drive has none. */
    void add(Path source, DrivePath target, boolean isRecursive) throws IOException, InterruptedException {
        BasicFileAttributes found = Files.readAttributes(source, BasicFileAttributes.class);
        if (!found.isDirectory()) {
            addFile(source, found, target, files.find(target));
            return;
        }
        CpCommand.requireRecursive(isRecursive, source);
        Map<String, DriveFile> existing = new HashMap<>();
        if (files.find(target.asFolder()).isPresent()) {
            files.list(target, true, file -> existing.put(file.name() + (file.isFolder() ? "/" : ""), file));
        }
        Set<Path> emptyFolders = new LinkedHashSet<>();
        Files.walkFileTree(source, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                emptyFolders.remove(folder.getParent());
                emptyFolders.add(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                emptyFolders.remove(file.getParent());
                String name = relativePath(source, file);
                addFile(file, attributes, target.child(name), Optional.ofNullable(existing.get(name)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                tasks.addFailure(file.toString(), failure instanceof FileSystemLoopException
                        ? "the symbolic link leads to a folder that contains it" : Report.describe(failure));
                return FileVisitResult.CONTINUE;
            }
        });
        for (Path folder : emptyFolders) {
            String name = relativePath(source, folder);
            if (!existing.containsKey(name + "/")) {
                tasks.add(folder, target.child(name), 0, progress -> {
                    files.createFolder(target.child(name));
                    return true;
                });
            }
        }
    }

    private void addFile(Path source, BasicFileAttributes attributes, DrivePath target, Optional<DriveFile> existing) {
        if (attributes.isRegularFile()) {
            tasks.add(source, target, attributes.size(), progress -> upload.run(source, target, existing, progress));
        } else {
            tasks.addFailure(source.toString(), "neither a file nor a folder, so it cannot be copied");
        }
    }

    /** The path of a file below a folder, with slashes on every system. */
    private static String relativePath(Path folder, Path file) {
        return StreamSupport.stream(folder.relativize(file).spliterator(), false).map(Path::toString)
                .collect(Collectors.joining("/"));
    }
}

package apidrive.client.files.copy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.common.name.FileName;
import apidrive.common.problem.ProblemException;

/**
 * Finds the files to copy from the drive to this computer, and creates their folders. Names on the drive are
 * untrusted, so each is checked: no file is written outside the target folder.
 */
public final class CopyFromDrive {
    private final DriveFiles files;
    private final Download download;
    private final CopyTasks tasks;
    private final Consumer<String> notes;

    CopyFromDrive(DriveFiles files, Download download, CopyTasks tasks, Consumer<String> notes) {
        this.files = files;
        this.download = download;
        this.tasks = tasks;
        this.notes = notes;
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
        NavigableMap<String, DriveFile> all = files.listAll(source);
        all.remove("");
        numberNamesakes(all, _ -> false, notes);
        all.forEach((path, entry) -> addEntry(source.child(entry.name()), entry, target, path));
    }

    /**
     * Changes the paths of a listing so that a file system can hold it: a file with the name of a folder gets a
     * number, and {@code notes} is told. {@code isLocalFolder} names further folders, by paths without a slash at the
     * end.
     */
    public static void numberNamesakes(NavigableMap<String, DriveFile> listing, Predicate<String> isLocalFolder,
            Consumer<String> notes) {
        Predicate<String> isFolder = path -> listing.containsKey(path + "/") || isLocalFolder.test(path);
        for (String path : List.copyOf(listing.keySet())) {
            if (!listing.get(path).isFolder() && isFolder.test(path)) {
                int start = path.lastIndexOf('/') + 1;
                String free = IntStream.iterate(2, number -> number + 1)
                        .mapToObj(number -> path.substring(0, start)
                                + FileName.numbered(path.substring(start), number))
                        .filter(isFolder.or(listing::containsKey).negate()).findFirst().orElseThrow();
                listing.put(free, listing.remove(path));
                notes.accept("a folder has the name of the file " + path + ", so the file's copy is " + free);
            }
        }
    }

    private void addEntry(DrivePath source, DriveFile entry, Path folder, String path) {
        String name = source.toString();
        try {
            Path target = createFolders(folder, path);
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

    /** Resolves a path of a listing, and creates its folders. Follows no symbolic link below {@code folder}. */
    public static Path createFolders(Path folder, String listed) throws IOException {
        boolean endsInFolder = listed.endsWith("/");
        String[] names = listed.substring(0, listed.length() - (endsInFolder ? 1 : 0)).split("/", -1);
        Path path = folder;
        for (int i = 0; i < names.length; i++) {
            path = path.resolve(localName(names[i]));
            boolean isFolder = endsInFolder || i < names.length - 1;
            if (isFolder && !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                createFolder(path);
            }
        }
        return path;
    }

    private static Path localName(String name) {
        try {
            return FileName.local(name);
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.INCOMPLETE,
                    e.detail() + "; rename it on the drive, or copy it alone to a name of your choice");
        }
    }

    private static void createFolder(Path path) throws IOException {
        try {
            Files.createDirectory(path);
        } catch (FileAlreadyExistsException _) {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {  // another thread may have created it
                throw new CommandFailure(ExitCode.INCOMPLETE,
                        path + " is not a folder, so nothing can be copied into it");
            }
        }
    }
}

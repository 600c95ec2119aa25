package apidrive.client.files;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;

/** A file or folder on this computer, as it was when it was listed. */
public record LocalFile(Path path, BasicFileAttributes attributes) {
    private static final String UNDECODABLE = "\uFFFD";  // Java's replacement for bytes that are invalid in a name

    /**
     * Lists a folder with everything in it, by relative path. The folder itself has the empty path; the paths of other
     * folders end in a slash. {@code failures} gets each path that is left out, with the reason.
     */
    public static NavigableMap<String, LocalFile> list(Path top, BiConsumer<String, String> failures,
            FileVisitOption... options) throws IOException {
        NavigableMap<String, LocalFile> found = new TreeMap<>();
        Files.walkFileTree(top, Set.of(options), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return visitFile(folder, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String name = top.relativize(file).toString().replace(top.getFileSystem().getSeparator(), "/");
                if (name.contains(UNDECODABLE) && !file.toFile().exists()) {
                    failures.accept(file.toString(), "the name is not valid in the character set of your locale");
                    return FileVisitResult.SKIP_SUBTREE;
                }
                boolean isSubfolder = attributes.isDirectory() && !name.isEmpty();
                found.put(isSubfolder ? name + "/" : name, new LocalFile(file, attributes));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                failures.accept(file.toString(), failure instanceof FileSystemLoopException
                        ? "the symbolic link leads to a folder that contains it" : Report.describe(failure));
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** Whether a listing has nothing in this folder. */
    public static boolean isEmptyFolder(NavigableMap<String, ?> listing, String folder) {
        String next = listing.higherKey(folder);
        return next == null || !next.startsWith(folder);
    }

    /** Returns the path; throws a {@link CommandFailure} for a device, a pipe or a broken symbolic link. */
    public Path regularFile() {
        if (!attributes.isRegularFile()) {
            throw new CommandFailure(ExitCode.INCOMPLETE, "neither a file nor a folder, so it cannot be copied");
        }
        return path;
    }

    /** Whether the path still has the listed file, with the same size and time. */
    public boolean isUnchanged() throws IOException {
        BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return now.size() == attributes.size() && now.lastModifiedTime().equals(attributes.lastModifiedTime())
                && Objects.equals(now.fileKey(), attributes.fileKey());
    }
}

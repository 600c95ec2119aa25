package apidrive.client.files.copy;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

import apidrive.client.cli.Report;

/**
 * Lists a local folder with everything in it, by relative path. The folder itself has the empty path; the paths of
 * other folders end in a slash.
 */
public final class LocalListing extends SimpleFileVisitor<Path> {
    private static final String UNDECODABLE = "\uFFFD";  // Java's replacement for bytes that are invalid in a name

    private final NavigableMap<String, LocalFile> found = new TreeMap<>();
    private final Path top;
    private final Predicate<String> isExcluded;
    private final BiConsumer<String, String> failures;

    private LocalListing(Path top, Predicate<String> isExcluded, BiConsumer<String, String> failures) {
        this.top = top;
        this.isExcluded = isExcluded;
        this.failures = failures;
    }

    /**
     * Lists a folder. A symbolic link that is not followed, leads nowhere or forms a loop is listed as a link.
     *
     * @param isExcluded chooses relative paths that are neither listed nor entered
     * @param failures   gets each other path that is left out, with the reason
     */
    public static NavigableMap<String, LocalFile> of(Path top, Predicate<String> isExcluded,
            BiConsumer<String, String> failures, FileVisitOption... options) throws IOException {
        LocalListing listing = new LocalListing(top, isExcluded, failures);
        Files.walkFileTree(top, Set.of(options), Integer.MAX_VALUE, listing);
        return listing.found;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return visitFile(folder, attributes);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        String path = relativePath(file, attributes.isDirectory());
        if (isExcluded.test(path)) {
            return FileVisitResult.SKIP_SUBTREE;
        }
        if (path.contains(UNDECODABLE) && !file.toFile().exists()) {
            failures.accept(file.toString(), "the name is not valid in the character set of your locale");
            return FileVisitResult.SKIP_SUBTREE;
        }
        found.put(path, new LocalFile(file, attributes));
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof FileSystemLoopException && Files.isSymbolicLink(file)) {
            return visitFile(file, Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        }
        if (!isExcluded.test(relativePath(file, Files.isDirectory(file)))) {
            failures.accept(file.toString(), failure instanceof FileSystemLoopException
                    ? "the symbolic link leads to a folder that contains it" : Report.describe(failure));
        }
        return FileVisitResult.CONTINUE;
    }

    private String relativePath(Path file, boolean isFolder) {
        String path = top.relativize(file).toString().replace(top.getFileSystem().getSeparator(), "/");
        return isFolder && !path.isEmpty() ? path + "/" : path;
    }
}

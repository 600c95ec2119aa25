package apidrive.client.files.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;

/** A file or folder on this computer, as it was when it was listed. */
public record LocalFile(Path path, BasicFileAttributes attributes) {
    /** Whether a listing has nothing in this folder. */
    public static boolean isEmptyFolder(NavigableMap<String, ?> listing, String folder) {
        String next = listing.higherKey(folder);
        return next == null || !next.startsWith(folder);
    }

    /** Returns why an upload of its folder skips this entry; empty for ordinary files and folders. */
    public Optional<String> reasonToSkip() {
        if (attributes.isSymbolicLink()) {
            return Optional.of("it is " + (Report.isBrokenLink(path) ? Report.BROKEN_LINK : "a symbolic link"));
        }
        if (!attributes.isRegularFile() && !attributes.isDirectory()) {
            return Optional.of("it is a pipe, socket or device");
        }
        return isPartial() ? Optional.of("it is an unfinished download") : Optional.empty();
    }

    /** Whether this is a {@link Download#partialFile}. */
    public boolean isPartial() {
        return attributes.isRegularFile() && Download.hasPartialName(path);
    }

    /** Returns the path; throws a {@link CommandFailure} for a pipe, socket or device. */
    Path regularFile() {
        if (!attributes.isRegularFile()) {
            throw new CommandFailure(ExitCode.FAILED, reasonToSkip().orElseThrow() + ", so it cannot be copied");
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

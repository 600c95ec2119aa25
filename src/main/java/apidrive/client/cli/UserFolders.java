package apidrive.client.cli;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

import apidrive.common.name.UserHome;
import apidrive.common.wire.Digest;

/** Where the client stores files of its own (XDG Base Directory Specification). */
public final class UserFolders {
    private static final String NAME = "apidrive";

    private UserFolders() {
    }

    /** The folder for settings. */
    public static Path config() {
        return folder("XDG_CONFIG_HOME", ".config");
    }

    /** Replaces a file atomically, with one that only its owner can read. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        Path folder = Files.createDirectories(file.getParent());
        Path unfinished = Files.createTempFile(folder, file.getFileName().toString(), ".new", onlyForOwner());
        try {
            Files.write(unfinished, bytes);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /**
     * A file that records the progress of a command, so that it can resume after an interruption. Its folder may not
     * exist yet.
     *
     * @param command the arguments that identify the command
     */
    public static Path resumeFile(String... command) {
        return stateFile("unfinished", command);
    }

    /** A file that records what was synced between two folders. Its folder may not exist yet. */
    public static Path syncFile(String... folders) {
        return stateFile("sync", folders);
    }

    /** Reads the system property with this name, or else the environment variable; empty if it is unset or "". */
    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getProperty(name, System.getenv(name))).filter(text -> !text.isEmpty());
    }

    /** The attributes of a new file that other users cannot read. */
    public static FileAttribute<?>[] onlyForOwner() {
        if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))};
    }

    private static Path stateFile(String kind, String... key) {
        Digest name = Digest.ofText(String.join("\n", key));
        return folder("XDG_STATE_HOME", ".local/state").resolve(kind).resolve(name.toString());
    }

    private static Path folder(String variable, String belowHome) {
        return variable(variable).map(Path::of).orElseGet(() -> UserHome.path().resolve(belowHome)).resolve(NAME);
    }
}

package apidrive.client.files.copy;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.files.FileMetadata;

/** Reads and writes the {@link FileMetadata} of files on this computer. Thread-safe. */
public final class LocalMetadata {
    /** Types of file systems that usually show the same invented permissions for all files. */
    private static final Set<String> WITHOUT_PERMISSIONS = Set.of("vfat", "msdos", "exfat", "ntfs", "ntfs3", "fuseblk",
            "cifs", "smb3", "smbfs", "drvfs", "vboxsf");
    private static final Map<PosixFilePermission, PosixFilePermission> EXECUTE_BY_READ =
            Map.of(OWNER_READ, OWNER_EXECUTE, GROUP_READ, GROUP_EXECUTE, OTHERS_READ, OTHERS_EXECUTE);
    /** A cache, because Java reads the whole table of mounts to find one type. */
    private static final Map<Object, String> TYPE_BY_DEVICE = new ConcurrentHashMap<>();

    private LocalMetadata() {
    }

    /** Returns the time and the owner's executable bit; the bit is empty on a file system without permissions. */
    public static FileMetadata read(Path file) throws IOException {
        Optional<Boolean> isExecutable = hasPermissions(file)
                ? Optional.of(Files.getPosixFilePermissions(file).contains(OWNER_EXECUTE)) : Optional.empty();
        return new FileMetadata(Optional.of(Files.getLastModifiedTime(file).toInstant()), isExecutable);
    }

    /** Sets the values as exactly as the file system can. If it refuses, prints a note: the bytes matter more. */
    public static void write(Path file, FileMetadata metadata, Progress progress) throws IOException {
        FileMetadata changes = metadata.without(read(file));
        try {
            if (changes.modifiedAt().isPresent()) {
                setTime(file, changes.modifiedAt().get());
            }
            if (changes.isExecutable().isPresent() && hasPermissions(file)) {
                setExecutable(file, changes.isExecutable().get());
            }
        } catch (FileSystemException e) {
            progress.printNote(Table.printable("cannot set a date or executable bit: " + Report.describe(e)));
        }
    }

    private static void setTime(Path file, Instant time) throws IOException {
        // Java writes 1970 for an earlier time with a fraction of a second.
        Instant writable = time.isBefore(Instant.EPOCH) ? time.truncatedTo(ChronoUnit.SECONDS) : time;
        Files.setLastModifiedTime(file, FileTime.from(writable));
    }

    /** Only users who may read the file get the right to execute it. */
    private static void setExecutable(Path file, boolean isExecutable) throws IOException {
        Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(file));
        EXECUTE_BY_READ.forEach((read, execute) -> {
            if (isExecutable && permissions.contains(read)) {
                permissions.add(execute);
            } else {
                permissions.remove(execute);
            }
        });
        Files.setPosixFilePermissions(file, permissions);
    }

    private static boolean hasPermissions(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return false;
        }
        Object device = Files.getAttribute(file, "unix:dev");
        return !WITHOUT_PERMISSIONS.contains(TYPE_BY_DEVICE.computeIfAbsent(device, _ -> fileSystemType(file)));
    }

    private static String fileSystemType(Path file) {
        try {
            return Files.getFileStore(file).type();
        } catch (IOException _) {  // in a chroot, Java may not find the mount
            return "unknown";
        }
    }
}

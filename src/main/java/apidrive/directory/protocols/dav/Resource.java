package apidrive.directory.protocols.dav;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.version.FileVersion;

/**
 * A file or folder as WebDAV shows it.
 *
 * @param id           the number of its entry, which stays the same when it is moved or written
 * @param copyMark     tells it apart from entries with its number in other spaces; empty for most
 * @param rights       the caller's rights to it
 * @param createdAt    when a client says that it has created the file; otherwise when the entry was created
 * @param version      the current version of a file; empty for a folder
 * @param properties   its {@link DeadProperties}
 * @param locks        the locks that cover it
 * @param total        what a folder contains, if the caller may see all of it
 * @param isCurrent    false if the total may lack changes that were committed before the request
 * @param isBesideFile whether it is a folder in a listing that also has a file of its name
 */
public record Resource(FilePath path, long id, Optional<Long> copyMark, Rights rights, Instant createdAt,
        Optional<FileVersion> version, Map<String, String> properties, List<Lock> locks, Optional<FolderTotal> total,
        boolean isCurrent, boolean isBesideFile) {
    public Resource {
        createdAt = version.flatMap(file -> file.stat().createdAt()).orElse(createdAt);
    }

    public Instant modifiedAt() {
        return version.map(FileVersion::modifiedAt).orElse(total.orElse(FolderTotal.EMPTY).dateOf(createdAt));
    }

    /** The bytes of a file, or of all files in a folder; 0 for a folder without a total. */
    public long size() {
        return version.map(file -> file.object().size()).or(() -> total.map(FolderTotal::bytes)).orElse(0L);
    }

    /** The lock that people {@linkplain Lock#shown see} on a file. */
    public Optional<Lock> shownLock() {
        return Lock.shown(locks, path);
    }

    public Resource withTotal(FolderTotal other) {
        return new Resource(path, id, copyMark, rights, createdAt, version, properties, locks, Optional.of(other),
                isCurrent, isBesideFile);
    }

    /** The {@linkplain PageLimit#bytes(String) bytes} of the name, the properties and the locks. */
    int textBytes() {
        return PageLimit.bytes(path.key() + properties) + 2 * properties.size() * PageLimit.STRING_BYTES
                + locks.stream().mapToInt(lock -> lock.path().pageBytes() + PageLimit.bytes(lock.owner().orElse("")))
                        .sum();
    }
}

package apidrive.api.dav;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.wire.Digest;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resource;

/** The entity tags of WebDAV: the first digits of a file's SHA-256 or composite hash, or the tag of a folder. */
public final class EntityTags {
    /** The test suite litmus limits its If header to 200 bytes, which is too short for all 64 digits. */
    private static final int DIGITS = 48;
    private static final String LOCKED = "-locked-";
    private static final Pattern LOCK_MARK = Pattern.compile(LOCKED + "\\p{XDigit}{1,8}(?=\")");

    private EntityTags() {
    }

    /** Returns the tag of a file, or of a folder that was read with its total. */
    public static Optional<String> find(Resource resource) {
        return resource.version().map(EntityTags::of).or(() -> resource.total().map(FolderTotal::entityTag));
    }

    /** Returns the tag of a file with the mark of a lock. The conditions of a change ignore the mark. */
    public static String withLock(String tag, Lock lock) {
        return tag.substring(0, tag.length() - 1) + LOCKED + Integer.toHexString(lock.token().hashCode()) + '"';
    }

    /** Removes the marks of locks from the tags in a header. */
    static String withoutLocks(String header) {
        return LOCK_MARK.matcher(header).replaceAll("");
    }

    /** Returns the tag of a version, with the mark of a lock if the list of tags in {@code header} has it so. */
    static String asSent(FileVersion version, String header) {
        return Stream.of(header.split(",")).map(String::strip).filter(sent -> withoutLocks(sent).equals(of(version)))
                .findFirst().orElse(of(version));
    }

    /** Returns the strong tag, in its quotes. */
    public static String of(FileVersion version) {
        String tag = version.object().tag();
        return '"' + tag.substring(0, DIGITS) + tag.substring(2 * Digest.BYTES) + '"';
    }
}

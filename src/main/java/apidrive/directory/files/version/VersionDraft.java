package apidrive.directory.files.version;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.EntryId;
import apidrive.object.read.InlineBytes;

/**
 * A version that is to be written.
 *
 * @param content   the pin under which all chunks of the object are already stored; only an id if it has none
 * @param object    the root of the stored bytes, and the size and hashes of the plain bytes
 * @param encrypted empty in a public space
 * @param lock      the object lock that an S3 client asks for; a copy does not get that of its source
 */
public record VersionDraft(UUID content, StoredObject object, Optional<PrivateContent> encrypted,
        Map<String, String> metadata, FileStat stat, ObjectLock lock) {
    /** The metadata in which rclone, s3fs and s3cmd describe the local file. */
    private static final Set<String> OF_FILE_SYSTEM =
            Set.of("mtime", "atime", "btime", "ctime", "mode", "uid", "gid", "md5chksum", "s3cmd-attrs");

    /** A draft without an object lock of its own. */
    public VersionDraft(UUID content, StoredObject object, Optional<PrivateContent> encrypted,
            Map<String, String> metadata, FileStat stat) {
        this(content, object, encrypted, metadata, stat, ObjectLock.NONE);
    }

    /** A draft without a date and an executable bit. */
    public VersionDraft(UUID content, StoredObject object, Optional<PrivateContent> encrypted,
            Map<String, String> metadata) {
        this(content, object, encrypted, metadata, FileStat.NONE);
    }

    public static VersionDraft of(FileVersion version) {
        return new VersionDraft(version.content(), version.object(), version.encrypted(), version.metadata(),
                version.statOfCopy());
    }

    /** The bytes of a file that is to be stored in its row. */
    public Optional<InlineBytes> inline() {
        return encrypted.flatMap(PrivateContent::inline);
    }

    /** The pieces of a file that went to the object store. */
    public Optional<UncommittedPieces> pieces() {
        return encrypted.flatMap(PrivateContent::pieces);
    }

    /** Returns the draft with the values of {@code defaults} that its own stat lacks. */
    public VersionDraft withDefaults(FileStat defaults) {
        return new VersionDraft(content, object, encrypted, metadata, stat.or(defaults), lock);
    }

    public VersionDraft withLock(ObjectLock wanted) {
        return new VersionDraft(content, object, encrypted, metadata, stat, wanted);
    }

    /** Returns the draft with the media type of a version if it has none, as is usual for a temporary file. */
    public VersionDraft orMediaTypeOf(FileVersion version) {
        Label own = object.label();
        if (!own.mediaType().equals(Label.OCTETS)) {
            return this;
        }
        Label label = new Label(version.object().label().mediaType(), own.fileName(), own.headers());
        return new VersionDraft(content, new StoredObject(object.root(), object.size(), object.digests(), label),
                encrypted, metadata, stat, lock);
    }

    /**
     * Whether the draft has the bytes of a version, and loses nothing that may be needed to read them, such as a
     * Content-Encoding, or the key of a client's encryption in the metadata.
     */
    public boolean repeats(FileVersion version) {
        Label old = version.object().label();
        return object.size() == version.object().size() && object.tag().equals(version.object().tag())
                && object.label().contentEncoding().equals(old.contentEncoding())
                && version.metadata().entrySet().stream().allMatch(item ->
                        OF_FILE_SYSTEM.contains(item.getKey()) || metadata.entrySet().contains(item));
    }

    public FileVersion version(EntryId file, int number, Instant now) {
        return new FileVersion(file, number, content, object, encrypted, metadata, stat, now, lock);
    }
}

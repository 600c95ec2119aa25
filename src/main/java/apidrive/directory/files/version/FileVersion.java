package apidrive.directory.files.version;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.EntryId;
import apidrive.object.read.InlineBytes;

/**
 * A version of a file.
 *
 * @param file      the file that has this version
 * @param number    1 for the first version of the file
 * @param content   the id of its content, which copies of the file share
 * @param object    its bytes and media type
 * @param encrypted empty in a public space
 * @param metadata  the client's metadata; names are in lower case
 * @param storedAt  when a node wrote the version; conditional requests use this time
 * @param lock      as it was read; the result of a write lacks the default retention, which the commit adds
 */
public record FileVersion(EntryId file, int number, UUID content, StoredObject object,
        Optional<PrivateContent> encrypted, Map<String, String> metadata, FileStat stat, Instant storedAt,
        ObjectLock lock) {
    /** The client's time of modification; without one, the time of storing. */
    public Instant modifiedAt() {
        return stat.modifiedAt().orElse(storedAt);
    }

    /**
     * The label with the {@linkplain MediaTypes#ofFile type of the file's present name}. S3 and the older protocols
     * promise the declared type, and so use the label of the {@link #object}.
     */
    public Label label() {
        Label declared = object.label();
        return new Label(MediaTypes.ofFile(declared.fileName().orElse(""), declared.mediaType()), declared.fileName(),
                declared.headers());
    }

    public boolean isExecutable() {
        return stat.isExecutable().orElse(false);
    }

    /** The stat that gives a copy the same dates and executable bit. */
    public FileStat statOfCopy() {
        return new FileStat(Optional.of(modifiedAt()), Optional.of(isExecutable()), stat.createdAt());
    }

    /** The {@linkplain PageLimit#bytes(String) bytes} of the name and the media type, which every list shows. */
    public int textBytes() {
        return PageLimit.bytes(object.label().fileName().orElse("")) + PageLimit.bytes(object.label().mediaType());
    }

    /** The MD5 of the bytes in hexadecimal digits; empty in a public space, and after an upload in parts. */
    public Optional<String> md5() {
        return encrypted.flatMap(PrivateContent::md5);
    }

    /** The bytes of a file that is stored in its row. Always empty for a version from a list. */
    public Optional<InlineBytes> inline() {
        return encrypted.flatMap(PrivateContent::inline);
    }

    /** The ETag of a private file in S3, without quotes: its MD5, or the MD5 of its N parts' MD5s and {@code -N}. */
    public String entityTagOfS3() {
        return encrypted.orElseThrow().entityTag();
    }
}

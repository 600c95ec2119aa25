package apidrive.directory.files.version;

import java.util.Optional;

import apidrive.object.ContentEncoding;
import apidrive.object.read.InlineBytes;

/**
 * What the directory knows about an encrypted content, besides its root and hashes.
 *
 * @param entityTag    its ETag in S3, without quotes: the MD5 of the plain bytes in lower-case hexadecimal digits, or
 *                     the MD5 of its N parts' MD5s and {@code -N}
 * @param inline       the bytes of a content that is stored in its row; always empty in lists, which do not load them
 * @param pieces       present only in the draft of an upload that went to the object store
 * @param mayHaveMoved false if the directory had no pieces of it when it was read; always true in lists, which do not
 *                     check that
 */
public record PrivateContent(ContentEncoding encoding, String entityTag, Optional<InlineBytes> inline,
        Optional<UncommittedPieces> pieces, boolean mayHaveMoved) {

    /** A content that is stored as chunks. */
    public PrivateContent(ContentEncoding encoding, String entityTag) {
        this(encoding, entityTag, Optional.empty());
    }

    /** A content that has no pieces. */
    public PrivateContent(ContentEncoding encoding, String entityTag, Optional<InlineBytes> inline) {
        this(encoding, entityTag, inline, Optional.empty(), false);
    }

    /** The MD5 of the plain bytes; empty if they were uploaded in parts. */
    public Optional<String> md5() {
        return Optional.of(entityTag).filter(tag -> !tag.contains("-"));
    }

    /** The ETag if the bytes were uploaded in parts; otherwise empty. */
    public Optional<String> multipartTag() {
        return Optional.of(entityTag).filter(tag -> tag.contains("-"));
    }
}

package apidrive.directory;

import java.util.Optional;

import apidrive.object.ContentEncoding;

/**
 * What the directory knows about an encrypted content, besides its root and hashes.
 *
 * @param entityTag its ETag in S3, without quotes: the MD5 of the plain bytes in lower-case hexadecimal digits, or the
 *                  MD5 of its N parts' MD5s and {@code -N}
 */
public record PrivateContent(ContentEncoding encoding, String entityTag) {

    /** The MD5 of the plain bytes; empty if they were uploaded in parts. */
    public Optional<String> md5() {
        return Optional.of(entityTag).filter(tag -> !tag.contains("-"));
    }

    /** The ETag if the bytes were uploaded in parts; otherwise empty. */
    public Optional<String> multipartTag() {
        return Optional.of(entityTag).filter(tag -> tag.contains("-"));
    }
}

package apidrive.directory;

import java.util.Optional;

import apidrive.object.ContentEncoding;

/**
 * What the directory knows about an encrypted content, besides its root and hashes.
 *
 * @param md5          of the plain bytes, in lower-case hexadecimal digits
 * @param multipartTag the ETag that S3 gives a content that was uploaded in parts; empty for other contents
 */
public record PrivateContent(ContentEncoding encoding, String md5, Optional<String> multipartTag) {
}

package apidrive.directory;

import apidrive.object.ContentEncoding;

/**
 * What the directory knows about an encrypted content, besides its root and hashes.
 *
 * @param md5 of the plain bytes, in lower-case hexadecimal digits
 */
public record PrivateContent(ContentEncoding encoding, String md5) {
}

/**
 * Describes a file as a list of chunks with their URLs. Nothing here depends on HTTP.
 *
 * <p>{@link ChunkedFile} splits a file, a {@link Manifest} lists its chunks and their URLs, and {@link PartialFile}
 * reassembles it, in place and resumably. {@link ManifestReader} and {@link ManifestWriter} stream {@code .apidrive}
 * files: the JSON of the original API Drive, plus {@code Size} and {@code Digest} for each chunk. These files are
 * untrusted: they are fully validated before any download, and a name becomes a path only through {@code FileName}. A
 * manifest uses arrays because the client must run in 256 MB: the 152,588 chunks of a 10 GB file need 12 MB as arrays,
 * and over ten times that as objects.
 */
package apidrive.common.manifest;

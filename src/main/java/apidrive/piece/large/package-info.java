/**
 * The pieces in the object store of the drive: an S3 bucket that keeps the large private files instead of the nodes.
 * They have the same rows, moves and deletions as all other pieces, and differ only in size: up to 256 MiB each.
 *
 * <p>No piece is ever in memory. {@code LargePieceWriter} sends it as a multipart upload while its bytes arrive, and
 * {@link DirectUpload} does so for all pieces of a file. The row of a piece has a hash for each block of 1 MiB, so
 * {@code BlockReader} can verify any range. {@link ObjectStoreScrub} lists the store and reads samples.
 * {@link ObjectStoreSetup} tests and saves its address and keys.
 *
 * <p>Parts wait in temporary files. Buffers in the heap were rejected: S3 wants parts of at least 5 MiB, and a slow
 * client would hold one for minutes, so a few dozen of them would make all other uploads wait.
 */
package apidrive.piece.large;

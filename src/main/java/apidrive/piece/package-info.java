/**
 * Keeps the contents of private spaces in stores instead of chunks: on desktop members, in clouds, or erasure-coded on
 * servers. {@link apidrive.directory.features.store} has the rows.
 *
 * <p>{@link ByteStore} is the whole contract of a store; {@code server}, {@code desktop} and {@code cloud} implement
 * it. A store knows only random keys and encrypted pieces.
 *
 * <p>An upload is stored as chunks first. {@link PieceMover} later cuts its encrypted bytes into stripes, codes
 * each stripe into pieces, and writes them to different stores. If all pieces are still intact after the restore
 * window, the chunks are released, and {@link PieceReader} serves the reads.
 *
 * <p>Three copies are stored as 1 data piece and 2 parity pieces, so the same {@link PieceJobs} serve all layouts and
 * all kinds of stores. {@code SpaceMove} applies the policy, {@code StoreCheck} and {@code StoreScrub} find faults,
 * {@code SpaceRepair} replaces pieces, and {@code PieceDeletionJob} deletes them.
 *
 * <p>Only the object store of the drive gets uploads while they arrive: see {@link apidrive.piece.large}. For the
 * other stores that was rejected, because a sleeping laptop or a slow cloud would make uploads fail. Public spaces
 * stay in chunks, because their bytes are not encrypted, and any node must find them by hash without the directory.
 */
package apidrive.piece;

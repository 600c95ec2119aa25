/**
 * Keeps the contents of private spaces in stores instead of chunks: on desktop members, in clouds, or erasure-coded on
 * servers. {@link apidrive.directory.store} has the rows, and {@link apidrive.store} the stores.
 *
 * <p>Every upload is stored as chunks first. {@link apidrive.drive.piece.PieceMover} later cuts its encrypted bytes
 * into stripes, codes each stripe into pieces, and writes them to different stores. If all pieces are still intact
 * after the restore window, the chunks are released, and {@link apidrive.drive.piece.PieceReader} serves the reads.
 *
 * <p>Three copies are stored as 1 data piece and 2 parity pieces, so the same {@link apidrive.drive.piece.PieceJobs}
 * serve all layouts and all kinds of stores. {@code SpaceMove} applies the policy, {@code StoreCheck} and
 * {@code StoreScrub} find faults, {@code SpaceRepair} replaces pieces, and {@code PieceDeletionJob} deletes them.
 *
 * <p>Writing uploads straight to the stores was rejected: each protocol would need a second way to write, and a
 * sleeping laptop or a slow cloud would make uploads fail. Public spaces stay in chunks, because their bytes are not
 * encrypted, and any node must find them by hash without the directory.
 */
package apidrive.drive.piece;

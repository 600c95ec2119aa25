/**
 * Keeps the contents of private spaces in stores instead of chunks: on desktop members, in clouds, or erasure-coded on
 * servers. {@link apidrive.directory.store} has the rows, and {@link apidrive.store} the stores.
 *
 * <p>Every upload is stored as chunks first. {@link apidrive.drive.piece.MoveJob} later cuts its encrypted bytes into
 * stripes, codes each stripe into pieces, and writes them to different stores. One transaction then switches reads to
 * {@link apidrive.drive.piece.PieceReader}, and the chunks are released after the restore window. Plain copies are the
 * code with one data piece, so the same jobs serve all layouts and all kinds of stores:
 * {@link apidrive.drive.piece.StoreCheckJob} and {@link apidrive.drive.piece.PieceScrubJob} find faults,
 * {@link apidrive.drive.piece.PieceRepairJob} replaces pieces, and {@link apidrive.drive.piece.PieceDeletionJob}
 * deletes them.
 *
 * <p>Writing uploads straight to the stores was rejected: each protocol would need a second way to write, and a
 * sleeping laptop or a slow cloud would make uploads fail. Public spaces stay in chunks, because their bytes are not
 * encrypted, and any node must find them by hash without the directory.
 */
package apidrive.drive.piece;

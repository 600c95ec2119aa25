/**
 * What a full node does for a backup. A {@link Snapshot} is the directory at one moment, with the list of the bytes
 * that it needs. The {@link SegmentReader} returns these bytes as they are stored, so private ones stay encrypted.
 * {@link BackupResource} serves both to the command {@code backup}.
 *
 * <p>A backup has the bytes of objects, not their chunks. Objects in pieces have no chunks, the same bytes always give
 * the same chunks again, and the index of a backup needs one entry for 4 MiB instead of 64.
 */
package apidrive.backup.source;

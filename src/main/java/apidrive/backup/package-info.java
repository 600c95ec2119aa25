/**
 * Makes, reads and drops restore points.
 *
 * <p>A {@link apidrive.backup.BackupFolder} has restore points and packs. A restore point is an encrypted dump of
 * the directory and an index, which names the pack of each segment. Restore points share packs, so a backup copies
 * only new segments. The index is a sorted file and is searched on disk; no list of objects is ever in memory.
 *
 * <p>A backup asks one full node for everything, through admin routes. Dumps of all nodes' databases were rejected:
 * they have each chunk three times, lack the pieces in other stores, and fit only a network of the same shape.
 */
package apidrive.backup;

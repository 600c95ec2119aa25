/**
 * Makes, reads and drops restore points. {@code plan} does so by a schedule, {@code source} reads the drive for it,
 * and {@code storage} has the folders and buckets. {@code files} brings single files back, {@code restore} a whole
 * drive, and {@code recovery} only the directory. {@code keys} has the key files, without which none of that works.
 * {@code nextcloud} imports a Nextcloud, through the routes of {@code intake}.
 *
 * <p>A folder or bucket has restore points and packs. A restore point is an encrypted dump of the directory, a list
 * of its files, and an index, which names the pack of each segment. Restore points share packs, so a backup copies
 * only new segments. The index is a sorted file and is searched on disk; no list of objects is ever in memory.
 *
 * <p>A bucket has no lock, and a lease would not stop a frozen node that wakes up. Three rules make runs safe side by
 * side, without a clock. A run writes its marker before it looks for packs to share. Packs are deleted only if all
 * points with a marker were finished, and none named them; no later run can find such a pack, so its deletion may come
 * late. An unfinished point is given up by deleting its marker, which its run checks after writing the summary.
 *
 * <p>A backup asks one full node for everything, through admin routes. Dumps of all nodes' databases were rejected:
 * they have each chunk three times, lack the pieces in other stores, and fit only a network of the same shape.
 */
package apidrive.backup;

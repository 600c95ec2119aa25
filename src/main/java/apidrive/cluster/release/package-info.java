/**
 * Frees the space of deleted files and objects. Pins belong to the directory. A deletion schedules the release of a
 * pin there ({@link PendingReleases}). On the node that holds the job lock, {@link PinReleaseJob} releases the pin
 * when its time has come, and sends a signed {@link Release} to all reachable nodes. Each node checks the signature
 * and the epoch ({@link NodeReleases}), and deletes the chunks that nothing else needs ({@link PinDeletionJob}). A
 * node that was down gets the releases that it missed through {@link PinCollectorJob}.
 *
 * <p>The directory's tables of releases are here, and not in {@code directory}, because objects without a name use
 * them too. No statement touches both them and a node's tables. A release is signed by the directory, and not by its
 * sender, so that any full node can send it, and no storage node can invent one.
 */
package apidrive.cluster.release;

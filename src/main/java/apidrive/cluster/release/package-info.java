/**
 * Frees the space of deleted files and objects. A deletion schedules the release of a pin.
 * {@link apidrive.cluster.release.PinReleaseJob} sends the release to all reachable nodes, and on each node
 * deletes the chunks that nothing else needs. A node that was down gets the releases that it missed through
 * {@link apidrive.cluster.release.PinCollectorJob}.
 */
package apidrive.cluster.release;

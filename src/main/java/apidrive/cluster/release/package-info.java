/**
 * Frees the space of deleted files and objects. A deletion schedules the release of a pin. {@link PinReleaseJob} sends
 * the release to all reachable nodes, and on each node deletes the chunks that nothing else needs. A node that was
 * down gets the releases that it missed through {@link PinCollectorJob}.
 */
package apidrive.cluster.release;

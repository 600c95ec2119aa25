/**
 * Limits what accounts and addresses store outside private spaces.
 *
 * <p>The count of an owner has three parts. The directory counts files, objects and uploads ({@link OwnerUsage}).
 * Single chunks never wait for the directory, so their owners are rows beside each copy, and nodes count those from
 * time to time. What a node has accepted since then, and the uploads that are running, are in its {@link Meter}.
 * {@link PeerUploads} has the running uploads of the other nodes.
 * {@link OwnerLimits} adds up the parts, and compares them with the {@link StrangersShare} or the account's quota.
 * Deleted data counts in none of them; {@link DeletedDataJob} limits it, also for private spaces.
 *
 * <p>A node learns what other nodes accept a few seconds late, so a client that sends to several at once can exceed
 * its limit by that much. One exact counter would make every chunk wait for the directory.
 */
package apidrive.object.owner;

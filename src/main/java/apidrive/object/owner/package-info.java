/**
 * Limits what accounts and addresses store outside private spaces. An account's data counts against its quota, and
 * that of an address against the {@link StrangersShare}. {@link OwnerLimits} applies both rules.
 *
 * <p>The directory's ledger counts files, objects and uploads ({@link OwnerUsage}). Single chunks never wait for the
 * directory, so their owners are rows beside each copy, and nodes count those themselves ({@link Meter}).
 *
 * <p>A node learns of the chunks that other nodes accept a few seconds late, so a client that sends to several at once
 * can exceed its limit by that much. One exact counter would make every chunk wait for the directory.
 */
package apidrive.object.owner;

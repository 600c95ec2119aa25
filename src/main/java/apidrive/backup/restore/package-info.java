/**
 * The commands {@code restore-backup} and {@code export}, which open the databases of a node without starting it.
 * {@link RestoreRoute} spreads the chunks of a restore over a new network.
 */
package apidrive.backup.restore;

/**
 * The commands {@code restore-backup} and {@code export}, which open the databases of a node without starting it.
 * {@link RestoreRoute} spreads the chunks of a restore over a new network. The files in the object store get no
 * chunks, because the servers may have no room for them: {@code PieceRestore} writes only what that store lacks.
 */
package apidrive.backup.restore;

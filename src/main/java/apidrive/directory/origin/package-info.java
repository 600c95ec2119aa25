/**
 * Remembers who set up each thing that outlasts a credential, and suspends it when that credential may have been
 * stolen.
 *
 * <p>{@link Origins} records a row in the transaction that creates a share, a store or another {@link OriginKind}.
 * A password reset calls {@link Suspension}, and the owner then keeps or removes each thing with {@link Reviews}.
 * {@link LostRights} and {@link Appointees} keep an intruder from hiding things behind a second account.
 *
 * <p>A suspension moves the values that give access, such as the rights of a share, out of their row and into the
 * origin. So no protocol needs a check of its own, and a forgotten one gives nothing. Deleting everything at a reset
 * was rejected: most resets follow a forgotten password, and a store may have the only copy of a file.
 */
package apidrive.directory.origin;

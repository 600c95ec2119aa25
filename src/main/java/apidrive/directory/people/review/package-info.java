/**
 * Shows what an account or a credential has made, so that a person can remove what a thief has left behind.
 *
 * <p>{@link Reviews} reads the rows of {@link apidrive.directory.base.origin}, and {@link Removals} calls the ordinary
 * operation for each grant that the person chooses. Removing grants automatically was rejected: only a person can tell
 * a thief's from those that colleagues and customers depend on.
 */
package apidrive.directory.people.review;

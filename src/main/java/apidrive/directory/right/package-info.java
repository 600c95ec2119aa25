/**
 * Rights to files and folders, and the callers that have them.
 *
 * <p>A {@link apidrive.directory.right.Right} is granted to a subject, such as an account, a link or an address. A
 * {@link apidrive.directory.right.Caller} has several subjects, and its {@link apidrive.directory.right.Rights} are
 * the union of theirs.
 */
package apidrive.directory.right;

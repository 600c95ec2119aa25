/**
 * Rights to files and folders, and the callers that have them.
 *
 * <p>A {@link Right} is granted to a subject, such as an account, a link or an address. A {@link Caller} has several
 * subjects, and its {@link Rights} are the union of theirs.
 */
package apidrive.directory.right;

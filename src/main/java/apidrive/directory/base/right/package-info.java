/**
 * Rights to files and folders, and the callers that have them.
 *
 * <p>A {@link Right} is granted to a subject, such as an account, a link or an address. A {@link Caller} has several
 * subjects, and its {@link Rights} are the union of theirs.
 *
 * <p>A {@link GroupRole} adds subjects. At the top of a group's space, all members have the right to read, and the
 * editors have all rights. Taking rights away from viewers was rejected: a statement that forgot it would give them
 * too much.
 */
package apidrive.directory.base.right;

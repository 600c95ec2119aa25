/**
 * Keeps the identity of a file, which is its id, shares and versions, where a plain change of its row would not.
 * {@link apidrive.directory.move.Renames} recognizes an editor that saves by renaming.
 *
 * <p>Nothing here changes what the rows say about an earlier moment. So a backup file becomes a new entry, although
 * swapping the versions of two entries would be shorter.
 */
package apidrive.directory.move;
